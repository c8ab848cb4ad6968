#include "cli/runs_tables.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <ctime>
#include <map>
#include <vector>

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "coordinator/control/differing_keys.hpp"
#include "core/data/names.hpp"
#include "core/predict/evaluation/verdict.hpp"

namespace signet {
namespace runs_tables_detail {

std::string or_dash(const std::string& text) {
  return text.empty() ? "-" : text;
}

/// Without it, a model that never names a fault would look perfect.
std::string recall_text(const RunResult& run) {
  if (!run.is_of_faults || !run.weakest.recall) return "";
  return fmt::format(", recall {:.0f} %", std::floor(100 * *run.weakest.recall));
}

/// Scripts read the result of the shared model.
std::string result_text(const RunResult& run, const TextLayout& layout) {
  if (!layout.is_full() || run.is_untested) return result_in_use_text(run);
  return score_text(run.score, run.targets);
}

/// Such as those on odd data.
std::string remark_lines(const RunResult& run) {
  std::string text;
  for (const BoardResult& board : run.boards)
    if (!board.remark.empty())
      text += board.name + " in run " + run.id + ": " + board.remark + "\n";
  return text;
}

std::string worst_text(const RunResult& run, ScoreStyle measure) {
  const bool has_no_mistake = measure != ScoreStyle::Usual && run.worst.accuracy >= 1;
  if (run.worst_board.empty() || has_no_mistake) return "-";
  return run.worst_board + ": " + score_figure(run.worst, run.targets, measure);
}

ModelScore shown_trivial(const RunResult& run, const TextLayout& layout) {
  return measure_in(layout, run) == ScoreStyle::Usual ? run.trivial : ModelScore();
}

/// False if a terminal would show only dashes, because of jobs for faults.
bool shows_trivial(std::span<const RunResult> runs, const TextLayout& layout) {
  return layout.is_full() || std::ranges::none_of(runs, &RunResult::is_of_faults) ||
         std::ranges::any_of(runs,
                             [&](const auto& run) { return shown_trivial(run, layout).known(); });
}

/// A class without evaluated samples has no figure, and the normal one has its false alarms.
std::string class_text(const ClassAnswer& one, const RunResult& run, ScoreStyle measure) {
  if (measure == ScoreStyle::Usual || !one.accuracy) return score_text({one.accuracy}, {});
  if (one.name == run.false_alarms.normal_class)
    return score_text({one.accuracy}, {}, ScoreStyle::FalseAlarms);
  return "recall " + score_text({one.accuracy}, {});
}

/// "" unless the result needs a warning.
std::string verdict_line(const RunResult& run) {
  if (run.is_of_faults && run.judged.standing == Standing::NotUseful)
    return "run " + run.id + ": the model is not useful, because it has not learned the faults\n";
  const bool hardly = run.verdict == to_string(Verdict::HardlyBetter);
  if (!hardly && run.verdict != to_string(Verdict::NoBetter)) return "";
  return fmt::format(
      "run {}: the model is {} better than the trivial answer (the best prediction without a "
      "model)\n",
      run.id, hardly ? "hardly" : "no");
}

/// A pipe has the accuracy in its column, which says nothing about the faults.
std::string faults_line(const RunResult& run, const TextLayout& layout) {
  if (!layout.is_full() || recall_text(run).empty()) return "";
  return "run " + run.id + ": " + result_in_use_text(run) + "\n";
}

std::string model_of(const RunResult& run) {
  if (!run.result_model.empty()) return run.result_model;
  return run.model +
         (run.model.empty() || !run.score.known() ? "" : " (the result may be of another round)");
}

std::string network_line(std::span<const RunResult> runs) {
  if (std::ranges::none_of(runs, &RunResult::is_of_network)) return "";
  return fmt::format("a forecast's result is that of its network alone; {}\n", kNetworkAlone);
}

std::string state_text(const RunResult& run) {
  const Standing standing = run.judged.standing;
  if (standing == Standing::Withheld || standing == Standing::Declined) return to_string(standing);
  if (standing == Standing::InReview) return "in review";
  return run.state == RunStatus::Collecting ? "running" : to_string(run.state);
}

std::string standing_lines(const RunResult& run) {
  const StandingAnswer& judged = run.judged;
  const std::string name = "run " + run.id;
  if (judged.is_declined) return name + " was declined by " + names_text(judged.declined_by) + "\n";
  if (judged.standing != Standing::Withheld) return "";
  return name + " was withheld: " + judged.withheld + "\n" +
         (judged.losses.empty() ? "" : "deploying it would give up " + judged.losses + "\n");
}

std::string traffic_cell(const RunResult& run) {
  return run.traffic.known() ? human_bytes(static_cast<double>(run.traffic.total())) : "-";
}

std::string rounds_text(const RunResult& run) {
  return std::to_string(run.round) + (run.continued.empty() ? "" : " after run " + run.continued);
}

/// Rows with a label and a cell for each run, in the order in which the labels first occur.
class Section {
 public:
  explicit Section(std::size_t runs) : runs_(runs) {}

  void set(const std::string& label, std::size_t run, std::string cell) {
    const auto [place, is_new] = places_.try_emplace(label, rows_.size());
    if (is_new) rows_.emplace_back(runs_ + 1, "-").front() = "  " + label;
    rows_[place->second][run + 1] = std::move(cell);
  }
  /// Has the title as its first row; "" without rows.
  std::string text(const char* title, const TextLayout& layout) const {
    if (rows_.empty()) return "";
    std::vector<TextColumn> columns(runs_ + 1);
    columns.front().title = title;
    TextTable table(std::move(columns));
    for (const TableRow& row : rows_) table.add(row);
    return table.text(layout);
  }
  void append_to(TextTable& table, const char* title) const {
    if (rows_.empty()) return;
    TableRow heading(runs_ + 1);
    heading.front() = title;
    table.add(std::move(heading));
    for (const TableRow& row : rows_) table.add(row);
  }

 private:
  std::size_t runs_;
  std::map<std::string, std::size_t> places_;
  std::vector<TableRow> rows_;
};

Section keys_section(std::span<const RunResult> runs) {
  Section keys(runs.size());
  for (const auto& [key, values] : differing_keys(runs))
    for (std::size_t i = 0; i < values.size(); ++i) keys.set(key, i, values[i].value_or("-"));
  return keys;
}

Section votes_section(std::span<const RunResult> runs) {
  Section votes(runs.size());
  for (std::size_t i = 0; i < runs.size(); ++i)
    for (const BoardResult& one : runs[i].boards)
      if (one.votes) votes.set(one.name, i, std::to_string(*one.votes));
  return votes;
}

}  // namespace runs_tables_detail

std::string result_in_use_text(const RunResult& run) {
  if (run.is_untested) return "untested";
  if (run.is_of_faults && run.false_alarms.in_1000)
    return "false alarms " + false_alarms_count_text(run.false_alarms) +
           runs_tables_detail::recall_text(run);
  if (leads_with_adapted(run))
    return score_text(run.adapted, run.targets, measure_of(run)) + ", adapted" +
           runs_tables_detail::recall_text(run);
  return score_text(run.score, run.targets, measure_of(run)) + runs_tables_detail::recall_text(run);
}

std::string traffic_text(const BoardTraffic& traffic) {
  if (!traffic.known()) return "";
  const auto shown = [](std::uint64_t bytes) { return human_bytes(static_cast<double>(bytes)); };
  return fmt::format("{} for each board ({} sent, {} received)", shown(traffic.total()),
                     shown(*traffic.up), shown(*traffic.down));
}

std::string date_text(std::int64_t time) {
  if (time == 0) return "-";
  const auto when = static_cast<std::time_t>(time);
  std::tm parts{};
  ::localtime_r(&when, &parts);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M", &parts)};
}

std::string runs_table(std::span<const RunResult> runs, const TextLayout& layout) {
  namespace detail = runs_tables_detail;
  if (runs.empty()) return "no runs yet\n";
  TextTable table({{"RUN"},
                   {"JOB"},
                   {"TRAINED"},
                   {"STATE"},
                   {"ROUNDS", Shown::IfRoom},
                   {"BOARDS", Shown::IfRoom},
                   {"RESULT"},
                   {"TRIVIAL", shown_if(detail::shows_trivial(runs, layout))},
                   {"WORST BOARD", Shown::IfRoom},
                   {"TRAFFIC", Shown::IfRoom},
                   {"MODEL", Shown::Detail}});
  std::string errors;
  for (const RunResult& run : runs) {
    table.add({run.id, detail::or_dash(run.job), date_text(run.time), detail::state_text(run),
               detail::rounds_text(run), std::to_string(run.agents),
               detail::result_text(run, layout),
               score_figure(detail::shown_trivial(run, layout), run.targets),
               detail::worst_text(run, measure_in(layout, run)), detail::traffic_cell(run),
               detail::or_dash(detail::model_of(run))});
    if (run.state == RunStatus::Unreadable || run.state == RunStatus::Failed || run.awaits_faults)
      errors += "run " + run.id + ": " + run.ended + "\n";
    errors += detail::faults_line(run, layout) + detail::verdict_line(run);
  }
  table.add_lines(errors + detail::network_line(runs));
  return table.text(layout);
}

std::string comparison_table(std::span<const RunResult> runs, const TextLayout& layout) {
  namespace detail = runs_tables_detail;
  std::vector<TextColumn> columns{{"run"}};
  for (const RunResult& run : runs) columns.push_back({run.id});
  TextTable table(std::move(columns));
  const auto add = [&](const char* label, const auto& cell) {
    TableRow row{label};
    for (const RunResult& run : runs) row.push_back(cell(run));
    table.add(std::move(row));
  };
  using R = RunResult;
  add("job", [](const R& r) { return r.job; });
  add("trained", [](const R& r) { return date_text(r.time); });
  add("state", detail::state_text);
  add("rounds", [](const R& r) { return fmt::format("{} of {}", r.round, r.rounds); });
  if (std::ranges::any_of(runs, [](const R& r) { return !r.continued.empty(); }))
    add("continues run", [](const R& r) { return detail::or_dash(r.continued); });
  add("training time", [](const R& r) { return human_time(r.training_s); });
  add("traffic of a board", detail::traffic_cell);
  add("voting rule", [](const R& r) { return detail::or_dash(r.rule); });
  add("result", [&layout](const R& r) { return detail::result_text(r, layout); });
  if (detail::shows_trivial(runs, layout))
    add("trivial answer",
        [&layout](const R& r) { return score_text(detail::shown_trivial(r, layout), r.targets); });
  detail::Section boards(runs.size()), classes(runs.size());
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const ScoreStyle measure = measure_in(layout, runs[i]);
    for (const BoardResult& one : runs[i].boards)
      boards.set(one.name, i,
                 score_text(one.score, runs[i].targets, measure) +
                     (one.adapted.known()
                          ? ", adapted " + score_figure(one.adapted, runs[i].targets, measure)
                          : ""));
    for (const ClassAnswer& one : runs[i].classes)
      classes.set(one.name, i, detail::class_text(one, runs[i], measure));
  }
  boards.append_to(table, "by board");
  classes.append_to(table, "by class");
  detail::votes_section(runs).append_to(table, "votes");
  // Long values, such as layers, would widen the columns of all results.
  table.add_lines(detail::keys_section(runs).text("keys that differ", layout) +
                  detail::network_line(runs));
  for (const RunResult& run : runs) {
    table.add_lines(detail::faults_line(run, layout) + detail::verdict_line(run) +
                    detail::remark_lines(run));
    table.add_lines(detail::standing_lines(run));
    if (!run.model.empty())
      table.add_lines("model of run " + run.id + ": " + detail::model_of(run) + "\n",
                      Shown::Detail);
  }
  return table.text(layout);
}

}  // namespace signet
