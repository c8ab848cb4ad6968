#include "agent/label/log_dates.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <tuple>
#include <vector>

#include "core/input/table/csv_table.hpp"
#include "core/input/table/date_order.hpp"
#include "core/input/table/reading_columns.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace log_dates_detail {

using Columns = std::vector<std::size_t>;
using Fields = std::vector<std::string_view>;

/// Empty if the table has no times.
Columns columns_of_times(const TableStart& start, const DataSpec& spec) {
  const auto found = find_reading_columns(start, spec, spec.series.time_columns);
  return found ? found->times : Columns();
}

/// True for the dates of ISO 8601 and for Unix times, which spares most logs the search.
bool begins_with_year(const TableStart& start, const Columns& columns) {
  constexpr std::size_t kYearDigits = 4;
  if (start.below.empty() || columns[0] >= start.below.back().cells.size()) return false;
  const std::string& cell = start.below.back().cells[columns[0]];
  return cell.size() >= kYearDigits && cell.find_first_not_of("0123456789") >= kYearDigits;
}

/// The times of the first rows, and of the first row of each later day, until the days cover a
/// month. One of them then refutes the wrong order.
class TimeSample {
 public:
  bool is_complete() const { return days_.size() > kDaysMax; }

  void add(const Fields& fields, const Columns& columns) {
    const auto time = time_in(fields, columns, DateOrder::Unknown);
    if (!time) return;
    const bool is_new_day = days_.insert(time->day).second;
    if (!is_new_day && rows_.size() >= kFirstRows) return;
    Cells& row = rows_.emplace_back();
    for (const std::size_t column : columns) row.emplace_back(fields[column]);
  }

  DateReading read(DateOrder order) const {
    DateReading reading;
    for (const Cells& row : rows_) {
      const Columns all = row.size() == 1 ? Columns{0} : Columns{0, 1};
      const auto time = time_in(Fields(row.begin(), row.end()), all, order);
      if (time && !time->against_order) {
        reading.ms.push_back(time->latest_utc_ms(0));
      } else {
        ++reading.refuted;
      }
    }
    return reading;
  }

 private:
  static constexpr std::size_t kFirstRows = 20'000, kDaysMax = 31;

  std::vector<Cells> rows_;
  std::set<std::int32_t> days_;
};

/// The reading of the rows reports a file that cannot be read.
void add_file(const Source& file, const DataSpec& spec, const DataFiles& files,
              TimeSample& sample) {
  auto bytes = ByteStream::open(file.path, files);
  if (!bytes) return;
  Reading reading{spec, files, {.answers = false, .several = true}};
  reading.source = file;
  CsvTable table(reading, *bytes);
  const auto start = table.read_start();
  const Columns columns = start ? columns_of_times(*start, spec) : Columns();
  if (columns.empty()) return;
  const auto visit = [&](const CsvRecord& record) -> Status {
    sample.add(record.fields, columns);
    return sample.is_complete() ? Error{ErrorKind::Full, "this is enough"} : Status();
  };
  std::ignore = table.read_records(visit, [] { return Status(); });
}

}  // namespace log_dates_detail

DateOrder order_of_dates(const TableStart& start, const Sources& sources, const DataSpec& spec,
                         const DataFiles& files) {
  using namespace log_dates_detail;
  if (const Columns columns = columns_of_times(start, spec);
      columns.empty() || begins_with_year(start, columns))
    return DateOrder::Unknown;
  TimeSample sample;
  for (const Source& file : sources.files)
    if (!sample.is_complete()) add_file(file, spec, files, sample);
  const DateChoice choice = choose_date_order([&](DateOrder order) { return sample.read(order); });
  return choice.is_guess ? DateOrder::Unknown : choice.order;
}

}  // namespace signet
