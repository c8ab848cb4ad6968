#include "coordinator/page/metrics.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/version.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace {

using Labels = std::initializer_list<std::pair<std::string_view, std::string_view>>;

std::string escaped(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '\\' || c == '"') out += '\\';
    if (c == '\n') {
      out += "\\n";
    } else {
      out += c;
    }
  }
  return out;
}

class MetricsWriter {
 public:
  void begin(std::string_view name, std::string_view type, std::string_view help) {
    name_ = "signet_" + std::string(name);
    header_ = "# HELP " + name_ + " " + std::string(help) + "\n# TYPE " + name_ + " " +
              std::string(type) + "\n";
  }
  void value(double value, Labels labels = {}) {
    if (!std::isfinite(value)) return;
    text_ += std::exchange(header_, "") + name_;
    std::string_view before = "{";
    for (const auto& [label, content] : labels) {
      text_ += std::string(before) + std::string(label) + "=\"" + escaped(content) + "\"";
      before = ",";
    }
    text_ += (labels.size() > 0 ? "} " : " ") + config::toml_number(value) + "\n";
  }
  void value(std::uint64_t count, Labels labels = {}) { value(static_cast<double>(count), labels); }
  template <typename T>
  void one(std::string_view name, std::string_view type, std::string_view help, const T& number) {
    begin(name, type, help);
    value(number);
  }
  void one(std::string_view name, std::string_view type, std::string_view help,
           const std::optional<double>& number) {
    if (number) one(name, type, help, *number);
  }
  std::string take() { return std::move(text_); }

 private:
  std::string name_, text_;
  std::string header_;  // written before the first value
};

void write_run(MetricsWriter& out, const PageSnapshot& snapshot) {
  const StatusAnswer& s = snapshot.status;
  out.begin("info", "gauge", "Job name, run ID and coordinator version, as labels.");
  out.value(std::uint64_t{1}, {{"training", s.job}, {"run", s.run}, {"version", kVersion}});
  out.begin("state", "gauge", "1 for the current state of the run.");
  for (const char* word : kRunStatusWords)
    if (const auto state = state_named<RunStatus>(word);
        state != RunStatus::Unknown && state != RunStatus::Unreadable)
      out.value(std::uint64_t{s.state == state ? 1U : 0U}, {{"state", word}});
  out.one("rounds_total", "counter", "Number of completed rounds, across restarts.", s.round);
  out.one("rounds_wanted", "gauge", "Number of rounds planned by the job.", s.rounds);
  out.one("remaining_seconds", "gauge", "Estimated time until the last round.",
          snapshot.seconds_left);
  out.one("training_seconds_total", "counter", "Total training time, across restarts.",
          s.training_s);
  out.one("uptime_seconds", "gauge", "Time since the coordinator started.", s.uptime_s);
  out.one("quorum", "gauge", "Minimum number of votes per round.", s.quorum);
  out.one("boards_wanted", "gauge", "Number of boards required by the job.", s.agents_wanted);
  out.one("boards_ready", "gauge", "Number of boards that are connected and can vote.",
          s.agents_ready);
  out.one(
      "boards_paused", "gauge", "Number of paused boards.",
      static_cast<std::uint64_t>(std::ranges::count(snapshot.agents, true, &AgentAnswer::paused)));
  out.one("step_size", "gauge", "Learning rate of the last round.", s.rate);
  out.one("train_loss", "gauge", "Mean training loss of the boards that voted in the last round.",
          s.train_loss);
  out.one("test_accuracy_ratio", "gauge", "Accuracy on the test data.", s.test.accuracy);
  out.one("test_loss", "gauge", "Mean loss on the test data or the held-out samples.", s.test.loss);
  if (s.privacy_spent)
    out.one("privacy_spent_epsilon", "gauge",
            "Largest privacy budget (epsilon) spent by any board in this run.", s.privacy_spent);
  out.begin("class_accuracy_ratio", "gauge", "Accuracy per class on held-out samples.");
  for (const ClassAnswer& one : s.holdout_classes)
    if (one.accuracy) out.value(*one.accuracy, {{"class", one.name}});
  out.one("received_bytes_total", "counter", "Bytes received from all boards.", s.bytes_up);
  out.one("sent_bytes_total", "counter", "Bytes sent to all boards.", s.bytes_down);
  out.begin("refused_messages_total", "counter", "Messages that were refused, by reason.");
  for (const auto& [reason, count] : s.refused) out.value(count, {{"reason", reason}});
}

/// 1 if an agent of the run is connected, 0 if it is silent or has failed; nothing if it is not
/// expected.
std::optional<double> is_up(const AgentAnswer& agent) {
  if (agent.key == KeyState::Revoked || agent.state == AgentState::Declined) return std::nullopt;
  if (agent.failed) return 0.0;
  if (agent.state == AgentState::Left || agent.state == AgentState::Absent) return std::nullopt;
  return agent.state == AgentState::Lost ? 0.0 : 1.0;
}

template <typename Number>
void write_boards(MetricsWriter& out, const PageSnapshot& snapshot, std::string_view name,
                  std::string_view type, std::string_view help, Number&& number) {
  out.begin(name, type, help);
  for (const AgentAnswer& agent : snapshot.agents)
    if (const std::optional<double> one = number(agent)) out.value(*one, {{"board", agent.name}});
}

void write_boards(MetricsWriter& out, const PageSnapshot& snapshot) {
  using A = AgentAnswer;
  const auto count = [](std::uint64_t n) { return std::optional(static_cast<double>(n)); };
  write_boards(out, snapshot, "board_up", "gauge",
               "0 if the board is not responding or has failed, otherwise 1.", is_up);
  write_boards(out, snapshot, "board_silence_seconds", "gauge",
               "Time since the board's last message.", [](const A& a) { return a.heard_s; });
  write_boards(out, snapshot, "board_votes_total", "counter", "Number of accepted votes.",
               [&](const A& a) { return count(a.votes); });
  write_boards(out, snapshot, "board_pauses_total", "counter",
               "Number of rounds in which the board abstained.",
               [&](const A& a) { return count(a.abstentions); });
  write_boards(out, snapshot, "board_late_votes_total", "counter",
               "Votes that came after their round was closed.",
               [&](const A& a) { return count(a.late); });
  write_boards(out, snapshot, "board_replicas_replaced_total", "counter",
               "Number of times the board's replica was replaced.",
               [&](const A& a) { return count(a.resyncs); });
  write_boards(out, snapshot, "board_response_seconds", "gauge",
               "Time from the start of a round to the board's answer.",
               [](const A& a) { return a.response_s; });
  write_boards(out, snapshot, "board_accuracy_ratio", "gauge",
               "Accuracy on the board's held-out samples.",
               [](const A& a) { return a.holdout.accuracy; });
  write_boards(out, snapshot, "board_loss", "gauge", "Mean loss on the board's held-out samples.",
               [](const A& a) { return a.holdout.loss; });
  write_boards(out, snapshot, "board_temperature_celsius", "gauge",
               "Temperature of the board's processor.", [](const A& a) { return a.heat_c; });
  write_boards(out, snapshot, "board_load_ratio", "gauge",
               "Share of the board's processors in use.", [](const A& a) { return a.load; });
  write_boards(
      out, snapshot, "board_agreement_ratio", "gauge",
      "Fraction of the board's gradient signs that match the majority vote.",
      [](const A& a) { return a.mismatch ? std::optional(1 - *a.mismatch) : std::nullopt; });
}

template <typename Number>
void write_models(MetricsWriter& out, const PageSnapshot& snapshot, std::string_view name,
                  std::string_view help, Number&& number) {
  out.begin(name, "gauge", help);
  for (const BoardModelsAnswer& board : snapshot.models)
    for (const ModelAnswer& model : board.models)
      if (const auto one = number(model))
        out.value(static_cast<double>(*one), {{"board", board.name}, {"training", model.job}});
}

void write_fleet(MetricsWriter& out, const PageSnapshot& snapshot) {
  out.begin("board_connected", "gauge",
            "1 if the board is connected, otherwise 0. Also reported between runs.");
  for (const BoardModelsAnswer& board : snapshot.models)
    out.value(board.connected ? 1.0 : 0.0, {{"board", board.name}});
  out.begin("board_last_contact_timestamp_seconds", "gauge", "Time of the board's last message.");
  for (const BoardModelsAnswer& board : snapshot.models)
    if (board.heard) out.value(static_cast<double>(*board.heard), {{"board", board.name}});
  out.begin(
      "board_model_state", "gauge",
      "State of the board's model for each job, in the label 'state'. The value is always 1.");
  for (const BoardModelsAnswer& board : snapshot.models)
    for (const ModelAnswer& model : board.models)
      out.value(
          1.0, {{"board", board.name}, {"training", model.job}, {"state", to_string(model.state)}});
  using M = ModelAnswer;
  write_models(out, snapshot, "board_model_since_timestamp_seconds",
               "Time at which the board began to use its model.",
               [](const M& m) { return m.since; });
  write_models(out, snapshot, "board_model_live_error",
               "Mean absolute error of the board's recent forecasts.",
               [](const M& m) { return m.live_error; });
  write_models(out, snapshot, "board_model_live_trivial_error",
               "Mean absolute error of the trivial answer, for comparison with the board's recent "
               "forecasts.",
               [](const M& m) { return m.live_trivial_error; });
}

template <typename Number>
void write_class_alarms(MetricsWriter& out, const PageSnapshot& snapshot, std::string_view name,
                        std::string_view help, Number&& number) {
  out.begin(name, "gauge", help);
  for (const BoardModelsAnswer& board : snapshot.models)
    for (const ModelAnswer& model : board.models) {
      if (!model.alarms) continue;
      for (const AlarmCount& one : model.alarms->classes)
        out.value(number(one),
                  {{"board", board.name}, {"training", model.job}, {"class", one.name}});
    }
}

void write_alarms(MetricsWriter& out, const PageSnapshot& snapshot) {
  constexpr double kDayS = 86400;
  using M = ModelAnswer;
  write_models(out, snapshot, "board_reports_alarms",
               "In a job with alarms, 1 if the board reports them, otherwise 0.", [](const M& m) {
                 const bool has_alarms = m.is_watched || m.alarms || m.alarms_unknown;
                 return has_alarms ? std::optional(m.alarms_unknown ? 0 : 1) : std::nullopt;
               });
  write_models(out, snapshot, "board_left_out_ratio",
               "Share of the board's rows that are not trained because of alarms.", [](const M& m) {
                 const auto percent = m.alarms ? m.alarms->left_out_percent : std::nullopt;
                 return percent ? std::optional(*percent / 100.0) : std::nullopt;
               });
  write_class_alarms(out, snapshot, "board_unanswered_alarms",
                     "Number of the board's unanswered alarms of the class, or of 'anomaly'.",
                     [](const AlarmCount& one) { return static_cast<double>(one.count); });
  write_class_alarms(out, snapshot, "board_unanswered_alarm_age_seconds",
                     "Time since the newest such alarm, in whole days.",
                     [](const AlarmCount& one) { return kDayS * one.newest_age_days; });
}

/// Stopped and interrupted runs do not count, because they can continue.
void write_jobs(MetricsWriter& out, const PageSnapshot& snapshot) {
  if (snapshot.runs == nullptr) return;
  std::map<std::string_view, const RunResult*> last, last_good;
  for (const RunResult& run : *snapshot.runs) {
    if (run.state != RunStatus::Done && run.state != RunStatus::Failed) continue;
    if (std::ranges::count(snapshot.status.retired_jobs, run.job) > 0) continue;
    // A resumed run may have ended after one with a higher number.
    const auto keep_newer = [&run](const RunResult*& kept) {
      if (kept == nullptr || kept->time <= run.time) kept = &run;
    };
    keep_newer(last[run.job]);
    if (run.judged.good) keep_newer(last_good[run.job]);
  }
  // Where a job has a history, that has the order of its runs.
  for (const JobHealth& job : snapshot.status.jobs)
    if (const auto run = std::ranges::find(*snapshot.runs, job.last_run, &RunResult::id);
        run != snapshot.runs->end())
      last[job.name] = &*run;
  out.begin("job_last_run_good", "gauge",
            "1 if the job's last run succeeded; 0 if it failed, was withheld or declined, or its "
            "model did not "
            "clearly beat the trivial answer.");
  for (const auto& [job, run] : last)
    if (run->judged.standing != Standing::NothingToLearn)
      out.value(run->judged.good ? 1.0 : 0.0, {{"training", job}});
  out.begin("job_last_good_run_timestamp_seconds", "gauge", "End of the job's last good run.");
  std::map<std::string_view, std::int64_t> times;
  for (const auto& [job, run] : last_good) times[job] = run->time;
  for (const JobHealth& job : snapshot.status.jobs)
    if (job.good_time) times[job.name] = *job.good_time;
  for (const auto& [job, time] : times) out.value(static_cast<double>(time), {{"training", job}});
  out.begin("job_healthy", "gauge",
            "0 if the job's line in signet status asks for attention, otherwise 1.");
  for (const JobHealth& job : snapshot.status.jobs)
    out.value(job.healthy ? 1.0 : 0.0, {{"training", job.name}});
  out.begin("job_problem", "gauge",
            "Number of boards that have a problem of the job's line, or 1 for a problem of the "
            "whole job.");
  for (const JobHealth& job : snapshot.status.jobs)
    for (const JobProblem& problem : job.problems)
      out.value(std::max<std::uint64_t>(1, problem.boards.size()),
                {{"training", job.name}, {"problem", to_string(problem.kind)}});
}

}  // namespace

std::string metrics_text(const PageSnapshot& snapshot) {
  MetricsWriter out;
  write_run(out, snapshot);
  write_boards(out, snapshot);
  write_fleet(out, snapshot);
  write_alarms(out, snapshot);
  write_jobs(out, snapshot);
  return out.take();
}

}  // namespace signet
