#include "agent/data/retention.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <limits>
#include <set>

#include "core/data/derived/derived_names.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/periods/log_periods.hpp"
#include "core/platform/log.hpp"
#include "core/platform/wall_clock.hpp"

namespace signet {
namespace {

/// In microseconds, because data.keep may exceed the range of nanoseconds.
Duration time_since(const FileStamp& stamp, std::filesystem::file_time_type now =
                                                std::filesystem::file_time_type::clock::now()) {
  using std::chrono::duration_cast;
  return duration_cast<Duration>(now.time_since_epoch()) -
         duration_cast<Duration>(stamp.changed.time_since_epoch());
}

/// Without links and dots; `path` itself if it does not exist.
std::string real_path(const std::string& path) {
  std::error_code failed;
  const std::filesystem::path real = std::filesystem::canonical(path, failed);
  return failed ? path : real.string();
}

/// Returns why the file stays, or "".
std::string delete_unchanged(const FileStamp& stamp) {
  if (stamp_of(stamp.path) != stamp) return "it has just changed";
  std::error_code failed;
  std::filesystem::remove(stamp.path, failed);
  if (!failed) return "";
  return "it cannot be deleted: " + failed.message() +
         "; make the folder writable for the agent (for the service, also add the folder to "
         "ReadWritePaths= with `systemctl edit signet-agent`)";
}

}  // namespace

const Result<FileSurvey>& Retention::survey_of(const File& file) {
  const std::string& path = file.stamp.path;
  const ReadOptions options{
      .selection = {.local_offset_ms = offset_ms_}, .storage = storage_, .cache = cache_};
  auto known = surveys_.find(path);
  if (known == surveys_.end() || known->second.stamp != file.stamp)
    known = surveys_
                .insert_or_assign(
                    path, Surveyed{file.stamp, survey_file(spec_, {path}, machine_, options)})
                .first;
  return known->second.survey;
}

/// An estimate. A file that is too short for a window may continue another one.
std::uint64_t Retention::samples_of(const File& file) {
  const auto& survey = survey_of(file);
  return !survey ? 0 : survey->samples > 0 ? survey->samples : survey->answered;
}

void Retention::select_newest() {
  by_time_ = std::ranges::all_of(files_, [&](const File& file) {
    return samples_of(file) == 0 ||
           (survey_of(file)->newest_ms && !survey_of(file)->ambiguous_dates);
  });
  constexpr auto last = std::numeric_limits<std::int64_t>::max();
  const auto newest_of = [&](const File& file) {
    return samples_of(file) > 0 ? *survey_of(file)->newest_ms : last;
  };
  if (by_time_) std::ranges::stable_sort(files_, {}, newest_of);
  std::uint64_t samples = 0;
  auto changed = std::filesystem::file_time_type::max();
  for (std::size_t i = files_.size(); i-- > 0;) {
    File& file = files_[i];
    if (samples_of(file) == 0) continue;
    file.selected = samples < wanted_;
    if (!file.selected) continue;
    samples += samples_of(file);
    changed = std::min(changed, file.stamp.changed);
  }
  // Recent files without samples are read, so that their errors are reported.
  for (File& file : files_)
    if (samples_of(file) == 0) file.selected = samples == 0 || file.stamp.changed >= changed;
}

/// A file that the job cannot read has none.
bool Retention::has_marked_rows(const File& file, const LogPeriods& periods, const Source& source) {
  const PeriodFinder finder = periods.finder_of_trained(source);
  if (finder.empty()) return false;
  const auto& survey = survey_of(file);
  if (!survey || !survey->oldest_ms) return false;
  return survey->ambiguous_dates || finder.needs_any(survey->oldest, survey->newest);
}

Status Retention::select_marked(const std::vector<Source>& files) {
  const bool has_labels = takes_labels_from_periods(spec_);
  if (!has_labels && spec_.series.derive != Derive::Running) return {};
  const LogPeriods periods(spec_, files, machine_,
                           has_labels ? LogPeriods::Use::Labels : LogPeriods::Use::LeaveOut);
  // An anomaly job only minds a broken table once its log has shown a date.
  if (has_labels && !periods.problem()) return periods.problem();
  for (File& file : files_)
    file.is_marked = !file.selected && has_marked_rows(file, periods, files[file.by_name]);
  return {};
}

Status Retention::select(std::vector<Source>& files, RowSelection& selection,
                         const ReadOptions& options) {
  const WallClock now = wall_clock();
  offset_ms_ = now.offset_ms;
  since_ms_ =
      now.utc_ms - std::chrono::duration_cast<std::chrono::milliseconds>(rules_.age).count();
  files_.clear();
  for (const Source& source : files) {
    const FileStamp stamp = stamp_of(source.path);
    files_.push_back({.stamp = stamp,
                      .by_name = files_.size(),
                      .selected = !stamp.exists() || time_since(stamp) <= rules_.age,
                      .period_tables = source.period_tables});
  }
  std::erase_if(surveys_, [](const auto& known) { return !stamp_of(known.first).exists(); });
  std::ranges::stable_sort(files_, {}, [](const File& file) { return file.stamp.changed; });
  storage_ = options.storage;
  cache_ = options.cache;
  if (rules_.samples > 0) select_newest();
  cache_ = nullptr;
  if (auto marked = select_marked(files); !marked) return marked;
  if (rules_.age > Duration::zero()) selection.since_ms = since_ms_;
  selection.newest = rules_.samples;
  selection.by_time = by_time_;
  selection.local_offset_ms = offset_ms_;
  files.clear();
  for (const File& file : files_)
    if (file.selected || file.is_marked)
      files.push_back({.path = file.stamp.path, .period_tables = file.period_tables});
  if (std::ranges::any_of(files_, &File::selected)) return {};
  return Error{ErrorKind::Missing,
               files_.back().stamp.path +
                   ": even the newest file is older than data.keep allows; "
                   "check the clock, and check that new data are still being written"};
}

bool Retention::widen(std::uint64_t samples, std::optional<std::int64_t> since_ms) {
  if (rules_.samples == 0) return false;
  std::uint64_t all = 0, selected = 0, recent = 0;
  for (const File& file : files_) {
    const std::uint64_t own = samples_of(file);
    all += own;
    selected += file.selected ? own : 0;
    if (own > 0 && by_time_ && since_ms && survey_of(file)->newest_ms >= since_ms) recent += own;
  }
  // The added tenth limits the number of readings.
  const double factor =
      std::min(4.0, 1.1 * static_cast<double>(rules_.samples) / static_cast<double>(samples + 1));
  const auto guess = static_cast<std::uint64_t>(factor * static_cast<double>(selected));
  const std::uint64_t needed = since_ms ? recent : std::min(all, std::max(guess, selected + 1));
  if (needed <= selected) return false;
  wanted_ = needed;
  return true;
}

std::string Retention::doubt_of_contents(const File& file,
                                         const std::vector<std::string>& columns) {
  if (lower_case(name_part(file.stamp.path)).starts_with("test"))
    return "its name marks it as test data";
  const std::string folder = folder_part(file.stamp.path);
  const auto is_above = [&](const File& other) {
    const std::string_view path = other.stamp.path, its = path.substr(0, path.rfind('/') + 1);
    return its.size() < folder.size() && folder.starts_with(its);
  };
  if (spec_.table.label_from == LabelSource::Column && std::ranges::any_of(files_, is_above))
    return "its folder lies beside other tables, and may be an archive";
  const auto& survey = survey_of(file);
  if (!survey) return "this job cannot read it: " + survey.error().message;
  if (survey->answered == 0)
    return "it may hold unrelated data: this job cannot use any of its rows";
  if (!order_of(source_columns(spec_, columns), survey->columns, "columns"))
    return "it has different columns from the current training data";
  if (static_cast<double>(survey->unreadable) >
      spec_.unreadable_max * static_cast<double>(survey->rows))
    return "too many of its lines cannot be read: " + survey->first_problem;
  return survey->times_are_guessed
             ? "its age is unclear: several columns contain times; set data.time_column to the "
               "column that says when each row was recorded"
             : "";
}

std::string Retention::doubt_of_age(const File& file) {
  if (time_since(file.stamp) < std::chrono::hours(24)) return "it was written less than a day ago";
  if (rules_.samples > 0) return doubt_of_order(file);
  if (survey_of(file)->newest_ms >= since_ms_)
    return "some of its rows are newer than the age limit in data.keep";
  // This does not depend on the clock, which may be wrong.
  return time_since(file.stamp, files_.back().stamp.changed) > rules_.age
             ? ""
             : "it is within the age limit in data.keep, counting back from when the newest file "
               "was written";
}

/// The times of the rows, or else the names, must agree with the times of the last changes.
std::string Retention::doubt_of_order(const File& file) {
  const std::string series = series_of_name(file.stamp.path);
  const auto in_series = [&](const File& other) {
    return other.selected && samples_of(other) > 0 && series_of_name(other.stamp.path) == series;
  };
  const bool has_successor = std::ranges::any_of(files_, in_series);
  for (const File& used : files_) {
    if (!used.selected || samples_of(used) == 0) continue;
    const std::string other = used.stamp.path + ", which is in use";
    if (file.stamp.changed >= used.stamp.changed) return "it was not written before " + other;
    if (by_time_ && samples_of(file) > 0) continue;
    if (file.by_name > used.by_name && (!has_successor || in_series(used)))
      return "its name comes after " + other;
    const auto oldest_ms = survey_of(used)->oldest_ms;
    if (oldest_ms && survey_of(file)->newest_ms > oldest_ms)
      return "its rows may be newer than those of " + other;
  }
  return "";
}

/// An age selects the same files for all jobs, but each job counts its samples in its own way.
void Retention::add_doubts_of_job(const std::string& job, const std::string& path,
                                  std::map<std::string, std::string>& doubts) const {
  if (rules_.samples == 0 || path.empty()) return;
  const auto sources = find_sources(spec_, {path}, Part::Train, machine_.list, true);
  std::set<std::string> its_files;
  if (sources)
    for (const Source& source : sources->files) its_files.insert(real_path(source.path));
  const std::string folder = real_path(path);
  const std::string reader = job.empty() ? "another job" : "the job '" + job + "'";
  for (const File& file : files_)
    if (const std::string real = real_path(file.stamp.path);
        its_files.contains(real) || real.starts_with(folder + "/"))
      doubts[file.stamp.path] = reader +
                                " may need it for its own number of samples; set data.keep to an "
                                "age, such as \"90 days\"";
}

/// Another job may reach the same files by a path that has other tables. While a table cannot be
/// read, any file may have its rows.
void Retention::add_doubts_of_periods(const std::map<std::string, std::string>& other_jobs,
                                      std::map<std::string, std::string>& doubts) {
  std::map<std::string, std::vector<std::string>> of_others;
  DataSpec of_any_job = spec_;  // A private job must spare the marks that only the others read.
  of_any_job.unreadable_max = kUnreadableMax;
  for (const auto& [job, path] : other_jobs)
    if (const auto its = find_with_periods(of_any_job, path, Part::Train, machine_, true);
        its && !path.empty())
      for (const Source& source : its->files)
        for (const std::string& table : source.period_tables)
          of_others[real_path(source.path)].push_back(table);
  std::vector<Source> sources;
  for (const File& file : files_) {
    std::vector<std::string> tables = of_others[real_path(file.stamp.path)];
    tables.insert(tables.end(), file.period_tables.begin(), file.period_tables.end());
    sources.push_back({.path = file.stamp.path, .period_tables = std::move(tables)});
  }
  const LogPeriods periods(spec_, sources, machine_, LogPeriods::Use::Labels);
  for (std::size_t i = 0; i < files_.size(); ++i) {
    File& file = files_[i];
    if (file.selected || sources[i].period_tables.empty()) continue;
    file.is_marked = has_marked_rows(file, periods, sources[i]);
    const auto& survey = survey_of(file);
    if (!periods.problem()) {
      doubts[file.stamp.path] = "it may have a marked fault: " + periods.problem().error().message;
    } else if (survey && !survey->oldest_ms && !periods.finder_of(sources[i]).empty()) {
      doubts[file.stamp.path] = "it may have a marked fault, and this job finds no dates in it";
    }
  }
}

void Retention::delete_old(const std::vector<std::string>& columns,
                           const std::map<std::string, std::string>& header_files,
                           const std::map<std::string, std::string>& other_jobs) {
  std::map<std::string, std::string> doubts;
  for (const auto& [job, path] : other_jobs) add_doubts_of_job(job, path, doubts);
  add_doubts_of_periods(other_jobs, doubts);
  for (const auto& [table, path] : header_files)
    doubts[path] = "it contains the header line that newer files need";
  // All files are judged first, because one may need the header of another.
  for (const File& file : files_) {
    if (file.selected || file.is_marked || doubts.contains(file.stamp.path)) continue;
    const std::string doubt = doubt_of_contents(file, columns);
    doubts[file.stamp.path] = doubt.empty() ? doubt_of_age(file) : doubt;
  }
  for (const File& file : files_) {
    const std::string& path = file.stamp.path;
    std::string& doubt = doubts[path];
    if (file.selected || file.is_marked) {
      doubt.clear();
      continue;
    }
    if (doubt.empty()) doubt = delete_unchanged(file.stamp);
    if (doubt.empty())
      log_info(
          "{}: deleted by data.delete_old, because all its rows are older than those that "
          "data.keep retains",
          path);
    if (!doubt.empty() && logged_[path] != doubt)
      log_warning("{}: data.delete_old keeps this file, because {}", path, doubt);
  }
  logged_ = std::move(doubts);
}

}  // namespace signet
