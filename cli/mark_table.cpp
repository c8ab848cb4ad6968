#include "cli/mark_table.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <tuple>
#include <utility>

#include "core/base/error.hpp"
#include "core/base/shell_word.hpp"
#include "core/base/text.hpp"
#include "core/data/names.hpp"
#include "core/input/bytes/composed_text.hpp"
#include "core/input/periods/period_table.hpp"
#include "core/input/periods/period_times.hpp"
#include "core/predict/prediction_text.hpp"

namespace signet {
namespace {

/// Ignoring a column of groups would mark the rows of all machines.
Status check_columns(const PeriodTable& table, const std::optional<std::string>& group_column) {
  constexpr std::array kPlain{"from",    "to",       "label",  "",        "note",       "notes",
                              "comment", "comments", "remark", "remarks", "description"};
  const FilePlace header{table.path, table.header_lines.front()};
  if (group_column) {
    if (group_column->empty() ||
        std::ranges::count(table.columns, lower_case(composed(*group_column))) > 0)
      return {};
    return error_in(header, ErrorKind::Mismatch, "there is no column " + quoted_text(*group_column),
                    "correct --group-column");
  }
  for (const std::string& name : table.columns)
    if (std::ranges::count(kPlain, name) == 0)
      return error_in(header, ErrorKind::Mismatch,
                      "the column " + quoted_text(name) + " may name the machines of data.group",
                      "if it does, give --group-column " + shell_word(printable(name)) +
                          "; if it has notes, give --group-column ''");
  return {};
}

bool ends_before(const Period& one, const Period& other) {
  return one.to && other.outlasts(*one.to, 0);
}

auto start_of(const Period& period) {
  return std::tuple(period.from.has_offset, period.from.latest_utc_ms(0), period.group);
}

/// A board has one mark for each start. Of two such periods, the longer one says it all.
Result<std::vector<Period>> with_own_starts(const std::vector<Period>& periods) {
  std::map<decltype(start_of(Period())), Period> by_start;
  for (const Period& period : periods) {
    Period& kept = by_start.try_emplace(start_of(period), period).first->second;
    if (kept.label != period.label) return conflict_of(period, kept);
    if (ends_before(kept, period)) kept = period;
  }
  std::vector<Period> own;
  own.reserve(by_start.size());
  for (auto& [start, period] : by_start) own.push_back(std::move(period));
  return own;
}

std::vector<Period> periods_in_force(const MarksAnswer& answer, const std::string& job) {
  std::map<decltype(start_of(Period())), Period> by_start;
  for (const MarkAnswer& mark : answer.marks) {
    if (mark.state == "refused" || (!job.empty() && !mark.job.empty() && mark.job != job)) continue;
    auto period = parse_period(mark.from, mark.to, DateOrder::Unknown);
    if (!period) continue;  // The coordinator only writes valid times.
    period->label = mark.label;
    period->group = mark.group;
    by_start.erase(start_of(*period));
    if (!mark.withdrawn) by_start.emplace(start_of(*period), *period);
  }
  std::vector<Period> periods;
  periods.reserve(by_start.size());
  for (auto& [start, period] : by_start) periods.push_back(std::move(period));
  return periods;
}

/// Appends the parts of `rest` that none of the sorted `periods` with a class has.
void add_free_parts(Period rest, const std::vector<Period>& periods, std::vector<Period>& parts) {
  for (const Period& other : periods) {
    const bool share_group = rest.applies_to(other.group) || other.applies_to(rest.group);
    if (other.label.empty() || !share_group || !other.outlasts(rest.from, 0) ||
        !rest.outlasts(other.from, 0))
      continue;
    if (const std::int64_t ms = ms_between(rest.from, other.from); ms > 0)
      parts.emplace_back(rest).to = time_after(rest.from, ms);
    if (!other.to || !ends_before(other, rest)) return;
    rest.from = time_after(rest.from, ms_between(rest.from, *other.to));
  }
  parts.push_back(std::move(rest));
}

}  // namespace

Result<std::vector<MarkOrder>> read_mark_table(const std::string& path,
                                               const MarkTableOptions& options,
                                               const DataFiles& files) {
  DataSpec spec;
  spec.series.group_column = options.group_column.value_or("");
  const auto table = read_period_table(path, spec, files);
  if (!table) return table.error();
  if (auto clear = check_columns(*table, options.group_column); !clear) return clear.error();
  const auto periods = with_own_starts(table->periods);
  if (!periods) return periods.error();
  if (periods->size() > kBoardMarksMax)
    return error_in({path}, ErrorKind::Full,
                    "has " + counted(periods->size(), "period") + ", and a board's limit is " +
                        with_commas(kBoardMarksMax),
                    "leave out those whose rows the log no longer has");
  std::vector<MarkOrder> orders;
  for (const Period& period : *periods) {
    orders.push_back({options.board, period_time_text(period.from),
                      period.to ? period_time_text(*period.to) : "", period.label,
                      period.group.empty() ? "" : spec.series.group_column + "=" + period.group,
                      options.job});
    if (const auto mark = mark_of(orders.back()); !mark)
      return with_place(period.place, mark.error());
  }
  return orders;
}

Result<std::string> mark_table_text(const MarksAnswer& answer, const MarkTableOptions& options) {
  const std::vector<Period> marked = periods_in_force(answer, options.job);
  std::vector<Period> periods;
  for (const Period& period : marked)
    period.label.empty() ? add_free_parts(period, marked, periods) : periods.push_back(period);
  std::ranges::stable_sort(periods, {}, start_of);
  const bool has_groups =
      std::ranges::any_of(periods, [](const Period& one) { return !one.group.empty(); });
  std::string column = options.group_column.value_or("");
  for (const MarkAnswer& mark : answer.marks)
    if (column.empty()) column = mark.group_column;
  if (has_groups && column.empty())
    return make_error(ErrorKind::Missing, "some marks are for one group, whose column is unknown",
                      "give the job's data.group with --group-column NAME");
  std::string text = "from,to,label" + (has_groups ? "," + csv_field(column) : "") + "\n";
  for (const Period& period : periods)
    text += period_time_text(period.from) + "," + (period.to ? period_time_text(*period.to) : "") +
            "," + csv_field(period.label) + (has_groups ? "," + csv_field(period.group) : "") +
            "\n";
  return text;
}

}  // namespace signet
