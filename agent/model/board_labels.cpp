#include "agent/model/board_labels.hpp"

#include <string>
#include <string_view>

#include "core/base/from_text.hpp"
#include "core/config/text.hpp"
#include "core/data/settings/media_words.hpp"

namespace signet {
namespace board_labels_detail {

constexpr const char* kHoldoutKey = "board_holdout";
constexpr const char* kHeldOutKey = "board_holds_out";
constexpr const char* kPrivateKey = "private_job";
constexpr std::string_view kRunPrefix = "run_";
constexpr const char* kSamplesKey = "board_samples";

template <typename Number>
std::optional<Number> number_of(const ModelLabels& file, const char* key) {
  return from_text<Number>(file.text(key));
}

}  // namespace board_labels_detail

Metadata board_labels(const Job& job) {
  Metadata labels{
      {board_labels_detail::kHoldoutKey, config::toml_number(job.evaluate.holdout.value_or(0))}};
  if (job.privacy.enabled()) labels.emplace_back(board_labels_detail::kPrivateKey, "yes");
  if (job.data.format == kAudioFormat)
    labels.emplace_back(board_labels_detail::kHeldOutKey, "recordings");
  return labels;
}

bool holds_out_recordings(const ModelLabels& file) {
  return !file.text(board_labels_detail::kHeldOutKey).empty();
}

std::optional<double> holdout_of(const ModelLabels& file) {
  return board_labels_detail::number_of<double>(file, board_labels_detail::kHoldoutKey);
}

void add_samples(std::uint64_t samples, Metadata& metadata) {
  metadata.emplace_back(board_labels_detail::kSamplesKey, std::to_string(samples));
}

std::optional<std::uint64_t> samples_of(const ModelLabels& file) {
  return board_labels_detail::number_of<std::uint64_t>(file, board_labels_detail::kSamplesKey);
}

bool is_of_private_job(const ModelLabels& file) {
  return !file.text(board_labels_detail::kPrivateKey).empty() ||
         !file.text("privacy_epsilon").empty();
}

void add_run_score(const ModelScore& score, Metadata& metadata) {
  Metadata plain;
  add_score(score, plain);
  for (const auto& [key, value] : plain)
    metadata.emplace_back(std::string(board_labels_detail::kRunPrefix) + key, value);
}

}  // namespace signet
