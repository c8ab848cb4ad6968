#include <algorithm>
#include <iterator>

#include "coordinator/control/answer.hpp"
#include "coordinator/control/next_names.hpp"
#include "coordinator/control/remarks.hpp"
#include "coordinator/lifecycle/connections.hpp"
#include "core/base/text.hpp"

namespace signet {

namespace {

AgentState state_of(const Member& m, const RoundStatus& status, Instant now) {
  if (!m.live() && m.declined && now - m.last_heard() < Connection::kSilence)
    return AgentState::Declined;
  if (!m.live()) return m.lost() || m.peer().empty() ? AgentState::Lost : AgentState::Left;
  if (m.disconnected()) return AgentState::Lost;
  if (!m.ready()) return AgentState::Loading;
  if (status.phase != RunPhase::Voting) return AgentState::Ready;
  if (m.statistics.is_abstaining()) return AgentState::Abstaining;
  if (m.awaited() || m.answered()) return AgentState::Voting;
  const bool new_here =
      m.statistics.votes() + m.statistics.abstentions() + m.statistics.late() == 0;
  return new_here ? AgentState::Ready : AgentState::Late;
}

std::map<std::string, std::uint64_t> refused_by_reason(const Member& m) {
  std::map<std::string, std::uint64_t> by_reason;
  const MemberStatistics::Refusals& refusals = m.statistics.refusals();
  for (std::size_t i = 0; i < refusals.size(); ++i)
    if (refusals[i] > 0) by_reason[to_string(static_cast<RefusalReason>(i))] = refusals[i];
  return by_reason;
}

/// Limits and cleans a text that comes from an agent.
std::string cleaned(const std::string& text) {
  return printable(text);
}

/// With a scale for each board, the size of a board's values does no harm.
bool is_far(const Member& m, const RoundMachine& machine) {
  return machine.job().normalise != Normalise::Board && machine.held_out() &&
         std::ranges::count(machine.held_out()->far_boards, m.name) > 0;
}

Conduct conduct_of(const Member& m, const RoundMachine& machine, const RoundStatus& status,
                   const AgentAnswer& answer, Instant now) {
  Conduct conduct;
  conduct.state = state_of(m, status, now);
  if (const auto& blocked = machine.awaited_boards().blocked();
      conduct.state == AgentState::Loading && blocked.contains(m.name) &&
      blocked.at(m.name).hindrance == Hindrance::Trainer)
    conduct.state = AgentState::NoTrainer;
  conduct.declined = m.declined;
  conduct.heard_s = answer.heard_s;
  conduct.heartbeat_s = seconds(status.heartbeat);
  if (m.statistics.votes() + m.statistics.abstentions() > 0)
    conduct.answered_s = seconds(now - m.statistics.last_answer());
  conduct.deadline_s = seconds(status.deadline_length);
  conduct.lateness = m.statistics.lateness();
  conduct.opinion = machine.first_votes().of(m.name);
  conduct.repeats = m.statistics.repeats();
  conduct.dimension = machine.replica().signs_count();
  conduct.dissent = m.statistics.dissent();
  conduct.verdicts = m.verdicts;
  conduct.resyncs = m.statistics.resyncs();
  conduct.wrong_digests = m.statistics.refused(RefusalReason::WrongDigest);
  conduct.malformed = m.statistics.refused(RefusalReason::Malformed);
  conduct.misfit = m.misfit;  // our own text, whose names are quoted and limited
  if (m.statistics.is_abstaining()) conduct.abstention = answer.last_abstention;
  conduct.failure = cleaned(m.last_failure.text);
  conduct.outlying = m.marks.outlying;
  conduct.is_far = is_far(m, machine);
  conduct.shares_key = m.returns.is_shared(now);
  conduct.shares_name = Admission::shares_name(m, now);
  if (m.live()) conduct.fetched = m.statistics.fetched();
  return conduct;
}

AgentAnswer answer_of(const Member& m, const RoundMachine& machine, const RoundStatus& status,
                      Instant now, bool for_saving) {
  AgentAnswer answer;
  answer.name = m.name;
  if (!m.peer().empty()) answer.heard_s = seconds(now - m.last_heard());
  answer.findings.samples = m.data.samples;
  answer.findings.slow_rows = m.data.slow_rows;
  answer.findings.has_unreadable_times = m.data.has_unreadable_times;
  answer.findings.train_loss = m.statistics.loss();
  answer.votes = m.statistics.votes();
  answer.abstentions = m.statistics.abstentions();
  answer.last_abstention = cleaned(m.statistics.last_abstention());
  answer.paused =
      m.live() && m.statistics.is_abstaining() && m.vote.abstention == Abstention::Paused;
  answer.failed = (!m.last_failure.text.empty() || !m.misfit.empty()) &&
                  (!m.declined || machine.awaited_boards().may_blame(m.name));
  if (m.vote.epsilon) answer.epsilon_spent = double{*m.vote.epsilon};
  answer.late = m.statistics.late();
  answer.refused = refused_by_reason(m);
  answer.resyncs = m.statistics.resyncs();
  if (m.statistics.response_s() > 0) answer.response_s = m.statistics.response_s();
  if (m.statistics.votes() > 0) answer.mismatch = m.statistics.mismatch();
  answer.weight = m.weight;
  // The result of an earlier model would be taken for one of the model that the others evaluated.
  if (m.judged && m.judged->round >= machine.held_out_round()) {
    answer.holdout = m.judged->score;
    answer.adapted = m.judged->adapted;
    answer.findings.loses_to_trivial = m.judged->loses_to_trivial;
    answer.holdout_samples = m.judged->samples;
  }
  if (m.board.heat_c) answer.heat_c = *m.board.heat_c;
  if (m.board.load) answer.load = *m.board.load;
  Conduct conduct = conduct_of(m, machine, status, answer, now);
  if (for_saving) conduct.quiet_from = m.statistics.quiet_from().value;
  if (conduct.opinion.known) answer.wrong_signs = conduct.opinion.wrong_share;
  answer.state = conduct.state;
  answer.findings.odd = !m.marks.outlying.empty() || conduct.is_far;
  answer.findings.outvoted = m.marks.outvoted;
  if (machine.rounds_over()) answer.findings.attendance = attendance_of(machine, m.name);
  answer.findings.dropped_out = m.known() && !answer.findings.attendance.took_part();
  if (m.statistics.votes() == 0 && machine.awaited_boards().is_foreign(m.name) &&
      (m.declined || m.data.samples == 0)) {
    answer.failed = false;
    answer.remark = for_saving ? "" : kOfAnotherJob;
    answer.findings.attendance = {};
    answer.findings.dropped_out = false;
    return answer;
  }
  answer.remark = remark_on(conduct);
  if (answer.remark.empty() && !m.statistics.last_rest().empty())
    answer.remark = "was " + m.statistics.last_rest();
  if (const std::uint64_t lines = m.data.lines_left_out; lines > 0)
    answer.remark += (answer.remark.empty() ? "" : "; ") + counted(lines, "line") +
                     " of its data cannot be used: see its log";
  return answer;
}

AgentAnswer absent_agent(const RoundMachine& machine, const std::string& name) {
  AgentAnswer answer;
  answer.name = name;
  answer.state = AgentState::Absent;
  if (machine.rounds_over() && machine.awaited_boards().own().contains(name))
    answer.findings.attendance = attendance_of(machine, name);
  return answer;
}

}  // namespace

AgentsAnswer answer_agents(const RoundMachine& machine, const Enrolment* fleet,
                           std::string_view after, Instant now, bool for_saving) {
  const RoundStatus status = machine.status(now);
  const auto& members = machine.roster().members();
  NextNames next(after);
  // With keys, a member that the fleet does not know was renamed.
  fleet == nullptr ? next.add(members) : next.add(*fleet);
  AgentsAnswer answer;
  for (const std::string& name : next.names()) {
    answer.more = answer.agents.size() == kAgentsPerAnswer;
    if (answer.more) break;
    const auto member = members.find(name);
    answer.agents.push_back(member == members.end()
                                ? absent_agent(machine, name)
                                : answer_of(member->second, machine, status, now, for_saving));
    if (fleet != nullptr)
      answer.agents.back().key =
          fleet->names().contains(name) ? KeyState::Enrolled : KeyState::Revoked;
  }
  return answer;
}

std::vector<AgentAnswer> all_agents(const AgentPages& pages) {
  std::vector<AgentAnswer> all;
  for (bool more = true; more;) {
    AgentsAnswer part = pages(all.empty() ? std::string_view() : all.back().name);
    more = part.more;
    std::move(part.agents.begin(), part.agents.end(), std::back_inserter(all));
  }
  return all;
}

}  // namespace signet
