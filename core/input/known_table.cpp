#include "core/input/known_table.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <iterator>
#include <span>
#include <utility>
#include <variant>

#include "core/base/error.hpp"
#include "core/base/median.hpp"
#include "core/input/reading.hpp"
#include "core/input/series_clock.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace known_table_detail {

/// The settings that read only the known columns.
DataSpec spec_of_known(const DataSpec& of_log) {
  DataSpec spec;
  spec.format = of_log.format;
  spec.feature_columns = of_log.series.known_columns;
  spec.missing_codes = of_log.missing_codes;
  spec.series.dates = of_log.series.dates;
  for (const Category& category : of_log.table.categories)
    if (std::ranges::count(spec.feature_columns, category.column) > 0)
      spec.table.categories.push_back(category);
  return spec;
}

/// data.encoding is that of logs, whereas this table is a download.
DataFiles without_encoding(DataFiles files) {
  files.encoding.clear();
  return files;
}

/// The median; 0 for a single value.
std::int64_t usual_interval_ms(const std::map<std::int64_t, float>& values) {
  std::vector<std::int64_t> intervals;
  for (auto at = values.begin(); std::next(at) != values.end(); ++at)
    intervals.push_back(std::next(at)->first - at->first);
  return intervals.empty() ? 0 : median_of(std::move(intervals), Middle::Lower);
}

/// Open-Meteo's means, sums and maxima are those of the interval before their time.
bool is_of_preceding_interval(const std::string& column) {
  constexpr std::array parts{"radiation", "irradiance", "precipitation",      "rain", "showers",
                             "snowfall",  "sunshine",   "evapotranspiration", "gusts"};
  const auto has = [&](const char* part) { return column.contains(part); };
  return std::ranges::any_of(parts, has) && !has("_instant");
}

}  // namespace known_table_detail

class KnownTable::Collector final : public RowSink {
 public:
  KnownTable table;

  Status begin(const RowLayout& layout) override {
    layout_ = layout;
    return {};
  }

  Status add(InputRow& row) override {
    if (row.problem) return *row.problem;
    if (row.time && row.time->is_ambiguous())
      return with_place({layout_.file, row.line}, ambiguous_date(row.time_text));
    const auto* values = std::get_if<std::span<const float>>(&row.features);
    if (!row.time || !row.time->has_date || values == nullptr) return {};
    const std::int64_t ms = row.time->latest_utc_ms(0);
    for (std::size_t i = 0; i < std::min(values->size(), layout_.columns.size()); ++i) {
      if (std::isnan((*values)[i])) continue;
      table.groups_[std::string(row.group)][layout_.columns[i]].values[ms] = (*values)[i];
      if (!table.newest_ || ms > table.newest_->latest_utc_ms(0)) table.newest_ = row.time;
    }
    return {};
  }

 private:
  RowLayout layout_;
};

Result<std::vector<std::string>> known_table_columns(const std::string& path,
                                                     const DataFiles& files) {
  auto bytes = ByteStream::open(path, files);
  if (!bytes) return bytes.error();
  const DataSpec any;
  const DataFiles own = known_table_detail::without_encoding(files);
  Reading reading{.spec = any, .files = own};
  const auto start = CsvTable(reading, *bytes).read_start();
  if (!start) return needing_utf8(start.error());
  return column_names(start->header, {});
}

std::pair<std::string, std::string> split_column_unit(const std::string& column) {
  const std::size_t open = column.rfind(" (");
  if (open == std::string::npos || !column.ends_with(')')) return {column, ""};
  return {column.substr(0, open), column.substr(open + 2, column.size() - open - 3)};
}

Result<KnownTable> KnownTable::read(const DataSpec& spec, const RowTraits& trained,
                                    const std::string& path, const DataFiles& files) {
  DataFiles named = known_table_detail::without_encoding(files);
  const auto read_with = [&](const std::string& group_column) -> Result<KnownTable> {
    DataSpec own = known_table_detail::spec_of_known(spec);
    own.series.group_column = group_column;
    Reading reading{own, named, {.answers = false, .wants_times = true}};
    reading.found.units = trained.units;
    Collector rows;
    if (auto done = read_rows(reading, {{{path}}}, rows); !done) return done.error();
    rows.table.has_groups_ = !group_column.empty();
    rows.table.units_ = reading.found.units;
    rows.table.offset_ms_ = reading.found.stated_offset_ms;
    rows.table.zone_name_ = reading.found.stated_zone;
    return std::move(rows.table);
  };
  auto table = read_with(spec.series.group_column);
  // The log may name a column without its unit.
  if (!table && table.error().kind == ErrorKind::Mismatch)
    if (const auto columns = known_table_columns(path, files)) {
      for (const std::string& column : *columns)
        if (const std::string name = split_column_unit(column).first;
            std::ranges::count(spec.series.known_columns, name) > 0)
          named.renamed.try_emplace(column, name);
      table = read_with(spec.series.group_column);
    }
  if (!table && table.error().kind == ErrorKind::Mismatch && !spec.series.group_column.empty())
    table = read_with("");
  if (!table) return needing_utf8(table.error());
  if (!table->newest_)
    return error_in(
        {path}, ErrorKind::Mismatch,
        "the file has no dates, or its dated rows have no values for the columns in data.known",
        "give the file a column of times such as 2025-03-01T10:00, and a value for each time");
  table->path_ = path;
  if (auto applied = table->apply_rules(spec.series, files); !applied)
    return with_place({path}, applied.error());
  return table;
}

Status KnownTable::apply_rules(const SeriesSpec& series, const DataFiles& files) {
  using namespace known_table_detail;
  constexpr std::int64_t kSeasonMs = std::int64_t{91} * 86'400'000;
  const auto has = [&](KnownRule rule) {
    return newest_->has_clock && std::ranges::count(series.known_rules, rule) > 0;
  };
  for (auto& [group, columns] : groups_)
    for (auto& [name, column] : columns) {
      column.usual_ms = usual_interval_ms(column.values);
      if (has(KnownRule::PrecedingMeans) && is_of_preceding_interval(name))
        column.lag_ms = column.usual_ms;
    }
  // Open-Meteo gives all rows the offset of the day of the download.
  int seasons = 0;
  for (int i = 0; i < 4 && files.zone_offset_ms; ++i)
    seasons +=
        files.zone_offset_ms(newest_->latest_utc_ms(0) - i * kSeasonMs) == offset_ms_ ? 1 : 0;
  if (has(KnownRule::SummerTime) && seasons % 4 > 0) zone_ = files.zone_offset_ms;
  may_shift_ = offset_ms_ && newest_->has_clock && seasons < 4;
  if (!has(KnownRule::FileZone) || !offset_ms_ || !names_local_zone(zone_name_)) return {};
  auto zone = read_time_zone(zone_name_, files);
  if (!zone) return zone.error();
  zone_ = *std::move(zone);
  return {};
}

std::int64_t KnownTable::own_ms(const WrittenTime& time, std::int64_t ahead_ms) const {
  const std::int64_t ms = time.latest_utc_ms(0) + ahead_ms, stated_ms = offset_ms_.value_or(0);
  if (!newest_->has_clock) return ms + time.offset_ms;  // Plain dates are days of the log's clock.
  if (time.has_offset) return newest_->has_offset ? ms : ms + stated_ms;
  return zone_ ? ms - zone_(ms - zone_(ms - stated_ms)) + stated_ms : ms;
}

bool KnownTable::shares_clock(const WrittenTime& time) const {
  return !newest_->has_clock || time.has_offset == newest_->has_offset ||
         (time.has_offset && offset_ms_);
}

std::string KnownTable::doubt_of_clock(const WrittenTime& time) const {
  if (!time.has_offset && zone_ && !zone_name_.empty() && !names_local_zone(zone_name_))
    return path_ +
           " is in UTC, but \"summer_time\" in data.known_rules puts the log into this machine's "
           "time zone; if the log is in UTC too, remove that rule and train again";
  if (time.has_offset || zone_ || (offset_ms_ != 0 && !may_shift_)) return "";
  if (offset_ms_ != 0)
    return path_ +
           " has one UTC offset for all rows, so it is an hour off in some months if the log "
           "follows summer time; write the log's times with their offset, or download the file "
           "with the log's time zone and list \"file_zone\" in data.known_rules";
  return path_ +
         " is in UTC, and the times of the log have no UTC offset; if they are local times, "
         "download the file with timezone=auto, and list \"file_zone\" in data.known_rules";
}

std::string KnownTable::doubt_of_values(const std::string& column,
                                        const TrainedRange& range) const {
  std::uint64_t count = 0;
  float example = 0;
  for (const auto& [group, columns] : groups_) {
    const auto found = columns.find(column);
    if (found == columns.end()) continue;
    for (const auto& [ms, value] : found->second.values)
      if (range.excludes(value) && ++count == 1) example = value;
  }
  return count == 0 ? "" : path_ + ": " + range.warning(column, count, example);
}

float KnownTable::at(const std::string& group, const std::string& column, const WrittenTime& time,
                     std::int64_t ahead_ms, std::int64_t near_ms) const {
  constexpr std::int64_t kGapIntervals = 3;
  if (!SeriesClock::is_dated(time) || !shares_clock(time)) return NAN;
  const auto columns = groups_.find(has_groups_ ? group : "");
  if (columns == groups_.end() || !columns->second.contains(column)) return NAN;
  const auto& [values, usual_ms, lag_ms] = columns->second.at(column);
  const std::int64_t ms = own_ms(time, ahead_ms) + lag_ms;
  // A table with shorter intervals than the log has a nearer value.
  const auto next = values.upper_bound(ms + std::min(near_ms, usual_ms / 2));
  if (next == values.begin()) return NAN;
  const auto& [from_ms, value] = *std::prev(next);
  const bool continues = next != values.end() && next->first - from_ms <= kGapIntervals * usual_ms;
  return continues || ms - from_ms < std::max(usual_ms, near_ms) ? value : NAN;
}

std::string KnownTable::shortfall(const WrittenTime& time, const WrittenTime& end) const {
  if (!shares_clock(time))
    return "the times of " + path_ + (time.has_offset ? " have no" : " have a") +
           " UTC offset, unlike those of the log; use the same time format in both";
  if (newest_->latest_utc_ms(0) < end.latest_utc_ms(0))
    return path_ + " ends at " + iso_text(*newest_) + ", and the forecast at " + iso_text(end) +
           "; renew that file";
  return path_ + " or the log lacks some values between " + iso_text(time) + " and " +
         iso_text(end) + "; add the missing values";
}

}  // namespace signet
