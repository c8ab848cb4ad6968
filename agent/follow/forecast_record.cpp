#include "agent/follow/forecast_record.hpp"

#include <algorithm>
#include <filesystem>
#include <system_error>
#include <utility>

#include "core/data/summary.hpp"
#include "core/model/file/past_errors_text.hpp"
#include "core/platform/files/files.hpp"

namespace signet {
namespace forecast_record_detail {

constexpr Duration kErrorEvery = std::chrono::hours(1), kIntervalsEvery = std::chrono::hours(24);

}  // namespace forecast_record_detail

ForecastRecord::ForecastRecord(const PredictOptions& options, Intervals& intervals, Warn warn)
    : model_path_(options.model),
      data_path_(options.data),
      coverage_(options.coverage),
      warn_(std::move(warn)),
      intervals_(intervals) {}

std::string ForecastRecord::subject_of(const ModelCard& card) const {
  return card.forecasts_changes() ? json_text(data_path_ + " " + outputs_key(card.data)) : "";
}

bool ForecastRecord::continues_with(const ModelCard& card) const {
  return subject_of(card) == subject_ && live_error_path(model_path_, card.job) == error_file_.path;
}

void ForecastRecord::end_before(const ModelCard& next) {
  if (continues_with(next)) return;
  save(kNever);
  intervals_ = {};
  recent_ = {};
  reported_ = {};
}

void ForecastRecord::use(const ModelCard& card) {
  recent_.use(card);
  if (continues_with(card)) return;
  const std::string path = live_error_path(model_path_, card.job);
  subject_ = subject_of(card);
  error_file_ = {path};
  intervals_file_ = {std::filesystem::path(path).replace_extension(".intervals").string()};
  if (!subject_.empty()) load(card);
}

std::optional<std::string> ForecastRecord::state_in(const std::string& path) const {
  const auto bytes = read_file(path);
  if (!bytes && bytes.error().kind != ErrorKind::Missing) warn_(bytes.error().message);
  if (!bytes) return std::nullopt;
  const std::string text(to_text(*bytes));
  const std::size_t at = text.find(subject_ + "\n");
  if (at == std::string::npos) return std::nullopt;
  return text.substr(at + subject_.size() + 1);
}

void ForecastRecord::load(const ModelCard& card) {
  const std::string recent = saved_live_error_path(model_path_, card.job);
  const std::string intervals = std::filesystem::path(recent).replace_extension(".intervals");
  const auto warn_of = [&](const std::string& path) {
    warn_(path +
          ": is damaged, so the saved forecast errors are ignored; the file will be overwritten");
  };
  if (const auto state = state_in(recent); state && recent_.restore(*state)) {
    reported_ = read_live_error(model_path_, card.job).value_or(LiveError());
  } else if (state) {
    warn_of(recent);
  }
  const auto state = coverage_ ? state_in(intervals) : std::nullopt;
  if (!state) return;
  const auto errors = parse_past_errors(*state, card.errors_count());
  if (!errors) return warn_of(intervals);
  intervals_.add_rows(*errors);
}

void ForecastRecord::add(const Predictions& predictions, std::span<const SamplePlace> places,
                         bool are_old) {
  reported_.later_rows += recent_.add(predictions, places, are_old, wall_clock());
  if (subject_.empty() || are_old) return;
  error_file_.has_changed = true;
  intervals_file_.has_changed = coverage_.has_value();
}

void ForecastRecord::write(File& file, const std::string& text) {
  std::error_code ignored;  // Writing the file reports it.
  std::filesystem::create_directory(folder_of(file.path), ignored);
  const Status written = write_file_atomically(file.path, view_bytes(text), 0600);
  if (!std::exchange(file.has_failed, !written) && !written)
    warn_(written.error().message +
          "; the recorded forecast errors will be lost at a restart; allow this service to write "
          "to " +
          folder_of(file.path));
}

void ForecastRecord::save(Instant now) {
  using namespace forecast_record_detail;
  if (error_file_.is_due(now)) {
    error_file_.has_changed = false;
    if (const auto error = recent_.of_all()) {
      if (reported_.later_rows >= kGroupMin) reported_ = *error;
      write(error_file_, live_error_line(reported_) + subject_ + "\n" + recent_.state() + "\n");
      // The first figures change the most.
      error_pause_ = std::min(2 * error_pause_, kErrorEvery);
      if (now != kNever) error_file_.due = now + error_pause_;
    }
  }
  if (!intervals_file_.is_due(now)) return;
  intervals_file_.has_changed = false;
  if (now != kNever) intervals_file_.due = now + kIntervalsEvery;
  if (const PastErrors errors = intervals_.errors(); !errors.empty())
    write(intervals_file_, subject_ + "\n" + past_errors_text(errors) + "\n");
}

}  // namespace signet
