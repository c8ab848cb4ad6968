#include "core/export/model_labels.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <utility>

#include "core/base/from_text.hpp"
#include "core/config/text.hpp"
#include "core/platform/files/files.hpp"

namespace signet {

std::string ModelLabels::text(std::string_view key) const {
  const auto found = std::ranges::find(metadata, key, &Metadata::value_type::first);
  return found == metadata.end() ? std::string() : found->second;
}

std::uint64_t ModelLabels::round() const {
  return from_text<std::uint64_t>(text("round")).value_or(0);
}

ModelScore ModelLabels::score() const {
  return {from_text<double>(text("test_accuracy")), from_text<double>(text("test_loss")),
          from_text<double>(text("test_mean_error")),
          from_text<double>(text("test_balanced_accuracy"))};
}

std::optional<ModelLabels> read_labels(const std::string& path) {
  constexpr std::uint64_t kHeaderMax = 100'000'000;  // limit of the reference implementation
  std::uint64_t header = 0;
  const auto size = read_file_start(path, sizeof header);
  if (!size || size->size() < sizeof header) return std::nullopt;
  std::memcpy(&header, size->data(), sizeof header);
  if (header > kHeaderMax) return std::nullopt;
  const auto start = read_file_start(path, static_cast<std::size_t>(sizeof header + header));
  if (!start) return std::nullopt;
  auto metadata = metadata_from_safetensors(*start);
  if (!metadata) return std::nullopt;
  return ModelLabels{path, *std::move(metadata)};
}

void add_score(const ModelScore& score, Metadata& metadata) {
  for (const auto& [key, value] :
       {std::pair("test_accuracy", score.accuracy), std::pair("test_loss", score.loss),
        std::pair("test_mean_error", score.mean_error),
        std::pair("test_balanced_accuracy", score.balanced_accuracy)})
    if (value && std::isfinite(*value)) metadata.emplace_back(key, config::toml_number(*value));
}

}  // namespace signet
