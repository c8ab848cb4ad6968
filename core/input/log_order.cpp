#include "core/input/log_order.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <optional>

#include "core/base/reading_aids.hpp"
#include "core/input/bytes/byte_stream.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/series_clock.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/reading_columns.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {

namespace {

struct TimedFile {
  Source source;
  bool has_rows = true;
  std::vector<std::int64_t> ms = {};  ///< of its first and last rows, ascending

  std::int64_t first_ms() const {
    return ms.empty() ? std::numeric_limits<std::int64_t>::max() : ms.front();
  }
};

/// The file without the lines between its first and its last ones.
Result<Bytes> ends_of(ByteStream& bytes) {
  constexpr std::size_t kHeadLines = 48, kTailLines = 8, kKeptBytesMax = std::size_t{1} << 18;
  std::string text;
  std::size_t head = 0, lines = 0;
  while (true) {
    const auto piece = bytes.next();
    if (!piece) return piece.error();
    if (piece->empty()) return to_bytes(view_bytes(text));
    text += to_text(*piece);
    const char end = text.find('\n') != std::string::npos ? '\n' : '\r';
    for (; lines < kHeadLines && head < kKeptBytesMax && text.find(end, head) != std::string::npos;
         ++lines)
      head = text.find(end, head) + 1;
    std::size_t tail = text.size();
    for (std::size_t i = 0; head > 0 && i <= kTailLines && tail >= head; ++i)
      tail = text.rfind(end, tail - 1);
    if (head > 0 && tail >= head) text.erase(head, tail + 1 - head);
    if (text.size() > 16 * kKeptBytesMax) return Error{ErrorKind::Full, "the lines are too long"};
  }
}

TimedFile with_times(const DataSpec& spec, const DataFiles& files, const Source& source) {
  // A board without a clock writes such times until it has a network.
  constexpr std::int64_t kUnsetClockMs = 86'400'000;
  TimedFile file{source};
  if (source.path == "-" || (files.aids && files.aids->is_pipe(source.path))) return file;
  auto whole = ByteStream::open(source.path, files);
  if (!whole) return file;
  const DataFiles shortened{[&](const std::string& /*path*/) { return ends_of(*whole); },
                            files.list};
  auto bytes = ByteStream::open(source.path, shortened);
  if (!bytes) return file;
  Reading reading{spec, files, {.answers = false, .several = true}};
  CsvTable table(reading, *bytes);
  const auto start = table.read_start();
  file.has_rows = !start || !start->below.empty();
  const auto columns =
      start ? find_reading_columns(*start, spec, spec.series.time_columns) : start.error();
  if (!columns) return file;
  bool is_dated = true;
  const auto add = [&](const CsvRecord& record) {
    const auto time = record.fields.size() < columns->width_min
                          ? std::nullopt
                          : time_in(record.fields, columns->times, spec.series.dates);
    is_dated = is_dated && (!time || SeriesClock::is_dated(*time));
    if (time && std::abs(time->latest_utc_ms(0)) > kUnsetClockMs)
      file.ms.push_back(time->latest_utc_ms(0));
    return Status();
  };
  if (!table.read_records(add, [] { return Status(); }) || !is_dated) file.ms.clear();
  std::ranges::sort(file.ms);
  return file;
}

/// A clock may have been set back by an hour, and an export may repeat some rows of the last one.
bool follows(const TimedFile& earlier, const TimedFile& later) {
  if (later.ms.empty()) return true;
  const auto length = [](const TimedFile& file) { return file.ms.back() - file.ms.front(); };
  return 10 * (earlier.ms.back() - later.ms.front()) <= std::min(length(earlier), length(later));
}

/// Sorts the files at `places` among themselves, if they are one log.
bool order_as_log(const std::vector<TimedFile>& all, const std::vector<std::size_t>& places,
                  std::vector<Source>& sources) {
  std::vector<std::size_t> order = places;
  if (std::ranges::any_of(order,
                          [&](std::size_t i) { return all[i].has_rows && all[i].ms.empty(); }))
    return false;
  std::ranges::stable_sort(order, {}, [&](std::size_t i) {
    return std::pair(all[i].first_ms(), all[i].ms.empty() ? 0 : all[i].ms.back());
  });
  for (std::size_t i = 1; i < order.size(); ++i)
    if (!follows(all[order[i - 1]], all[order[i]])) return false;
  for (std::size_t i = 0; i < order.size(); ++i) {
    sources[places[i]] = all[order[i]].source;
    sources[places[i]].log = static_cast<std::uint32_t>(places.front() + 1);
  }
  return true;
}

}  // namespace

void order_by_rows(const DataSpec& spec, const DataFiles& files, std::vector<Source>& sources) {
  if (sources.size() < 2 || !format_named(spec.format).has_columns() ||
      spec.table.label_from != LabelSource::Column || has_independent_rows(spec))
    return;
  std::vector<TimedFile> all;
  std::vector<std::size_t> places;
  std::map<std::string, std::vector<std::size_t>> by_name;
  for (const Source& source : sources) {
    places.push_back(all.size());
    by_name[logger_of_name(source.path)].push_back(all.size());
    all.push_back(with_times(spec, files, source));
  }
  if (order_as_log(all, places, sources)) return;
  for (const auto& [name, group] : by_name) order_as_log(all, group, sources);
}

}  // namespace signet
