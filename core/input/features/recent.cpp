#include "core/input/features/recent.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "core/input/bytes/file_text.hpp"
#include "core/input/table/csv_columns.hpp"
#include "core/input/table/csv_reader.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

/// Position of the columns of times, and end of the header. None if no column tells the age of
/// lines.
struct Dated {
  std::size_t header_line = 0;
  std::vector<std::size_t> times;
};

std::optional<Dated> find_dates(const DataSpec& spec, std::string_view text,
                                const std::string& file) {
  DataSpec timed = spec;
  timed.input.clear();
  if (!timed.series.windows()) timed.series.rows = 1;  // enables the detection of times
  auto columns = find_columns(timed, text, file);
  if (!columns || columns->times.empty()) return std::nullopt;
  return Dated{columns->header_line, std::move(columns->times)};
}

/// True if the time is before the limit; false without a date.
bool is_before(const WrittenTime& time, const WallClock& now, std::int64_t limit_ms) {
  constexpr std::int64_t day_ms = 86'400'000;
  if (!time.has_date) return false;
  const std::int64_t offset = time.has_offset ? time.offset_ms : now.offset_ms;
  return std::max(time.day, time.other_day) * day_ms + time.clock_ms - offset < limit_ms;
}

}  // namespace

Bytes recent_lines(const DataSpec& spec, Bytes table, const std::string& file, const WallClock& now,
                   std::int64_t age_ms, bool unfinished) {
  if (unfinished) {
    const auto end = std::find(table.rbegin(), table.rend(), std::byte{'\n'});
    table.erase(end.base(), table.end());
  }
  const FileText decoded(table);
  // UTF-16 is only written by spreadsheets, not by programs that append lines.
  if (age_ms == 0 || decoded.was_utf16()) return table;
  const std::string_view text = decoded.text();
  const auto dated = find_dates(spec, text, file);
  if (!dated) return table;
  CsvReader reader(text, file);
  CsvRecord record;
  std::size_t below_header = 0, start = 0;
  while (true) {
    start = reader.position();
    const auto more = reader.next(record);
    if (more && !*more) break;
    if (record.line <= dated->header_line) {
      below_header = reader.position();
      continue;
    }
    const auto time = more ? time_in(record.fields, dated->times, spec.series.dates) : std::nullopt;
    if (time && !is_before(*time, now, now.utc_ms - age_ms)) break;
  }
  const auto first = table.begin() + (text.data() - reinterpret_cast<const char*>(table.data()));
  table.erase(first + static_cast<std::ptrdiff_t>(below_header),
              first + static_cast<std::ptrdiff_t>(std::max(below_header, start)));
  return table;
}

bool has_rows(ByteView table) {
  const std::string_view text(reinterpret_cast<const char*>(table.data()), table.size());
  const std::size_t end = text.find_first_of("\r\n");
  return end != std::string_view::npos && text.find_first_not_of("\r\n", end) != std::string::npos;
}

}  // namespace signet
