#include "agent/model/saved_first_rows.hpp"

#include <algorithm>

#include "agent/model/board_labels.hpp"
#include "core/base/json.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/files/plain_file.hpp"
#include "core/platform/log.hpp"
#include "core/predict/alarms/fault_search.hpp"

namespace signet {
namespace saved_first_rows_detail {

constexpr const char* kKey = "first_rows_ms";

std::string old_file(const BoardModels& files, const std::string& job) {
  return files.path_with("." + job + ".first_rows");
}

std::optional<FirstRows> of_key(const ModelLabels& file) {
  const std::string text = file.text(kKey);
  const Json ms = parse_json(text);
  if (ms.is_array() && ms.size() == 2 && ms[0].is_number_integer() && ms[1].is_number_integer())
    return FirstRows{ms[0].get<std::int64_t>(), ms[1].get<std::int64_t>()};
  if (text != "null")
    log_warning("{}: {} is damaged, so the first rows are the log's oldest block", file.path, kKey);
  return std::nullopt;
}

std::optional<FirstRows> of_earlier_version(const BoardModels& files, const ModelCard& card) {
  const auto& period = card.trained_period;
  if (const std::string path = old_file(files, card.job); exists(path)) {
    const auto bytes = read_file(path);
    const Json json = bytes ? parse_json(to_text(*bytes)) : Json();
    if (json.contains("until_ms") && json.at("until_ms").is_number_integer())
      return FirstRows{period ? period->first : kBeforeAllRows,
                       json.at("until_ms").get<std::int64_t>()};
    if (json.contains("trained_run")) return std::nullopt;  // The first rows had no end yet.
    log_warning("{} is damaged, so the first rows are the training data of the model in use", path);
  }
  return period ? std::optional(FirstRows{period->first, period->second}) : std::nullopt;
}

}  // namespace saved_first_rows_detail

bool can_judge(const StoredModel& file) {
  return names_faults(file.model.card) && !file.labels.text(kOfferedKey).empty();
}

std::optional<FirstRows> saved_first_rows(const BoardModels& files, const StoredModel& judge) {
  using namespace saved_first_rows_detail;
  return judge.labels.text(kKey).empty() ? of_earlier_version(files, judge.model.card)
                                         : of_key(judge.labels);
}

std::optional<FirstRows> trained_rows(const FirstRows& present, const BoardModels& files,
                                      const std::string& run) {
  std::optional<std::int64_t> until_ms;
  for (const std::string& path : files.list()) {
    const auto labels = read_labels(path);
    // The period of an offered model is that of the log when the offer came.
    if (!labels || labels->run() != run || !labels->text(kOfferedKey).empty()) continue;
    if (const auto card = card_from_metadata(labels->metadata, nullptr);
        card && card->trained_period)
      until_ms = std::max(until_ms, std::optional(card->trained_period->second));
  }
  if (!until_ms) return std::nullopt;
  return FirstRows{present.from_ms, std::min(present.until_ms, *until_ms)};
}

void set_first_rows(const std::optional<FirstRows>& first, Metadata& metadata) {
  using saved_first_rows_detail::kKey;
  std::erase_if(metadata, [](const auto& entry) { return entry.first == kKey; });
  metadata.emplace_back(
      kKey, print_json(first ? Json::array({first->from_ms, first->until_ms}) : Json()));
}

void remove_old_first_rows_file(const BoardModels& files, const std::string& job) {
  const std::string path = saved_first_rows_detail::old_file(files, job);
  if (!exists(path)) return;
  if (auto removed = remove_file(path); !removed) log_warning("{}", removed.error().message);
}

}  // namespace signet
