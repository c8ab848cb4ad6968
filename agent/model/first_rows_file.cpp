#include "agent/model/first_rows_file.hpp"

#include <algorithm>
#include <mutex>

#include "agent/model/board_labels.hpp"
#include "core/base/digest.hpp"
#include "core/base/json.hpp"
#include "core/data/dataset.hpp"
#include "core/platform/files/files.hpp"
#include "core/platform/log.hpp"
#include "core/platform/wall_clock.hpp"
#include "core/predict/alarms/fault_search.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {
namespace first_rows_file_detail {

/// A run and an offer may both change the file.
std::mutex& file_mutex() {
  static std::mutex mutex;
  return mutex;
}

void warn_unless(const Status& written) {
  if (!written) log_warning("cannot save the end of the first rows: {}", written.error().message);
}

}  // namespace first_rows_file_detail

FirstRowsFile::FirstRowsFile(const BoardModels& files, const Job& job)
    : files_(files), job_(job), path_(files.path_with("." + job.name + ".first_rows")) {}

std::optional<FirstRowsFile::State> FirstRowsFile::read() const {
  if (!exists(path_)) return std::nullopt;
  const auto bytes = read_file(path_);
  const Json json = bytes ? parse_json(to_text(*bytes)) : Json();
  const auto field = [&](const char* key) { return json.contains(key) ? json.at(key) : Json(); };
  if (field("until_ms").is_number_integer() && field("normal_rows").is_number_unsigned())
    return State{FirstRows{field("until_ms").get<std::int64_t>(),
                           field("normal_rows").get<std::uint64_t>()}};
  if (field("trained_run").is_string())
    return State{.trained_run = parse_run_id(field("trained_run").get<std::string>())};
  log_warning("{} is damaged, so the first rows now end with the training of the model in use",
              path_);
  return std::nullopt;
}

Status FirstRowsFile::write(const State& state) const {
  Json json = Json::object();
  if (state.first) {
    json["until_ms"] = state.first->until_ms;
    json["normal_rows"] = state.first->normal_rows;
  } else {
    json["trained_run"] = to_hex(state.trained_run.value);
  }
  remove_unfinished_writes(path_);
  return write_file_atomically(path_, view_bytes(print_json(json) + "\n"));
}

/// The model in use, if the board has taken it for a job with periods.
std::optional<ModelCard> FirstRowsFile::inherited_model() const {
  const auto in_use = files_.current(job_.name);
  if (!in_use || in_use->text(kOfferedKey).empty()) return std::nullopt;
  auto card = card_from_metadata(in_use->metadata, nullptr);
  if (!card || !takes_labels_from_periods(card->data)) return std::nullopt;
  return *std::move(card);
}

/// Rows with a wrong date in the future must not turn the coming ones into first rows.
FirstRows FirstRowsFile::rows_until(std::int64_t until_ms, const Dataset* log) const {
  const WallClock clock = wall_clock();
  const bool is_local = log == nullptr || log->origins().marks.has_local_times;
  until_ms = std::min(until_ms, clock.utc_ms + (is_local ? clock.offset_ms : 0));
  return {until_ms, log == nullptr ? 0 : count_normal_rows(*log, job_.data, until_ms)};
}

/// Writes the file if it is missing and the end is known. None if that needs the log.
std::optional<FirstRowsFile::State> FirstRowsFile::present_state(const Dataset* log) const {
  if (auto state = read()) return state;
  const auto model = inherited_model();
  if (!model) return State();
  if (!model->trained_period && log == nullptr) return std::nullopt;
  FirstRows first =
      rows_until(model->trained_period ? model->trained_period->second : last_row_ms(*log), log);
  // data.keep may have dropped some of these rows since.
  if (const auto in_use = files_.current(job_.name); in_use && model->trained_period)
    first.normal_rows =
        std::max(first.normal_rows, samples_of(*in_use).value_or(0) * rows_per_sample(model->data));
  first_rows_file_detail::warn_unless(write({first}));
  return State{first};
}

std::optional<FirstRows> FirstRowsFile::find(const Dataset& log) const {
  const std::lock_guard lock(first_rows_file_detail::file_mutex());
  return present_state(&log).value_or(State()).first;
}

bool FirstRowsFile::awaits_log() const {
  const std::lock_guard lock(first_rows_file_detail::file_mutex());
  if (exists(path_)) return false;
  const auto model = inherited_model();
  return model && !model->trained_period;
}

void FirstRowsFile::note_training(RunId run) const {
  const std::lock_guard lock(first_rows_file_detail::file_mutex());
  if (const auto state = present_state(nullptr); state && !state->first)
    first_rows_file_detail::warn_unless(write({.trained_run = run}));
}

Status FirstRowsFile::note_taking(RunId run, bool is_own_replica, const Dataset* log) const {
  const std::lock_guard lock(first_rows_file_detail::file_mutex());
  auto state = present_state(log);
  if (!state || state->first) return {};
  if (log != nullptr && (is_own_replica || run == state->trained_run))
    state->first = rows_until(last_row_ms(*log), log);
  // Even without an end, or the model would later pass for one that the board has trained.
  return write(*state);
}

}  // namespace signet
