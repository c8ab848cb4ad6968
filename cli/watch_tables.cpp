#include "cli/watch_tables.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "coordinator/console/progress.hpp"
#include "coordinator/console/quality_rows.hpp"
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
  return fmt::format("{:.1f}: the agents' data seem {}", *ratio,
                     *ratio < DataLikeness::kUnequal ? "alike" : "to differ in kind");
}

/// True if a coordinator answered, false for a state file.
bool is_of_coordinator(const StatusAnswer& s) {
  for (const char* left : {"done", "failed", "stopped", "killed"})
    if (s.state == left) return false;
  return true;
}

std::string shown_state(const StatusAnswer& s) {
  if (!is_of_coordinator(s))
    return s.state + (s.ended.empty() || s.ended == s.state ? "" : ": " + s.ended) +
           " (no coordinator runs)";
  if (!s.ended.empty()) return s.state + ": " + s.ended;
  return s.state == "waiting" ? "waiting for agents" : s.state;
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
  // A regression only has a loss.
  std::string loss = s.test_loss ? table_row("test loss", human_loss(*s.test_loss)) : "";
  if (!s.test_accuracy && s.test_loss) return loss;
  return table_row("test accuracy", shown("{:.2f} %", s.test_accuracy, 100)) + loss;
}

std::string comparison_rows(const StatusAnswer& s) {
  Quality quality = s.quality;
  if (s.holdout_boards > 0) quality.worst_accuracy = quality.worst_loss = {};  // see holdout_rows()
  return quality_rows(quality);
}

constexpr std::size_t kClassesShown = 20;

std::string holdout_rows(const StatusAnswer& s) {
  if (s.holdout_boards == 0) return "";
  const std::string boards =
      fmt::format("{} board{}", s.holdout_boards, s.holdout_boards == 1 ? "" : "s");
  std::string text =
      table_row("on held-out samples",
                (s.holdout_accuracy ? shown("{:.2f} %", s.holdout_accuracy, 100)
                                    : "loss " + human_loss(s.holdout_loss.value_or(0))) +
                    " of " + boards);
  if (s.holdout_boards > 1 && !s.holdout_worst.empty())
    text +=
        table_row("  worst board", (s.holdout_worst_accuracy
                                        ? shown("{:.2f} %", s.holdout_worst_accuracy, 100)
                                        : "loss " + human_loss(s.holdout_worst_loss.value_or(0))) +
                                       " of " + s.holdout_worst);
  std::vector<ClassAnswer> classes = s.holdout_classes;
  if (classes.size() > kClassesShown) {
    std::ranges::stable_sort(classes, {},
                             [](const ClassAnswer& one) { return one.accuracy.value_or(1); });
    classes.resize(kClassesShown);
    text += table_row(
        "", fmt::format("the worst {} of {} classes:", kClassesShown, s.holdout_classes.size()));
  }
  for (const ClassAnswer& one : classes)
    text += table_row("  " + one.name,
                      shown("{:.2f} %", one.accuracy, 100) + fmt::format(" of {}", one.samples) +
                          (one.taken_for.empty() ? "" : ", else mostly " + one.taken_for));
  return text;
}

using Row = std::vector<std::string>;

/// Results of the model on held-out samples.
std::string shown_holdout(const AgentAnswer& a) {
  if (a.holdout_samples == 0) return "-";
  return a.holdout_accuracy ? shown("{:.1f} %", a.holdout_accuracy, 100)
                            : human_loss(a.holdout_loss.value_or(0));
}

Row row_of(const AgentAnswer& a) {
  return {a.name,
          // The state of the key is only shown if it was revoked.
          a.key == "revoked" ? a.key : a.state, shown("{:.1f} s", a.heard_s),
          std::to_string(a.samples), std::to_string(a.votes), std::to_string(a.abstentions),
          std::to_string(a.late), std::to_string(a.resyncs), shown("{:.3f} s", a.response_s),
          shown("{:.0f} %", a.mismatch, 100), std::to_string(a.weight), shown_refusals(a.refused),
          shown_holdout(a), a.remark};
}

std::string laid_out(const std::vector<Row>& rows) {
  std::vector<std::size_t> widths(rows.front().size(), 0);
  for (const Row& row : rows)
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  std::string text;
  for (const Row& row : rows) {
    std::string line;
    for (std::size_t i = 0; i < row.size(); ++i) line += fmt::format("{:<{}}  ", row[i], widths[i]);
    line.erase(line.find_last_not_of(' ') + 1);
    text += line + "\n";
  }
  return text;
}

}  // namespace

std::string status_table(const StatusAnswer& s) {
  std::string text = table_row("job", s.job) + table_row("run", s.run) +
                     table_row("state", shown_state(s)) +
                     table_row("round", fmt::format("{} of {} done", s.round, s.rounds));
  if (!s.waiting.empty()) text += table_row("why it waits", s.waiting);
  const bool runs = is_of_coordinator(s);
  text += table_row("agents",
                    runs ? fmt::format("{} live, {} ready, {} known, {} wanted", s.agents_live,
                                       s.agents_ready, s.agents_known, s.agents_wanted)
                         : fmt::format("{} known", s.agents_known));
  if (s.state == "collecting") text += table_row("open round", shown_votes(s));
  return text + table_row("rate", shown("{:.2e}", s.rate)) +
         table_row("train loss", s.train_loss ? human_loss(*s.train_loss) : "-") + judged_rows(s) +
         comparison_rows(s) + holdout_rows(s) + (runs ? live_rows(s) : "") +
         (s.model.empty() ? "" : table_row("trained model", s.model)) +
         table_row("training time", human_time(s.training_s)) +
         (runs ? table_row("coordinator up for", human_time(s.uptime_s)) : "");
}

std::string agents_table(std::span<const AgentAnswer> agents) {
  std::vector<Row> rows{{"AGENT", "STATE", "HEARD", "SAMPLES", "VOTES", "ABSTAINED", "LATE",
                         "RESYNCS", "RESPONSE", "MISMATCH", "WEIGHT", "REFUSED", "HOLDOUT",
                         "REMARK"}};
  for (const AgentAnswer& agent : agents) rows.push_back(row_of(agent));
  // The column is for jobs that have boards hold out samples.
  const bool held_out = std::ranges::any_of(
      agents, [](const AgentAnswer& agent) { return agent.holdout_samples > 0; });
  for (Row& row : rows)
    if (!held_out) row.erase(row.end() - 2);
  return laid_out(rows);
}

std::string saved_agents_table(std::span<const AgentAnswer> agents) {
  std::vector<Row> rows{{"AGENT", "SAMPLES"}};
  for (const AgentAnswer& agent : agents)
    rows.push_back({agent.name, std::to_string(agent.samples)});
  return laid_out(rows);
}

}  // namespace signet
