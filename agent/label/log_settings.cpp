#include "agent/label/log_settings.hpp"

#include <algorithm>
#include <functional>
#include <iterator>
#include <span>
#include <utility>

#include "agent/data/file_stamps.hpp"
#include "agent/label/log_dates.hpp"
#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/periods/period_files.hpp"
#include "core/input/periods/period_table.hpp"
#include "core/input/rotated_logs.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/interval_table.hpp"
#include "core/input/table/numbered_columns.hpp"
#include "core/input/table/reading_columns.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace log_settings_detail {

/// The newest file may have just been begun.
const Source& typical_file(const Sources& sources) {
  const auto last = std::span(sources.files).last(std::min<std::size_t>(2, sources.files.size()));
  constexpr std::uintmax_t kEnoughBytes = 16'384;
  const auto size_of = [](const Source& file) {
    const FileStamp stamp = stamp_of(file.path);
    return stamp.exists() ? stamp.size : 0;
  };
  const std::uintmax_t size = size_of(last.back());
  return size >= std::min(kEnoughBytes, size_of(last.front())) ? last.back() : last.front();
}

enum class Rows { AsWritten, OfIntervals };

Result<TableStart> start_of(const Source& file, const DataSpec& spec, const DataFiles& files,
                            Rows rows) {
  auto bytes = ByteStream::open(file.path, files);
  if (!bytes) return bytes.error();
  Reading reading{spec, files, {.answers = false}};
  return rows == Rows::AsWritten ? CsvTable(reading, *bytes).read_start()
                                 : open_table(reading, *bytes)->read_start();
}

Cells columns_of_numbers(const TableStart& start, const DataSpec& spec) {
  const Cells names = column_names(start.header, {});
  Cells numbers;
  for (std::size_t i = 0; i < names.size(); ++i) {
    std::vector<std::string_view> cells;
    for (const TableLine& line : start.below)
      if (i < line.cells.size()) cells.emplace_back(line.cells[i]);
    const bool is_usable = !names[i].empty() && names[i] != spec.series.group_column &&
                           std::ranges::count(spec.ignored_columns, names[i]) == 0 &&
                           std::ranges::count(spec.series.time_columns, names[i]) == 0;
    if (is_usable && column_content(names[i], cells, spec.series.dates).kind == CellKind::Numbers)
      numbers.push_back(names[i]);
  }
  // The periods need any column. If none has a valid name, the reading of the rows reports that.
  if (std::ranges::any_of(numbers, is_utf8)) std::erase_if(numbers, std::not_fn(is_utf8));
  return numbers;
}

/// Without a job, a further column of the table that the log has too is taken for that of groups.
std::string shared_column(const TableStart& start, const std::string& table, DataSpec spec,
                          const DataFiles& files) {
  for (const std::string& name : column_names(start.header, {})) {
    const std::string lower = lower_case(name);
    if (lower.empty() || lower == "from" || lower == "to" || lower == "label") continue;
    spec.series.group_column = name;
    const auto read = read_period_table(table, spec, files);
    if (!read && read.error().kind != ErrorKind::Malformed) break;
    if (read && std::ranges::count(read->columns, lower) > 0) return name;
  }
  return "";
}

void add_interval(const Source& file, const TableStart& start, DataSpec& spec,
                  const DataFiles& files) {
  DataFiles own = files;
  own.encoding = log_encoding(spec, files);
  const auto ms = interval_of_long_table(file, own);
  if (!ms || *ms == 0) return;  // The reading of the rows reports an error.
  spec.table.interval_ms = *ms;
  const auto columns = find_reading_columns(start, spec, spec.series.time_columns);
  if (columns && columns->has_states()) spec.table.resampling = Resampling::States;
}

/// Finds what `signet init` would have written into a job.
Status complete_from_log(LogSettings& settings, bool has_job, const DataFiles& files) {
  DataSpec& spec = settings.spec;
  const Source& file = typical_file(settings.sources);
  if (!has_job && spec.table.header.empty())
    if (auto found = find_header(file, files, {}, spec); !found) return found;
  auto start = start_of(file, spec, files, Rows::AsWritten);
  if (!start) return start.error();
  if (!has_job && spec.series.dates == DateOrder::Unknown)
    spec.series.dates = order_of_dates(*start, settings.sources, spec, files);
  if (!has_job && spec.series.group_column.empty())
    spec.series.group_column = shared_column(*start, settings.table, spec, files);
  if (spec.table.interval_ms == 0) add_interval(file, *start, spec, files);
  if (spec.table.interval_ms > 0) start = start_of(file, spec, files, Rows::OfIntervals);
  if (!start) return start.error();
  spec.feature_columns = columns_of_numbers(*start, spec);
  if (!spec.feature_columns.empty()) return {};
  return error_in({file.path}, ErrorKind::Mismatch, "has no rows with numbers",
                  "check that this is the log, and that its logger runs");
}

}  // namespace log_settings_detail

DataSpec spec_of_jobs(const BoardLog& log) {
  DataSpec spec;
  spec.format = text_format().name;
  spec.normal_class = "normal";
  if (log.jobs.empty() || log.jobs.front().spec.format != spec.format) return spec;
  const DataSpec& known = log.jobs.front().spec;
  spec.missing_codes = known.missing_codes;
  spec.unreadable_max = known.unreadable_max;
  spec.series.dates = known.series.dates;
  spec.series.time_columns = known.series.time_columns;
  spec.series.group_column = known.series.group_column;
  spec.table.header = known.table.header;
  spec.table.time_from = known.table.time_from;
  spec.table.encoding = known.table.encoding;
  if (log.use() == PeriodUse::None) return spec;
  if (log.use() == PeriodUse::Labels) {
    spec.normal_class = known.normal_class;
    // A word such as "missing" means no label, unless the job lists it as a class.
    std::ranges::copy_if(known.class_names, std::back_inserter(spec.class_names),
                         [](const std::string& name) { return is_missing(name); });
  }
  spec.feature_columns = numeric_features(known);
  spec.ignored_columns = known.ignored_columns;
  spec.series.gap_s = known.series.gap_s;
  spec.table.interval_ms = known.table.interval_ms;
  spec.table.resampling = known.table.resampling;
  spec.table.sensor_columns = known.table.sensor_columns;
  spec.table.value_column = known.table.value_column;
  return spec;
}

Result<LogSettings> settings_of(const BoardLog& log, const std::string& group_column,
                                const DataFiles& files) {
  using namespace log_settings_detail;
  DataSpec spec = spec_of_jobs(log);
  if (!group_column.empty()) spec.series.group_column = group_column;
  DataSpec finding = spec;  // A forecast's file of known inputs is no part of the log.
  for (const KnownJob& job : log.jobs)
    if (!job.spec.series.known_file.empty()) finding.series.known_file = job.spec.series.known_file;
  auto sources = find_log(finding, log.path, Part::Train, files);
  if (!sources) return sources.error();
  LogSettings settings{std::move(spec), *std::move(sources),
                       period_table_of_path(log.path, files.list)};
  if (settings.spec.feature_columns.empty())
    if (auto done = complete_from_log(settings, log.use() != PeriodUse::None, files); !done)
      return done.error();
  settings.spec.classes = 2;
  settings.spec.gathers_classes = true;
  // An old file with other columns must not keep the owner from marking yesterday's fault.
  const std::string typical = typical_file(settings.sources).path;
  for (Source& file : settings.sources.files) file.is_rotated = file.path != typical;
  return settings;
}

Error with_advice_on_job(const BoardLog& log, Error error) {
  if (!log.jobs.empty() || error.cause != Cause::PeriodsWithoutTimes) return error;
  return with_remedy(std::move(error),
                     "if the job has data.time_from or data.time_column, start it once, so that "
                     "this board knows it, or write the period into the table yourself");
}

}  // namespace signet
