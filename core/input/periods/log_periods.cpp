#include "core/input/periods/log_periods.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/data/settings/sizes.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/periods/period_files.hpp"

namespace signet {
namespace {

WrittenTime with_month_first(WrittenTime time) {
  time.day = time.other_day;
  return time;
}

constexpr const char* kNoneLeftOut = "no periods are left out of the training: ";

/// Only the labels of a job for faults become classes; other jobs may have notes there.
Status check_class_names(const PeriodTable& table) {
  for (const Period& period : table.periods)
    if (period.label.size() > kClassNameBytesMax)
      return error_in(period.place, ErrorKind::Mismatch,
                      "the label has more than 1,000 bytes, which is the limit of a class's name",
                      "choose a short name, and put notes into a further column",
                      Cause::UnreadablePeriods);
  return {};
}

}  // namespace

std::span<const Period* const> PeriodFinder::near(const WrittenTime& time) {
  const std::pair days(time.day, time.other_day);
  if (days_ == days) return near_;
  days_ = days;
  near_.clear();
  // Two offsets may differ by more than a day, and data.keep adds another.
  constexpr std::int64_t kMarginMs = 11 * kMsPerDay / 4;
  const WrittenTime noon{time.day, time.other_day, static_cast<std::int32_t>(kMsPerDay / 2)};
  const WrittenTime other = with_month_first(noon);
  for (const Period* period : all_)
    if (period->touches(noon, noon, kMarginMs) || period->touches(other, other, kMarginMs))
      near_.push_back(period);
  return near_;
}

bool PeriodFinder::needs(const WrittenTime& time) {
  const WrittenTime other = with_month_first(time);
  return std::ranges::any_of(near(time), [&](const Period* period) {
    return period->needs(time, time) || period->needs(other, other);
  });
}

bool PeriodFinder::needs_any(const WrittenTime& first, const WrittenTime& last) const {
  return std::ranges::any_of(all_,
                             [&](const Period* period) { return period->needs(first, last); });
}

LogPeriods::LogPeriods(const DataSpec& spec, std::span<const Source> sources,
                       const DataFiles& files, Use use)
    : spec_(spec), use_(use) {
  std::set<std::string> paths;
  for (const Source& source : sources)
    paths.insert(source.period_tables.begin(), source.period_tables.end());
  for (const std::string& path : paths) read(path, files);
}

void LogPeriods::read(const std::string& path, const DataFiles& files) {
  auto table = read_period_table(path, spec_, files);
  if (table) {
    if (problem_ && takes_labels_from_periods(spec_)) problem_ = check_class_names(*table);
    remarks_.insert(remarks_.end(), table->remarks.begin(), table->remarks.end());
    tables_.emplace(path, *std::move(table));
    return;
  }
  Error error = table.error();
  // logrotate leaves an empty file behind.
  if (const auto copies = rotated_copies_of(path, files.list);
      error.kind == ErrorKind::Mismatch && !copies.empty())
    error = with_remedy(without_remedy(std::move(error)), remedy_for_rotation(path, copies));
  // A folder that cannot be listed may have no table. In another one, a link to it may be broken.
  const std::string folder = folder_part(path);
  if (error.kind == ErrorKind::Missing) {
    const auto names = files.list(folder.empty() ? "." : folder);
    if (!names && names.error().kind == ErrorKind::Denied) return;
  }
  if (use_ == Use::Labels || error.kind == ErrorKind::Malformed) {
    if (problem_) problem_ = error;
  } else {
    remarks_.push_back(kNoneLeftOut + error.message);
  }
}

std::vector<const Period*> LogPeriods::periods_of(const Source& source) const {
  std::vector<const Period*> periods;
  for (const std::string& path : source.period_tables)
    if (const auto table = tables_.find(path); table != tables_.end())
      for (const Period& period : table->second.periods) periods.push_back(&period);
  return periods;
}

PeriodFinder LogPeriods::finder_of(const Source& source) const {
  return PeriodFinder(periods_of(source));
}

PeriodFinder LogPeriods::finder_of_trained(const Source& source) const {
  std::vector<const Period*> periods = periods_of(source);
  std::erase_if(periods, [this](const Period* period) { return leaves_out(*period); });
  return PeriodFinder(std::move(periods));
}

bool LogPeriods::is_normal(const Period& period) const {
  return lower_case(period.label) ==
         (spec_.normal_class.empty() ? "normal" : lower_case(spec_.normal_class));
}

bool LogPeriods::leaves_out(const Period& period) const {
  return period.label.empty() || (use_ == Use::LeaveOut && !is_normal(period));
}

Result<const Period*> LogPeriods::match(PeriodFinder& finder, const WrittenTime& time,
                                        std::string_view group) {
  const std::int64_t ms = time.latest_utc_ms(0);
  if (!oldest_ || ms < oldest_->latest_utc_ms(0)) oldest_ = time;
  if (!newest_ || ms >= newest_->latest_utc_ms(0)) newest_ = time;
  const WrittenTime moment = deciding_time(spec_, time);
  const Period* found = nullptr;
  for (const Period* period : finder.near(moment)) {
    if (!period->applies_to(group)) continue;
    const bool shares_clock = period->shares_clock(time), is_inside = period->contains(moment);
    if (!shares_clock) counts_[period].misfit = time;
    if (moment.is_ambiguous() && is_inside != period->contains(with_month_first(moment)))
      return error_in(period->place, ErrorKind::Mismatch,
                      "the rows of the period are unknown, because the log's dates may have the "
                      "day or the month first",
                      R"(set the order in the job: data.dates = "day_first" or "month_first")",
                      Cause::PeriodsOnOtherClock);
    if (!is_inside) continue;
    Count& count = counts_[period];
    ++count.rows;
    count.has_own_clock = count.has_own_clock || shares_clock;
    const bool conflicts = found != nullptr && found->excludes(*period);
    if (conflicts && shares_clock && found->shares_clock(time)) return conflict_of(*period, *found);
    if (found == nullptr || !period->yields) found = period;
  }
  return found;
}

// One fitting row suffices: where local time is UTC in winter, a period may last into that season.
Status LogPeriods::check_clocks() const {
  for (const auto& [path, table] : tables_)
    for (const Period& period : table.periods) {
      const auto count = counts_.find(&period);
      if (count == counts_.end() || count->second.has_own_clock || !count->second.misfit) continue;
      const WrittenTime& example = period.shares_clock(*newest_) ? *count->second.misfit : *newest_;
      return with_place(period.place, other_clock(period, example));
    }
  return {};
}

std::uint64_t LogPeriods::rows_of(const Period& period) const {
  const auto count = counts_.find(&period);
  return count == counts_.end() ? 0 : count->second.rows;
}

std::string LogPeriods::span_text() const {
  if (!oldest_) return "the log has no rows with a date";
  return "the log runs from " + period_time_text(*oldest_) + " to " + period_time_text(*newest_);
}

std::string LogPeriods::summary() const {
  constexpr std::size_t kShown = 8;
  std::vector<std::string> parts;
  for (const auto& [path, table] : tables_)
    for (const Period& period : table.periods) {
      parts.push_back(counted(rows_of(period), "row") +
                      (leaves_out(period) ? " left out" : " of " + quoted_text(period.label)) +
                      " (" + place_text({name_part(path), period.place.line}) + ")");
    }
  return parts.empty() ? "" : "periods: " + list_text(parts, kShown);
}

bool LogPeriods::covers_new_rows(const Period& period) const {
  // The last row of data.interval may itself last longer than a day.
  return newest_ && period.outlasts(*newest_, std::max(kMsPerDay, spec_.table.interval_ms));
}

/// "" unless the period covers new rows, and is of the normal class or some days old.
std::string LogPeriods::doubt_of_end(const Period& period) const {
  constexpr std::int64_t kOpenDaysMax = 3;
  if (!covers_new_rows(period)) return "";
  const std::string place = place_text(period.place);
  const std::string until = period.to ? " until " + period_time_text(*period.to) : "";
  if (is_normal(period))
    return place + ": the period marks every new row as " + quoted_text(period.label) + until +
           ", so it hides all later alarms, and their faults are learned as normal; repeat "
           "`signet label` or `signet-agent label` with its start, its class, and an end within "
           "the log";
  const std::int64_t days = ms_between(period.from, *newest_) / kMsPerDay;
  if (days < kOpenDaysMax || rows_of(period) == 0) return "";
  return place + ": the period is still going on after " + std::to_string(days) +
         " days, and covers every new row" + until +
         "; if it is over, repeat `signet label` or `signet-agent label` with its start, its end "
         "and "
         "its class";
}

std::vector<std::string> LogPeriods::remarks(bool is_selection) const {
  std::vector<std::string> remarks = remarks_;
  std::vector<const Period*> empty;
  for (const auto& [path, table] : tables_)
    for (const Period& period : table.periods) {
      // Rows that are only to be left out may well be gone.
      const bool is_past = is_selection || (oldest_ && period.to && period.to->day <= oldest_->day);
      if (rows_of(period) == 0 && !(leaves_out(period) && is_past)) empty.push_back(&period);
      if (std::string doubt = doubt_of_end(period); !doubt.empty())
        remarks.push_back(std::move(doubt));
    }
  if (empty.empty()) return remarks;
  const std::string others =
      empty.size() == 1 ? " has" : " and " + std::to_string(empty.size() - 1) + " more have";
  remarks.push_back(place_text(empty[0]->place) + ": the period" + others + " no rows; " +
                    span_text() + "; check the times, and whether old files were deleted");
  return remarks;
}

std::string remark_on_ignored_table(const std::string& table, std::string_view because) {
  return kNoneLeftOut + printable(table) + " is ignored, because " + std::string(because);
}

Error other_clock(const Period& period, const WrittenTime& last) {
  const std::string example = ", like the log's last time: " + period_time_text(last);
  if (period.from.has_offset)
    return make_error(ErrorKind::Mismatch,
                      "the period has an offset from UTC, but the times of the log have none",
                      "write the period by the log's clock" + example, Cause::PeriodsOnOtherClock);
  return make_error(ErrorKind::Mismatch,
                    "the times of the log are in UTC, but the period does not say its zone",
                    "write the period with its offset from UTC, or convert it to UTC" + example,
                    Cause::PeriodsOnOtherClock);
}

bool is_of_periods(const Error& error) {
  return error.cause == Cause::UnreadablePeriods || error.cause == Cause::PeriodsOnOtherClock ||
         (error.cause == Cause::UnknownClass && is_period_file(error.place.file));
}

Error log_without_times(const std::string& file) {
  return error_in({file}, ErrorKind::Mismatch,
                  "no column has the date and time of the rows, so periods cannot label them",
                  "let the logger write both, name their column in data.time_column, or give the "
                  "log a column of labels and name it in data.label",
                  Cause::PeriodsWithoutTimes);
}

}  // namespace signet
