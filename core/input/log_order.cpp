#include "core/input/log_order.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <map>
#include <utility>

#include "core/base/reading_aids.hpp"
#include "core/input/bytes/file_ends.hpp"
#include "core/input/bytes/file_names.hpp"
#include "core/input/formats/format.hpp"
#include "core/input/repeated_rows.hpp"
#include "core/input/table/date_order.hpp"

namespace signet {
namespace log_order_detail {

constexpr std::int64_t kDayMs = 86'400'000, kYearMs = 365 * kDayMs;

/// Clocks begin in 1970 or in 2000 until they are set.
bool is_unset(std::int64_t ms) {
  return std::abs(ms) < 30 * kDayMs || std::abs(ms - 946'684'800'000) < kDayMs;
}

/// Ignores the times of an unset clock, and a few that lie far from all others.
void find_span(DatedTable& table) {
  const std::int64_t newest_ms = std::ranges::max(table.ends, {}, &DatedRow::ms).ms;
  std::erase_if(table.ends, [&](const DatedRow& row) {
    return is_unset(row.ms) && newest_ms > row.ms + kYearMs;
  });
  std::vector<DatedRow> rows = table.ends;
  std::ranges::sort(rows, {}, &DatedRow::ms);
  const std::size_t odd = std::min<std::size_t>(3, rows.size() / 4);
  const std::int64_t low = rows[odd].ms, high = rows[rows.size() - 1 - odd].ms;
  const std::int64_t reach = std::max(high - low, kDayMs);
  std::erase_if(table.ends,
                [&](const DatedRow& row) { return row.ms < low - reach || row.ms > high + reach; });
  const auto [first, last] = std::ranges::minmax(table.ends, {}, &DatedRow::ms);
  table.first_ms = first.ms;
  table.last_ms = last.ms;
}

std::vector<DatedTable> read_spans(const DataSpec& spec, const DataFiles& files,
                                   const std::vector<Source>& sources) {
  std::size_t lines = 0;
  const DataFiles shortened{[&](const std::string& path) { return read_ends(path, files, lines); },
                            files.list,
                            {},
                            files.renamed,
                            files.encoding};
  Reading reading{spec, shortened, {.answers = false, .several = true}};
  std::vector<DatedTable> tables;
  for (const Source& source : sources) {
    DatedTable& table = tables.emplace_back();
    if (source.path == "-" || (files.aids && files.aids->is_pipe(source.path))) continue;
    std::vector<DatedRow> rows;
    // The header may be far down.
    for (lines = 48; lines <= 240 && rows.size() + table.ambiguous == 0; lines *= 5)
      table = visit_dated_rows(reading, source.path, [&](const DatedRow& row) {
        rows.push_back(row);
        return true;
      });
    table.ends.assign(rows.begin(), rows.end());
    if (!rows.empty()) find_span(table);
  }
  return tables;
}

DateChoice order_of_dates(DataSpec spec, const DataFiles& files,
                          const std::vector<Source>& sources) {
  return choose_date_order([&](DateOrder order) {
    spec.series.dates = order;
    DateReading all;
    for (const DatedTable& table : read_spans(spec, files, sources)) {
      all.refuted += table.undated;
      for (const DatedRow& row : table.ends) all.ms.push_back(row.ms);
    }
    return all;
  });
}

/// A file, or a log with its files, the newest first.
struct Log {
  std::int64_t first_ms, last_ms;
  std::size_t oldest = 0;  ///< the file that begins first
  std::vector<std::pair<std::size_t, const RepeatedRows*>> files = {};

  /// True if the common time is over 1 / `parts` of the shorter log.
  bool overlaps(const Log& later, std::int64_t parts) const {
    return parts * (last_ms - later.first_ms) >
           std::min(last_ms - first_ms, later.last_ms - later.first_ms);
  }
};

/// The digits of the path's last number but `skipped`; "" if it has fewer.
std::string number_in_path(std::string_view path, std::size_t skipped) {
  constexpr std::string_view kDigits = "0123456789";
  path = path.substr(0, path.find_last_of(kDigits) + 1);
  const std::size_t first = path.find_last_not_of(kDigits) + 1;
  return skipped == 0 ? std::string(path.substr(first))
                      : number_in_path(path.substr(0, first), skipped - 1);
}

class LogFinder {
 public:
  LogFinder(Reading& reading, const std::vector<DatedTable>& tables)
      : reading_(reading), tables_(tables) {
    for (std::size_t i = tables.size(); i-- > 0;)
      if (!tables[i].ends.empty()) newest_first_.push_back(i);
    std::ranges::stable_sort(newest_first_, std::greater(), [&](std::size_t i) {
      return std::pair(tables[i].last_ms, tables[i].first_ms);
    });
  }

  /// Loggers may differ in the letters of their paths, or also in one number, as in room2-0531.csv.
  std::vector<Log> fewest_logs() {
    constexpr std::size_t kNumbersMax = 8;
    std::vector<Log> best = logs_by([](const std::string& /*path*/) { return ""; });
    for (std::size_t number = kNumbersMax + 1; best.size() > 1 && number-- > 0;) {
      std::vector<Log> logs = logs_by([&](const std::string& path) {
        return logger_of_name(path) + (number < kNumbersMax ? number_in_path(path, number) : "");
      });
      if (logs.size() <= best.size()) best = std::move(logs);
    }
    std::ranges::reverse(best);
    return best;
  }

 private:
  std::vector<Log> logs_by(const std::function<std::string(const std::string& path)>& logger_of) {
    std::vector<Log> logs;
    std::map<std::string, std::size_t> open;
    for (const std::size_t i : newest_first_) {
      const Log file{tables_[i].first_ms, tables_[i].last_ms, i, {{i, &none_}}};
      const auto [log, is_new] = open.try_emplace(logger_of(tables_[i].path));
      if (!is_new && prepend(file, logs[log->second])) continue;
      log->second = logs.size();
      logs.push_back(file);
    }
    return logs;
  }

  bool prepend(const Log& file, Log& log) {
    const DatedTable& next = tables_[log.oldest];
    const auto [pair, is_new] = compared_.try_emplace({file.oldest, log.oldest});
    if (is_new) pair->second = find_repeated_rows(reading_, tables_[file.oldest], next);
    // A clock may have been set back by an hour.
    if ((pair->second.file.empty() && file.overlaps({next.first_ms, next.last_ms}, 10)) ||
        (is_unset(file.first_ms) && next.first_ms > file.last_ms + kYearMs))
      return false;
    log.files.emplace_back(file.oldest, &pair->second);
    if (file.first_ms < log.first_ms) log.oldest = file.oldest;
    log.first_ms = tables_[log.oldest].first_ms;
    return true;
  }

  Reading& reading_;
  const std::vector<DatedTable>& tables_;
  std::vector<std::size_t> newest_first_;
  std::map<std::pair<std::size_t, std::size_t>, RepeatedRows> compared_;
  RepeatedRows none_;
};

void arrange(const std::vector<DatedTable>& tables, const std::vector<Log>& logs,
             std::vector<Source>& sources) {
  std::vector<Source> sorted;
  std::map<std::string, std::uint32_t> by_name;
  for (std::uint32_t i = 0; i < logs.size(); ++i) {
    for (auto file = logs[i].files.rbegin(); file != logs[i].files.rend(); ++file) {
      Source& source = sorted.emplace_back(sources[file->first]);
      source.log = by_name[logger_of_name(source.path)] = i + 1;
      source.repeated = *file->second;
    }
    sorted.back().is_parallel =
        i > 0 && !is_unset(logs[i].last_ms) && logs[i - 1].overlaps(logs[i], 2);
  }
  const auto newest = static_cast<std::uint32_t>(logs.size());
  for (std::size_t i = 0; i < tables.size(); ++i) {
    if (!tables[i].ends.empty()) continue;
    // A logger has just begun an empty file.
    const std::uint32_t log =
        by_name.try_emplace(logger_of_name(sources[i].path), newest).first->second;
    sorted.emplace_back(sources[i]).log = tables[i].is_empty ? log : 0;
  }
  std::ranges::stable_sort(sorted, {}, &Source::log);
  sources = std::move(sorted);
}

}  // namespace log_order_detail

std::vector<RowSpan> spans_of_tables(const DataSpec& spec, const DataFiles& files,
                                     const std::vector<Source>& sources) {
  std::vector<RowSpan> spans;
  for (const DatedTable& table : log_order_detail::read_spans(spec, files, sources))
    spans.push_back(table.ends.empty() ? RowSpan() : RowSpan{table.first_ms, table.last_ms});
  return spans;
}

void order_by_rows(const DataSpec& spec, const DataFiles& files, std::vector<Source>& sources) {
  using namespace log_order_detail;
  if (sources.size() < 2 || !format_named(spec.format).has_columns() ||
      spec.table.label_from != LabelSource::Column || has_independent_rows(spec))
    return;
  DataSpec dated = spec;
  std::vector<DatedTable> tables = read_spans(spec, files, sources);
  if (std::ranges::any_of(tables, [](const DatedTable& table) {
        return table.ambiguous > 1 || table.ambiguous > table.ends.size();
      })) {
    const DateChoice choice = order_of_dates(spec, files, sources);
    if (choice.is_guess) return;
    dated.series.dates = choice.order;
    tables = read_spans(dated, files, sources);
  }
  Reading reading{dated, files, {.answers = false, .several = true}};
  LogFinder finder(reading, tables);
  arrange(tables, finder.fewest_logs(), sources);
}

}  // namespace signet
