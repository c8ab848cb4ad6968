#include "coordinator/results/model_file.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstring>
#include <string_view>
#include <utility>

#include "coordinator/results/kept_file.hpp"
#include "core/base/digest.hpp"
#include "core/config/text.hpp"
#include "core/job/job_card.hpp"
#include "core/model/file/external_file.hpp"
#include "core/model/file/safetensors.hpp"
#include "core/onnx/onnx.hpp"
#include "core/platform/files/dated_name.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/predict/data_figures.hpp"

namespace signet {

namespace {

constexpr std::string_view kModelSuffix = ".safetensors";

const std::string* find_label(const Metadata& labels, std::string_view key) {
  const auto found = std::ranges::find(labels, key, &Metadata::value_type::first);
  return found == labels.end() ? nullptr : &found->second;
}

template <typename Number>
std::optional<Number> number_in(const Metadata& labels, std::string_view key) {
  const std::string* text = find_label(labels, key);
  if (text == nullptr) return std::nullopt;
  Number number{};
  const auto [end, failed] = std::from_chars(text->data(), text->data() + text->size(), number);
  if (failed != std::errc() || end != text->data() + text->size()) return std::nullopt;
  return number;
}

/// The metadata of a model file; none if it does not exist. Reads only the header.
std::optional<Metadata> labels_of(const std::string& path) {
  constexpr std::uint64_t kHeaderMost = 100'000'000;  // limit of the reference implementation
  std::uint64_t header = 0;
  const auto size = read_file_start(path, sizeof header);
  if (!size || size->size() < sizeof header) return std::nullopt;
  std::memcpy(&header, size->data(), sizeof header);
  if (header > kHeaderMost) return std::nullopt;
  const auto start = read_file_start(path, static_cast<std::size_t>(sizeof header + header));
  if (!start) return std::nullopt;
  auto labels = metadata_from_safetensors(*start);
  return labels ? std::optional(*std::move(labels)) : std::nullopt;
}

/// True if the model of `labels` had better test results: by accuracy, or else by loss.
bool did_better(const Metadata& labels, const ExportedModel& model) {
  const auto accuracy = number_in<double>(labels, "test_accuracy");
  if (accuracy && model.test_accuracy) return *accuracy > *model.test_accuracy;
  const auto loss = number_in<double>(labels, "test_loss");
  // A loss of NaN is worse than any other.
  return loss && model.test_loss && (std::isnan(*model.test_loss) || *loss < *model.test_loss);
}

bool is_of_run(const std::optional<Metadata>& labels, RunId run) {
  const std::string* found = labels ? find_label(*labels, "run") : nullptr;
  return found != nullptr && *found == to_hex(run.value);
}

}  // namespace

ModelFile::ModelFile(const std::string& path, Source source)
    : path_(link_target(path)), source_(std::move(source)) {
  if (!path_.ends_with(kModelSuffix)) path_ = path;
}

std::string ModelFile::best_path() const {
  return path_.substr(0, path_.size() - kModelSuffix.size()) + ".best" + std::string(kModelSuffix);
}

std::string ModelFile::onnx_path() const {
  return path_.substr(0, path_.size() - kModelSuffix.size()) + ".onnx";
}

TrainedModel ModelFile::finished(const ExportedModel& model, const Normalisation& normalisation,
                                 const Dataset* test) const {
  ModelCard card = source_.card;
  card.run = to_hex(source_.run.value);
  card.round = model.round.value;
  card.digest = to_hex(model.digest);
  add_data(normalisation, card);
  return finished_model(std::move(card), {model.parameters.begin(), model.parameters.end()}, test);
}

Bytes ModelFile::content_of(const ExportedModel& model, const ModelCard& card) const {
  Metadata labels = to_metadata(card);
  for (const auto& [key, value] :
       {std::pair("test_accuracy", model.test_accuracy), std::pair("test_loss", model.test_loss)})
    if (value && std::isfinite(*value)) labels.emplace_back(key, config::toml_number(*value));
  return to_safetensors(source_.blocks, model.parameters, labels, model.tensors);
}

Status ModelFile::write(const ExportedModel& model, const Normalisation& normalisation,
                        const Dataset* test) const {
  if (!std::ranges::all_of(model.parameters, [](float value) { return std::isfinite(value); }))
    return Error{ErrorKind::Mismatch, path_ +
                                          ": the training has diverged, and a model with "
                                          "parameters that are no numbers is not written"};
  const TrainedModel whole = finished(model, normalisation, test);
  const bool is_first = !is_of_run(labels_of(path_), source_.run);
  const Status replaced = replace(model, content_of(model, whole.card));
  return replaced && source_.onnx ? write_onnx(whole, is_first) : replaced;
}

Status ModelFile::write_onnx(const TrainedModel& model, bool keeps_earlier) const {
  if (keeps_earlier)
    if (auto kept = keep_under_date(onnx_path()); !kept) return kept.error();
  return write_file_atomically(onnx_path(), view_bytes(to_onnx(model, true)));
}

Status ModelFile::replace(const ExportedModel& model, const Bytes& content) const {
  const auto there = labels_of(path_), best = labels_of(best_path());
  const bool best_is_ours = is_of_run(best, source_.run);
  if (!exists(path_)) return write_file_atomically(path_, content);
  // The state file may have been restored from an older copy than the model.
  if (!is_of_run(there, source_.run) ||
      number_in<std::uint64_t>(*there, "round").value_or(0) > model.round.value) {
    const auto earlier = free_dated_name(path_);
    return earlier ? write_keeping(path_, content, *earlier) : Status(earlier.error());
  }
  if (did_better(*there, model)) {
    const auto accuracy = number_in<double>(*there, "test_accuracy");
    const ExportedModel before{{}, 0, {}, accuracy, number_in<double>(*there, "test_loss")};
    if (best_is_ours && did_better(*best, before)) return write_file_atomically(path_, content);
    if (!best_is_ours)
      if (auto kept = keep_under_date(best_path()); !kept) return kept.error();
    if (auto gone = remove_file(best_path()); !gone) return gone;
    return write_keeping(path_, content, best_path());
  }
  if (auto written = write_file_atomically(path_, content); !written) return written;
  return best_is_ours && !did_better(*best, model) ? remove_file(best_path()) : Status();
}

}  // namespace signet
