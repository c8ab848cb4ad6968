#include "cli/simulate/backtest_text.hpp"

#include <array>

#include <fmt/format.h>

#include "cli/evaluation_text.hpp"
#include "cli/text_table.hpp"
#include "core/base/text.hpp"
#include "core/input/periods/log_times.hpp"

namespace signet {
namespace {

std::optional<double> part_of(std::uint64_t part, std::uint64_t all) {
  return all == 0 ? std::nullopt
                  : std::optional(static_cast<double>(part) / static_cast<double>(all));
}

std::string percent_text(std::uint64_t part, std::uint64_t all) {
  const auto share = part_of(part, all);
  return share ? fmt::format("{:.1f} %", 100 * *share) : "-";
}

std::string rate_text(const AlarmCounts& counts) {
  const auto rate = counts.false_alarms_a_month();
  return rate ? fmt::format("{:.1f}", *rate) : "-";
}

TableRow board_row(const BoardBacktest& board) {
  const AlarmCounts& counts = board.counts;
  const auto delay_ms = counts.median_delay_ms();
  return {board.name,
          std::to_string(counts.events),
          std::to_string(counts.events_found),
          delay_ms ? delay_text(*delay_ms) : "-",
          std::to_string(counts.false_alarms),
          rate_text(counts),
          percent_text(counts.normal_above, counts.normal_samples),
          percent_text(board.rows_without_answer, board.rows)};
}

std::string sensitivity_table(const Backtest& backtest, std::uint64_t events) {
  std::vector<TextColumn> columns{{"with " + backtest.key}};
  std::array<TableRow, 3> rows{{{fmt::format("faults found, of {}", events)},
                                {"false alarms a month"},
                                {"normal rows flagged"}}};
  for (const auto& [value, counts] : backtest.sensitivities) {
    columns.push_back({fmt::format("{}", value)});
    rows[0].push_back(std::to_string(counts.events_found));
    rows[1].push_back(rate_text(counts));
    rows[2].push_back(percent_text(counts.normal_above, counts.normal_samples));
  }
  TextTable table(std::move(columns));
  for (TableRow& row : rows) table.add(std::move(row));
  return table.text({});
}

Json figures_json(const AlarmCounts& counts, Json json) {
  json["faults"] = counts.events;
  json["faults_found"] = counts.events_found;
  json["median_delay_s"] = seconds_json(counts.median_delay_ms());
  json["false_alarms"] = counts.false_alarms;
  json["false_alarms_a_month"] = or_null(counts.false_alarms_a_month());
  json["normal_rows_flagged"] = or_null(part_of(counts.normal_above, counts.normal_samples));
  return json;
}

Json board_json(const BoardBacktest& board, Json json) {
  json = figures_json(board.counts, std::move(json));
  json["months"] = board.counts.months;
  json["rows"] = board.rows;
  json["rows_without_answer"] = or_null(part_of(board.rows_without_answer, board.rows));
  return json;
}

Json alarm_json(const CountedAlarm& one) {
  constexpr std::array kVerdicts{"true", "false", "unknown"};
  const Alarm& alarm = one.alarm;
  Json causes = Json::array();
  for (const AlarmCause& cause : alarm.causes)
    causes.push_back({{"column", cause.column}, {"direction", to_string(cause.direction)}});
  return {{"from", log_time_text(log_time(alarm.from))},
          {"to", log_time_text(log_time(alarm.to))},
          {"rows", alarm.rows},
          {"group", alarm.group},
          {"class", alarm.fault},
          {"causes", std::move(causes)},
          {"verdict", kVerdicts.at(static_cast<std::size_t>(one.verdict))}};
}

Json event_json(const CountedEvent& event) {
  return {{"first_row", log_time_text(log_time(event.first))},
          {"last_row", log_time_text(log_time(event.last))},
          {"group", event.group},
          {"class", event.fault},
          {"delay_s", seconds_json(event.delay_ms)}};
}

}  // namespace

std::string backtest_summary(const Backtest& backtest) {
  const AlarmCounts counts = backtest.of_all_boards().counts;
  return (counts.events == 0 ? "No later fault is marked"
                             : fmt::format("Found {} of {}", counts.events_found,
                                           counted(counts.events, "fault"))) +
         fmt::format("; {}, which is {} a month on a board",
                     counted(counts.false_alarms, "false alarm"), rate_text(counts));
}

std::string backtest_tables(const Backtest& backtest) {
  if (backtest.boards.empty()) return "";
  TextTable table({{"BOARD"},
                   {"FAULTS"},
                   {"FOUND"},
                   {"DELAY"},
                   {"FALSE ALARMS"},
                   {"A MONTH"},
                   {"NORMAL ROWS FLAGGED"},
                   {"ROWS WITHOUT ANSWER"}});
  for (const BoardBacktest& board : backtest.boards) table.add(board_row(board));
  const BoardBacktest all = backtest.of_all_boards();
  if (backtest.boards.size() > 1) table.add(board_row(all));
  return "\nalarms from " + log_time_text(backtest.from) + " on, with each board's own model:\n" +
         table.text({}) +
         (all.counts.events == 0 ? "no later fault is marked, so each alarm counts as false\n"
                                 : "") +
         "\n" + sensitivity_table(backtest, all.counts.events);
}

Json backtest_json(const Backtest& backtest) {
  Json json{{"from", log_time_text(backtest.from)}};
  if (backtest.boards.empty()) return json;
  json = board_json(backtest.of_all_boards(), std::move(json));
  for (const BoardBacktest& board : backtest.boards) {
    Json one = board_json(board, {{"name", board.name}});
    one["alarms"] = Json::array();
    one["marks"] = Json::array();
    for (const CountedAlarm& alarm : board.counts.alarm_list)
      one["alarms"].push_back(alarm_json(alarm));
    for (const CountedEvent& event : board.counts.event_list)
      one["marks"].push_back(event_json(event));
    json["boards"].push_back(std::move(one));
  }
  for (const auto& [value, counts] : backtest.sensitivities)
    json["sensitivities"].push_back(
        figures_json(counts, {{"key", backtest.key}, {"value", value}}));
  return json;
}

}  // namespace signet
