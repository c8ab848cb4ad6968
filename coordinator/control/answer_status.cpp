#include <algorithm>
#include <cmath>
#include <map>

#include "coordinator/control/answer.hpp"
#include "coordinator/control/model_use.hpp"
#include "coordinator/control/words.hpp"
#include "core/base/digest.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

RunStatus status_of(RunPhase phase) {
  switch (phase) {
    case RunPhase::Gathering: return RunStatus::Waiting;
    case RunPhase::Voting: return RunStatus::Collecting;
    case RunPhase::Finishing: return RunStatus::Ending;
    case RunPhase::Done: return RunStatus::Ended;
  }
  return RunStatus::Unknown;
}

void list_awaited(const RoundMachine& machine, StatusAnswer& answer) {
  const auto add = [&answer](const Member& member) {
    ++answer.awaited_count;
    if (answer.awaited.size() < kAwaitedNamesMax) answer.awaited.push_back(member.name);
  };
  if (machine.hold().is_holding()) {
    for (const Member* member : machine.hold().missing()) add(*member);
    return;
  }
  for (const auto& [name, member] : machine.roster().members())
    if (member.missing()) add(member);
}

std::string waiting_for_agents(const StatusAnswer& a, std::uint64_t blocked) {
  const std::uint64_t missing = a.agents_wanted - std::min(a.agents_wanted, a.agents_ready);
  if (missing == 0) return "";
  std::string text = "waiting for " + counted(missing, "more agent");
  if (const std::uint64_t loading =
          a.agents_live - std::min(a.agents_live, a.agents_ready + blocked);
      loading > 0)
    text += " (" + std::to_string(loading) +
            (loading == 1 ? " is loading its" : " are loading their") + " data)";
  return text;
}

constexpr std::size_t kAwaitedShown = 3;

std::string waiting_for_votes(const StatusAnswer& a) {
  return (a.awaited_count == 1 ? "waiting for the vote of " : "waiting for the votes of ") +
         list_text(a.awaited, kAwaitedShown, a.awaited_count);
}

/// Such as "; paused: 2 agents (attic: too hot)".
std::string pauses_text(const Roster& roster) {
  const auto first = std::ranges::find(roster.participants(), true, &Member::paused);
  if (first == roster.participants().end()) return "";
  return "; paused: " + counted(roster.paused_count(), "agent") + " (" + (*first)->name + ": " +
         printable((*first)->statistics.last_abstention()) + ")";
}

std::string waiting_of_open_round(const StatusAnswer& a, const Roster& roster,
                                  const RoundStatus& status, Instant now) {
  if (status.expected > 0)
    return "waiting for " + counted(status.expected, "agent") + " from before the restart, for " +
           time_text(seconds(status.expected_until - now)) + " at most";
  if (status.held_until > now)
    return "waiting " + time_text(seconds(status.held_until - now)) +
           " to limit disk wear: see writes_gb_per_day";
  if (a.agents_ready == 0) return "no agent is connected: waiting for agents to come back";
  if (a.awaited_count > 0) return waiting_for_votes(a);
  if (a.votes < a.quorum)
    return "waiting for " + counted(a.quorum - a.votes, "more vote") + ": the quorum is " +
           std::to_string(a.quorum) + pauses_text(roster);
  return "";
}

std::string waiting_of(const StatusAnswer& a, const RoundMachine& machine,
                       const RoundStatus& status, Instant now) {
  if (const BoardHold& hold = machine.hold(); hold.is_holding() && !machine.finished())
    return "waiting for " + hold.missing_text() + ", for " +
           time_text(seconds(hold.until() - now)) + " at most";
  switch (status.phase) {
    case RunPhase::Gathering:
      return waiting_for_agents(a, machine.awaited_boards().blocked().size());
    case RunPhase::Voting: return waiting_of_open_round(a, machine.roster(), status, now);
    case RunPhase::Finishing:
      return "waiting for " + counted(a.agents_live, "agent") + " to confirm the final model";
    case RunPhase::Done: return "";
  }
  return "";
}

void add_open_round(const RoundMachine& machine, const RoundStatus& status, Instant now,
                    StatusAnswer& answer) {
  answer.votes = machine.roster().voted_count();
  answer.answers = machine.roster().answered_count();
  list_awaited(machine, answer);
  const Instant due =
      status.expected > 0 ? std::max(status.deadline, status.expected_until) : status.deadline;
  answer.deadline_s = std::max(0.0, seconds(due - now));
}

/// Includes messages that the transport refused, which have no reason of their own.
std::map<std::string, std::uint64_t> refused_by_reason(
    const std::map<RefusalReason, std::uint64_t>& refused, std::uint64_t unframed) {
  std::map<std::string, std::uint64_t> by_reason;
  for (const auto& [reason, count] : refused) by_reason[to_string(reason)] = count;
  if (unframed > 0) by_reason[to_string(RefusalReason::Malformed)] += unframed;
  return by_reason;
}

void add_holdout(const RoundMachine& machine, StatusAnswer& answer) {
  answer.holdout_share = machine.job().evaluate.holdout;
  const std::optional<HoldoutResult>& held_out = machine.held_out();
  if (!held_out) return;
  answer.holdout = held_out->score;
  answer.holdout_boards = held_out->boards;
  answer.holdout_worst_board = machine.worst_board().name;
  answer.holdout_worst = machine.worst_board().score;
  for (std::size_t i = 0; i < held_out->classes.size(); ++i) {
    const HoldoutResult::Class& one = held_out->classes[i];
    ClassAnswer& shown = answer.holdout_classes.emplace_back();
    // Boards bring the names of classes along.
    shown.name = printable(machine.class_name(i));
    shown.samples = static_cast<std::uint64_t>(std::llround(one.samples));
    if (one.samples > 0) shown.accuracy = one.correct / one.samples;
    if (one.taken > 0) shown.taken_for = printable(machine.class_name(one.taken_for));
  }
  for (std::size_t i = 0; i < held_out->confusion.size(); ++i) {
    if (i % held_out->classes.size() == 0) answer.confusion.emplace_back();
    answer.confusion.back().push_back(
        static_cast<std::uint64_t>(std::llround(held_out->confusion[i])));
  }
}

void add_test_classes(const RoundMachine& machine, const ClassResults& tested,
                      StatusAnswer& answer) {
  const auto& [classes, confusion] = tested;
  if (classes.empty() || classes.size() > kCountedClassesMax) return;
  answer.confusion = confusion;
  const auto name = [&](std::size_t label) { return printable(machine.class_name(label)); };
  for (std::size_t label = 0; label < classes.size(); ++label) {
    ClassAnswer& one = answer.test_classes.emplace_back();
    one.name = name(label);
    one.samples = classes[label].samples;
    if (one.samples > 0) one.accuracy = classes[label].recall();
    if (confusion.empty()) continue;
    std::vector<std::uint64_t> mistakes = confusion[label];
    mistakes[label] = 0;
    if (const auto most = std::ranges::max_element(mistakes); *most > 0)
      one.taken_for = name(static_cast<std::size_t>(most - mistakes.begin()));
  }
}

}  // namespace

void add_awaited(const AwaitedBoards& boards, Instant now, StatusAnswer& answer) {
  const auto add = [&answer](const std::string& text) {
    answer.waiting += (answer.waiting.empty() ? "" : "; ") + text;
  };
  answer.awaited_count = boards.names().size();
  for (const std::string& name : boards.names())
    if (answer.awaited.size() < kAwaitedNamesMax) answer.awaited.push_back(name);
  std::vector<std::string> absent, reading;
  std::map<std::string, std::vector<std::string>> blocked;
  for (const auto& [name, why] : boards.blocked())
    if (boards.may_blame(name)) blocked[why.text].push_back(name);
  for (const auto& [why, names] : blocked)
    add("waiting for " + list_text(names, kAwaitedShown) + ": " + why);
  const std::set<std::string> without_file = boards.without_file();
  for (const std::string& name : boards.names())
    if (!boards.blocked().contains(name) && !without_file.contains(name))
      (boards.absent().contains(name) ? absent : reading).push_back(name);
  if (!absent.empty()) add("waiting for " + list_text(absent, kAwaitedShown) + " to connect");
  if (!without_file.empty())
    add("waiting for the data file of " +
        list_text(std::vector(without_file.begin(), without_file.end()), kAwaitedShown) +
        ", whose disk may not be mounted yet");
  if (!reading.empty())
    add("waiting for the data of " + list_text(reading, kAwaitedShown) +
        (boards.until() == kNever
             ? ""
             : ", for " + time_text(seconds(boards.until() - now)) + " at most"));
  std::vector<std::string> failed;
  for (const auto& [name, why] : boards.failures())
    if (boards.may_blame(name) && !boards.has(name)) failed.push_back(name);
  if (!failed.empty())
    add(list_text(failed, kAwaitedShown) + " cannot take part: see `signet agents` or the log");
}

StatusAnswer answer_status(const RoundMachine& machine, const RunFigures& figures, Instant now) {
  const RoundStatus status = machine.status(now);
  const Roster& roster = machine.roster();
  StatusAnswer answer;
  answer.job = status.job;
  answer.run = to_hex(status.run.value);
  answer.state = status_of(status.phase);
  answer.round = status.round.value;
  answer.rounds = status.rounds;
  answer.agents_wanted = status.agents_wanted;
  answer.agents_known = roster.members().size();
  answer.agents_live = roster.live_count();
  answer.agents_ready = roster.ready_count();
  answer.quorum = status.quorum;
  answer.awaits_reconnections = status.expected > 0;
  for (const auto& [name, member] : roster.members())
    if (member.lost() && !member.peer().empty() && !machine.rounds_over())
      answer.silent_boards.push_back(name);
  if (status.phase == RunPhase::Voting) add_open_round(machine, status, now, answer);
  if (status.rate) answer.rate = double{*status.rate};
  answer.train_loss = status.train_loss;
  answer.test = figures.quality.score;
  answer.outcome = figures.outcome;
  answer.problem = figures.problem;
  answer.model = figures.model;
  answer.quality = figures.quality;
  answer.rule = status.rule;
  answer.privacy_epsilon = status.privacy_epsilon;
  answer.privacy_delta = status.privacy_delta;
  answer.privacy_spent = status.privacy_spent;
  answer.id = figures.id;
  answer.serving = figures.serving;
  answer.differences = figures.differences;
  answer.best_model = figures.best_model;
  answer.best = figures.best;
  answer.model_outcome = figures.model_outcome;
  answer.offered_model = figures.offered_model;
  answer.model_use = model_use_of(machine.job());
  add_holdout(machine, answer);
  add_test_classes(machine, figures.tested, answer);
  answer.loss_ratio = status.loss_ratio;
  answer.refused = refused_by_reason(status.refused, figures.unframed);
  answer.bytes_up = figures.bytes_up;
  answer.bytes_down = figures.bytes_down;
  answer.traffic = figures.traffic;
  answer.training_s = status.elapsed_s;
  answer.uptime_s = seconds(figures.uptime);
  answer.ended = status.why_ended;
  if (machine.rounds_over()) answer.slow_boards = slow_boards(machine, status);
  answer.waiting = waiting_of(answer, machine, status, now);
  if (status.phase == RunPhase::Gathering) add_awaited(machine.awaited_boards(), now, answer);
  return answer;
}

}  // namespace signet
