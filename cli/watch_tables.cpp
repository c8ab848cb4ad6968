#include "cli/watch_tables.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "cli/runs_tables.hpp"
#include "cli/wrapping.hpp"
#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
#include "coordinator/control/board_state.hpp"
#include "coordinator/control/run_list.hpp"
#include "core/base/short_number.hpp"
#include "core/base/text.hpp"
#include "core/vote/data_likeness.hpp"

namespace signet {

namespace {

std::string shown(const char* format, const std::optional<double>& value, double scale = 1) {
  return value ? fmt::format(fmt::runtime(format), scale * *value) : std::string("-");
}

std::string shown_votes(const StatusAnswer& s) {
  std::string text = fmt::format("votes {}, quorum {}", s.votes, s.quorum);
  if (s.answers > s.votes) text += fmt::format(", abstentions {}", s.answers - s.votes);
  if (s.deadline_s) text += fmt::format(", deadline in {:.1f} s", *s.deadline_s);
  return text;
}

std::string shown_ratio(const std::optional<double>& ratio) {
  if (!ratio) return "-";
  return fmt::format(
      "{:.1f}: the agents' {}", *ratio,
      *ratio < DataLikeness::kUnequal ? "losses are similar" : "data seem to differ");
}

std::string shown_state(const StatusAnswer& s) {
  const std::string state = to_string(s.state);
  const Standing standing = s.judged.standing;
  const bool is_held = standing == Standing::Withheld || standing == Standing::Declined;
  if (!is_open(s.state))
    return state + (is_held ? std::string(", but ") + to_string(standing) : "") +
           (s.ended.empty() || s.ended == state ? "" : ": " + s.ended) +
           (s.serving ? " (the coordinator is idle)" : " (no coordinator is running)");
  if (!s.ended.empty()) return state + ": " + s.ended;
  return s.state == RunStatus::Waiting ? "waiting for agents" : state;
}

std::string shown_run(const StatusAnswer& s) {
  if (!s.serving && !s.run.empty()) return s.run;
  return s.run.empty() ? s.id : s.id + "  (" + s.run + ")";
}

std::string shown_refusals(const std::map<std::string, std::uint64_t>& refused) {
  std::string text;
  for (const auto& [reason, count] : refused)
    text += fmt::format("{}{} {}", text.empty() ? "" : ", ", count, reason);
  return text.empty() ? "-" : text;
}

/// Rows that need a running coordinator.
std::string live_rows(const StatusAnswer& s) {
  return table_row("loss ratio", shown_ratio(s.loss_ratio)) +
         table_row("bytes",
                   fmt::format("up {}, down {}", human_bytes(static_cast<double>(s.bytes_up)),
                               human_bytes(static_cast<double>(s.bytes_down)))) +
         (s.refused.empty() ? "" : table_row("messages refused", shown_refusals(s.refused)));
}

std::string judged_rows(const StatusAnswer& s) {
  Quality quality = s.quality;
  if (s.holdout_boards > 0) quality.worst = {};  // see holdout_rows()
  if (!quality.score.loss && !quality.score.accuracy)
    return table_row(quality.targets.empty() ? "test accuracy" : "test result", "-") +
           quality_rows(quality);
  const bool earlier = !is_open(s.state) && quality.round > 0 && quality.round != s.round;
  const bool with_loss = quality.score.accuracy && quality.score.loss;
  return result_row(quality, Audience::Pipe,
                    earlier ? "after " + counted(quality.round, "round") : "") +
         subject_rows(quality, result_model(s)) +
         (with_loss ? table_row("test loss", human_loss(*quality.score.loss)) : "") +
         quality_rows(quality);
}

constexpr std::size_t kClassesShown = 20;

std::string class_rows(std::vector<ClassAnswer> classes) {
  std::string text;
  if (classes.size() > kClassesShown) {
    text = table_row("", fmt::format("the worst {} of {} classes:", kClassesShown, classes.size()));
    std::ranges::stable_sort(classes, {},
                             [](const ClassAnswer& one) { return one.accuracy.value_or(1); });
    classes.resize(kClassesShown);
  }
  for (const ClassAnswer& one : classes)
    text += table_row(
        "  " + one.name,
        shown("{:.2f} %", one.accuracy, 100) + "  (" + counted(one.samples, "sample") + ")" +
            (one.taken_for.empty() ? "" : "; most often confused with: " + one.taken_for));
  return text;
}

std::string holdout_rows(const StatusAnswer& s) {
  if (s.holdout_boards == 0) return "";
  const std::vector<std::string>& targets = s.quality.targets;
  std::string text = table_row("on held-out samples", score_text(s.holdout, targets) + "  (" +
                                                          counted(s.holdout_boards, "board") + ")");
  if (s.holdout_boards > 1 && !s.holdout_worst_board.empty())
    text += table_row("  worst board",
                      s.holdout_worst_board + ": " + score_text(s.holdout_worst, targets));
  return text + class_rows(s.holdout_classes);
}

std::string test_class_rows(const StatusAnswer& s) {
  if (s.test_classes.empty()) return "";
  return table_row("on the test data", score_text(s.test, {})) + class_rows(s.test_classes);
}

std::string difference_rows(const StatusAnswer& s) {
  constexpr std::size_t kShown = 5;
  std::string text;
  for (const ColumnDifference& one :
       std::span(s.differences).first(std::min(kShown, s.differences.size())))
    text += table_row(text.empty() ? "data that differ" : "",
                      fmt::format("{}: '{}' is around {}, elsewhere {}", one.board, one.column,
                                  short_number(one.mean), short_number(one.usual_mean)));
  return text;
}

void add_unless_empty(const char* label, const std::string& text, TextTable& table) {
  table.add({label, text}, shown_if(!text.empty()));
}

std::string privacy_text(const StatusAnswer& s) {
  if (!s.privacy_epsilon) return "";
  return fmt::format("epsilon {:.2f} of {} spent, delta {}", s.privacy_spent.value_or(0),
                     *s.privacy_epsilon, s.privacy_delta.value_or(0));
}

/// Returns true if that has shown the result of the status's own run.
bool add_fleet(const StatusAnswer& s, const TextLayout& layout, const FleetModels& fleet,
               TextTable& table) {
  bool has_result = false;
  for (const JobHealth& job : s.jobs) {
    if (layout.is_full()) {
      table.add({"health", health_line(job)});
      for (const std::string& line : remedy_lines(job)) table.add({"remedy", line});
      continue;
    }
    if (&job != &s.jobs.front()) table.add_lines("\n");
    has_result = add_job_summary(job, fleet, table) == s.id || has_result;
  }
  for (const std::string& board : s.unknown_boards)
    table.add({"unknown board", board + " is refused; if it is yours, it needs a new token"});
  table.add_lines("\n", shown_if(!s.jobs.empty() || !s.unknown_boards.empty()));
  return has_result;
}

void add_idle(const StatusAnswer& s, TextTable& table) {
  table.add({"state", s.state == RunStatus::Starting
                          ? "opening run " + s.id
                          : "idle: begin a run with `signet start JOB`"});
  add_unless_empty("PROBLEM", s.problem, table);
  table.add({"agents", fmt::format("{} connected", s.agents_live)});
  table.add({"coordinator up for", human_time(s.uptime_s)}, Shown::Detail);
}

/// Only says what the run lacks. It may wait for one of the job's boards although it has enough.
std::string brief_agents_text(const StatusAnswer& s) {
  std::string text = fmt::format("{} ready", s.agents_ready);
  if (s.state != RunStatus::Waiting) return text;
  if (s.awaited_count > 0) text += fmt::format(", {} awaited", s.awaited_count);
  if (s.agents_ready < s.agents_wanted) text += fmt::format(", {} needed", s.agents_wanted);
  return text;
}

std::string agents_text(const StatusAnswer& s, const TextLayout& layout) {
  if (!layout.is_full()) return brief_agents_text(s);
  if (is_open(s.state))
    return fmt::format("{} live, {} ready, {} known, {} wanted", s.agents_live, s.agents_ready,
                       s.agents_known, s.agents_wanted);
  if (s.serving) return fmt::format("{} connected, {} in this run", s.agents_live, s.agents_known);
  return fmt::format("{} known", s.agents_known);
}

void add_progress(const StatusAnswer& s, const TextLayout& layout, TextTable& table) {
  table.add({"job", s.job}, Shown::Detail);
  table.add({"run", shown_run(s)}, Shown::Detail);
  table.add({"state", shown_state(s)});
  table.add({"round", fmt::format("{} of {} done", s.round, s.rounds)},
            shown_if(s.state != RunStatus::Done, Shown::Detail));
  if (!s.continued.empty())
    table.add({"continues", "the model of run " + s.continued}, Shown::Detail);
  add_unless_empty("reason", s.waiting, table);
  add_unless_empty("PROBLEM", s.problem, table);
  // The health line has the present cause.
  if (s.jobs.empty()) add_unless_empty("WITHHELD", s.judged.withheld, table);
  table.add({"agents", agents_text(s, layout)}, shown_if(is_open(s.state), Shown::Detail));
  if (s.judged.withheld.empty())
    for (const std::string& line : s.slow_boards) table.add({"attendance", line});
  if (s.state == RunStatus::Collecting) table.add({"open round", shown_votes(s)}, Shown::Detail);
  if (!s.rule.empty()) table.add({"voting rule", s.rule}, Shown::Detail);
  add_unless_empty("privacy", privacy_text(s), table);
  table.add({"rate", shown("{:.2e}", s.rate)}, Shown::Detail);
  table.add({"train loss", s.train_loss ? human_loss(*s.train_loss) : "-"},
            shown_if(s.state == RunStatus::Collecting, Shown::Detail));
}

/// Most of these rows are those of a run's final report.
std::string result_details(const StatusAnswer& s) {
  std::string text = judged_rows(s) + test_class_rows(s) + holdout_rows(s) + difference_rows(s);
  if (is_open(s.state)) text += live_rows(s);
  if (!s.model.empty()) text += table_row("trained model", s.model);
  if (!s.best_model.empty())
    text += best_row(KeptModel{s.best_model, 0, s.best}, s.quality, Audience::Pipe);
  text += table_row("training time", human_time(s.training_s));
  if (is_open(s.state) || s.serving)
    text += table_row("coordinator up for", human_time(s.uptime_s));
  return text;
}

/// The boards of a private job, or of another job, do not send it.
std::string shown_samples(const AgentAnswer& a) {
  return a.epsilon_spent || a.findings.samples == 0 ? "-" : std::to_string(a.findings.samples);
}

/// Results of the model on held-out samples.
std::string shown_holdout(const AgentAnswer& a, ScoreStyle measure) {
  if (a.holdout_samples == 0) return "-";
  const auto figure = [measure](const ModelScore& score) {
    if (measure != ScoreStyle::Usual) return score_text(score, {}, measure);
    if (score.accuracy) return shown("{:.1f} %", score.accuracy, 100);
    return score.mean_error ? "error " + human_error(*score.mean_error) : score_text(score, {});
  };
  return figure(a.holdout) + (a.adapted.known() ? ", adapted " + figure(a.adapted) : "");
}

std::string shown_budget(const BoardBudget& budget) {
  if (!budget.limit) return "-";
  return (budget.left ? short_number(*budget.left) : "?") + " of " + short_number(*budget.limit);
}

bool has_budget(const AgentAnswer& a) {
  return a.budget.limit.has_value();
}

bool has_holdout(const AgentAnswer& a) {
  return a.holdout_samples > 0;
}

TableRow row_of(const AgentAnswer& a, ScoreStyle measure) {
  return {a.name,
          a.shown_state(),
          shown("{:.1f} s", a.heard_s),
          shown_samples(a),
          std::to_string(a.votes),
          std::to_string(a.abstentions),
          std::to_string(a.late),
          std::to_string(a.resyncs),
          shown("{:.3f} s", a.response_s),
          shown("{:.0f} %", a.mismatch, 100),
          std::to_string(a.weight),
          shown_refusals(a.refused),
          shown_holdout(a, measure),
          shown_budget(a.budget),
          a.remark};
}

}  // namespace

std::string status_table(const StatusAnswer& s, const TextLayout& layout,
                         const FleetModels& fleet) {
  TextTable table;
  const bool has_result = add_fleet(s, layout, fleet, table);
  const bool is_brief = !layout.is_full();
  const bool hides_run = is_brief && std::ranges::count(s.retired_jobs, s.job) > 0;
  if (s.state == RunStatus::Idle || s.state == RunStatus::Starting || hides_run) {
    if (is_brief) table.add_lines("coordinator\n");
    add_idle(s, table);
    return table.text(layout);
  }
  if (is_brief) table.add_lines(s.serving ? "run " + s.id + " of " + s.job + "\n" : s.job + "\n");
  add_progress(s, layout, table);
  if (is_brief && !has_result) add_result_summary(with_figures({}, s, {}), table);
  table.add_lines(result_details(s), Shown::Detail);
  if (!is_open(s.state)) add_unless_empty("traffic", traffic_text(s.traffic), table);
  return table.text(layout);
}

std::string agents_note(const StatusAnswer& s, std::span<const AgentAnswer> agents,
                        const TextLayout& layout) {
  const bool has_figures = std::ranges::any_of(
      agents, [](const AgentAnswer& a) { return a.findings.samples > 0 || has_holdout(a); });
  if (layout.is_full()) return "";
  std::string text;
  for (const std::string& line :
       remedy_lines({.name = s.job, .problems = problems_in_run(s, agents)}))
    text += line + "\n";
  const std::string run = s.serving ? "run " + s.id + " of " : "";
  if (has_figures)
    text += "the figures are those of " + run + "the job " + quoted_text(s.job) + "\n";
  return wrapped_lines(text, layout.width);
}

std::string agents_table(std::span<const AgentAnswer> agents, const TextLayout& layout,
                         ScoreStyle measure) {
  using std::ranges::any_of;
  TextTable table({{"AGENT"},
                   {"STATE"},
                   {"HEARD"},
                   {"SAMPLES", Shown::IfRoom},
                   {"VOTES"},
                   {"ABSTAINED", Shown::IfRoom},
                   {"LATE", Shown::IfRoom},
                   {"RESYNCS", Shown::Detail},
                   {"RESPONSE", Shown::IfRoom},
                   {"MISMATCH", Shown::IfRoom},
                   {"WEIGHT", Shown::Detail},
                   {"REFUSED", Shown::Detail},
                   {"HOLDOUT", shown_if(any_of(agents, has_holdout))},
                   {"EPSILON LEFT", shown_if(any_of(agents, has_budget))},
                   {"REMARK"}});
  for (const AgentAnswer& agent : agents) table.add(row_of(agent, measure));
  return table.text(layout);
}

std::string saved_agents_table(std::span<const AgentAnswer> agents, const TextLayout& layout,
                               ScoreStyle measure) {
  if (agents.empty()) return "no boards yet\n";
  const auto if_any = [&](const auto& has_value) {
    return shown_if(std::ranges::any_of(agents, has_value));
  };
  const auto has_state = [](const AgentAnswer& a) {
    return a.state == AgentState::Idle || a.state == AgentState::Absent;
  };
  TextTable table({{"AGENT"},
                   {"STATE", if_any(has_state)},
                   {"SAMPLES", if_any([](const AgentAnswer& a) { return a.findings.samples > 0; })},
                   {"HOLDOUT", if_any(has_holdout)},
                   {"EPSILON LEFT", if_any(has_budget)},
                   {"REMARK", if_any([](const AgentAnswer& a) { return !a.remark.empty(); })}});
  for (const AgentAnswer& a : agents)
    table.add({a.name, a.shown_state(), shown_samples(a), shown_holdout(a, measure),
               shown_budget(a.budget), a.remark});
  return table.text(layout);
}

}  // namespace signet
