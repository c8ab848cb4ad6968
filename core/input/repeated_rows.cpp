#include "core/input/repeated_rows.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <deque>
#include <span>

#include "core/base/random.hpp"
#include "core/input/table/csv_number.hpp"
#include "core/input/table/csv_table.hpp"
#include "core/input/table/reading_columns.hpp"
#include "core/input/table/time_columns.hpp"

namespace signet {
namespace {

std::uint64_t digest_of_values(const ReadingColumns& columns, const CsvRecord& record) {
  // These describe the export.
  constexpr auto kOthers =
      std::to_array<std::string_view>({"", "Unnamed: 0", "result", "table", "_start", "_stop"});
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < std::min(record.fields.size(), columns.names.size()); ++i) {
    const std::string_view cell = record.fields[i], name = columns.names[i];
    const auto others = std::span(kOthers).first(columns.is_long() ? kOthers.size() : 2);
    if (cell.empty() || std::ranges::count(columns.times, i) + std::ranges::count(others, name) > 0)
      continue;
    const auto number = parse_number(cell);
    sum += mix(hash_text(name), number ? std::bit_cast<std::uint64_t>(*number) : hash_text(cell));
  }
  return sum;
}

/// True if `table` has one of the first or last rows of `other`. It is read only until their times.
bool has_end_of(Reading& reading, const DatedTable& table, const DatedTable& other) {
  const auto is_shared = [&](const DatedRow& row) {
    return std::ranges::count(other.ends, row.digest, &DatedRow::digest) > 0;
  };
  if (std::ranges::any_of(table.ends, is_shared)) return true;
  const std::int64_t start_ms = other.ends.front().ms, ms = other.ends[other.ends.size() / 2].ms;
  if (!table.is_long && (start_ms <= table.first_ms || start_ms >= table.last_ms)) return false;
  bool found = false;
  std::size_t before = 0, after = 0;
  visit_dated_rows(reading, table.path, [&](const DatedRow& row) {
    found = is_shared(row);
    ++(row.ms < ms ? before : after);
    return !found && (table.is_long || std::min(before, after) < 8);
  });
  return found;
}

class OverlapComparison {
 public:
  OverlapComparison(Reading& reading, const DatedTable& earlier, const DatedTable& later)
      : reading_(reading), earlier_(earlier), later_(later) {}

  RepeatedRows compare() && {
    visit_dated_rows(reading_, earlier_.path, [this](const DatedRow& row) { return add(row); });
    look_up();
    if (equal_ == 0 || 50 * equal_ < 49 * std::min(own_, others_)) return {};
    repeated_.are_all = marked_ == rows_;
    return std::move(repeated_);
  }

 private:
  bool is_common(const DatedRow& row) const { return row.ms >= from_ms_ && row.ms < end_ms_; }

  void mark(const DatedRow& row) {
    repeated_.lines.resize(std::max(repeated_.lines.size(), row.line + 1));
    repeated_.lines[row.line] = true;
    ++marked_;
  }

  bool add(const DatedRow& row) {
    constexpr std::int64_t kDayMs = 86'400'000;  // other sensors may begin before the first rows
    constexpr std::size_t kWaitingMax = 1'000'000;
    ++rows_;
    own_ += is_common(row) ? 1 : 0;
    if (row.ms == end_ms_ && end_ms_ < later_.last_ms) {
      mark(row);  // A download may end with a torn line, or with the mean of half an hour.
    } else if (row.ms >= from_ms_ - kDayMs) {
      waiting_.push_back(row);
    }
    if (waiting_.size() == kWaitingMax) look_up();
    return true;
  }

  void look_up() {
    std::ranges::sort(waiting_, {}, &DatedRow::digest);
    std::uint64_t others = 0;
    const std::uint64_t all = marked_ + waiting_.size();
    visit_dated_rows(reading_, later_.path, [&](const DatedRow& row) {
      others += is_common(row) ? 1 : 0;
      for (auto same = std::ranges::lower_bound(waiting_, row.digest, {}, &DatedRow::digest);
           same != waiting_.end() && same->digest == row.digest && same->line != 0; ++same) {
        equal_ += is_common(*same) ? 1 : 0;
        mark(*same);
        same->line = 0;
      }
      return marked_ < all;
    });
    others_ = std::max(others_, others);
    waiting_.clear();
  }

  Reading& reading_;
  const DatedTable &earlier_, &later_;
  std::int64_t from_ms_ = std::max(earlier_.first_ms, later_.first_ms),
               end_ms_ = std::max(earlier_.last_ms, from_ms_ + 1);
  std::deque<DatedRow> waiting_;
  RepeatedRows repeated_{later_.path};
  std::uint64_t rows_ = 0, marked_ = 0;
  std::uint64_t own_ = 0, others_ = 0, equal_ = 0;  // rows in the common time
};

}  // namespace

DatedTable visit_dated_rows(Reading& reading, const std::string& path,
                            const std::function<bool(const DatedRow&)>& visit) {
  const SeriesSpec& series = reading.spec.series;
  DatedTable found{path};
  auto bytes = ByteStream::open(path, reading.files);
  if (!bytes) return found;
  CsvTable table(reading, *bytes);
  const auto start = table.read_start();
  found.is_empty = start && start->below.empty();
  const auto columns =
      start ? find_reading_columns(*start, reading.spec, series.time_columns) : start.error();
  if (!columns) return found;
  found.is_long = columns->is_long();
  bool goes_on = true;
  const auto add = [&](const CsvRecord& record) {
    if (!goes_on || record.fields.size() < columns->width_min) return Status();
    const auto time = time_in(record.fields, columns->times, series.dates);
    if (!time || !time->has_date || time->against_order || time->is_ambiguous()) {
      ++(time && time->is_ambiguous() ? found.ambiguous : found.undated);
      return Status();
    }
    const std::int64_t ms = time->latest_utc_ms(0);
    goes_on = visit(
        {ms, mix(static_cast<std::uint64_t>(ms), digest_of_values(*columns, record)), record.line});
    return Status();
  };
  for (Result<bool> more = true; goes_on && more && *more;) more = table.read_some(add);
  return found;
}

RepeatedRows find_repeated_rows(Reading& reading, const DatedTable& earlier,
                                const DatedTable& later) {
  if (earlier.last_ms < later.first_ms || later.last_ms < earlier.first_ms ||
      !(has_end_of(reading, earlier, later) || has_end_of(reading, later, earlier)))
    return {};
  return OverlapComparison(reading, earlier, later).compare();
}

}  // namespace signet
