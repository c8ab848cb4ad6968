#include "coordinator/control/answer_saved.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <string>

#include "coordinator/control/migrations.hpp"
#include "coordinator/control/model_use.hpp"
#include "coordinator/control/remarks.hpp"
#include "coordinator/control/run_list.hpp"
#include "coordinator/control/saved_quality.hpp"
#include "core/base/digest.hpp"
#include "core/job/job.hpp"
#include "core/job/privacy_plan.hpp"
#include "core/model/spec.hpp"

namespace signet {

namespace {

std::optional<double> known(double value) {
  return std::isnan(value) ? std::nullopt : std::optional(value);
}

Status add_last_round(Store& store, StatusAnswer& answer) {
  const auto last = store.last_round();
  if (!last) return last.error();
  if (!*last) return {};
  answer.round = (*last)->value + 1;
  return store.figures_from(**last, [&](const StoredRound& round) {
    answer.rate = double{round.rate};
    answer.train_loss = known(round.train_loss);
    answer.training_s = round.elapsed_s;
    return Status();
  });
}

Status add_evaluation(Store& store, const Job& job, StatusAnswer& answer) {
  const auto bytes = store.blob(Blob::Quality);
  const auto saved = bytes ? unpack_quality(*bytes) : bytes.error();
  if (!saved) return saved.error();
  const auto all = store.evaluations();
  if (!all) return all.error();
  Quality& quality = answer.quality = saved->quality;
  // A coordinator that was killed may have saved only the result of its last evaluation.
  if (!all->empty() && quality.round < all->back().next_round.value) {
    const auto& [round, score] = all->back();
    quality = {};
    quality.round = round.value;
    if (has_accuracy(job.model.loss)) quality.score.accuracy = score.accuracy;
    quality.score.loss = known(score.loss.value_or(NAN));
  } else if (saved->best_quality.is_earlier) {
    quality = saved->best_quality;
  }
  quality.targets = error_units(job.model, job.data);
  quality.is_of_network = job.data.series.derive == Derive::Changes;
  quality.is_of_faults = is_of_faults(job.data);
  answer.test = quality.score;
  answer.holdout_share = job.evaluate.holdout;
  return {};
}

/// Keeps the agent's number of samples, which is 0 unless the run has accepted them.
void restore_findings(const BoardResult& board, AgentAnswer& agent) {
  BoardFindings found = board.findings;
  found.samples = agent.findings.samples;
  agent.findings = std::move(found);
  agent.remark = board.remark;
  agent.votes = board.votes.value_or(0);
  agent.abstentions = board.abstentions.value_or(0);
  agent.late = board.late.value_or(0);
  agent.mismatch = board.mismatch;
}

}  // namespace

RunStatus saved_state(StoredEnding::How how) {
  switch (how) {
    case StoredEnding::How::Open: return RunStatus::Killed;
    case StoredEnding::How::Stopped: return RunStatus::Stopped;
    case StoredEnding::How::Done: return RunStatus::Done;
    case StoredEnding::How::Failed: return RunStatus::Failed;
  }
  return RunStatus::Unknown;
}

Result<SavedResults> saved_results(Store& store) {
  const auto bytes = store.blob(Blob::Results);
  return bytes ? unpack_results(*bytes) : bytes.error();
}

Result<StatusAnswer> answer_saved_status(Store& store) {
  const auto header = store.header();
  if (!header) return header.error();
  if (!*header) return Error{ErrorKind::Missing, "this state file contains no run"};
  const auto job = parse_stored_job((*header)->job_text, "saved job");
  if (!job) return job.error();
  StatusAnswer answer;
  answer.job = job->name;
  answer.run = to_hex((*header)->run.value);
  answer.rounds = job->stop.rounds;
  answer.agents_wanted = job->round.agents;
  answer.quorum = job->round.quorum;
  answer.model_use = model_use_of(*job);
  if (auto told = add_last_round(store, answer); !told) return told.error();
  if (auto told = add_evaluation(store, *job, answer); !told) return told.error();
  if (const auto plan = privacy_plan(*job)) {
    answer.privacy_epsilon = plan->epsilon;
    answer.privacy_delta = plan->delta;
    answer.privacy_spent = plan->epsilon_after(answer.round);
  }
  const auto agents = store.agents();
  if (!agents) return agents.error();
  answer.agents_known = agents->size();
  const auto saved = store.ending();
  if (!saved) return saved.error();
  const StoredEnding ending = migrated_ending(*saved, answer);
  answer.state = saved_state(ending.how);
  answer.ended = ending.how == StoredEnding::How::Open
                     ? "the coordinator was killed, failed, or lost its power"
                     : ending.why;
  answer.model = ending.model;
  const auto results = saved_results(store);
  if (!results) return results.error();
  // A release without these results may have continued the run since.
  if (const StatusAnswer& then = results->status;
      ending.how == StoredEnding::How::Open || then.round == answer.round) {
    add_saved(*results, answer);
    answer.best_model = then.best_model;
    answer.best = then.best;
    answer.offered_model = then.offered_model;
    if (answer.state == RunStatus::Done) answer.model_outcome = then.model_outcome;
  }
  if (answer.model_outcome == ModelOutcome::None) {
    const bool offers_best = !answer.best_model.empty() && may_offer_earlier_model(*job);
    answer.offered_model = offers_best ? answer.best_model : answer.model;
  }
  migrate_outcome(answer);
  return answer;
}

Result<std::vector<AgentAnswer>> answer_saved_agents(Store& store) {
  const auto saved = store.agents();
  if (!saved) return saved.error();
  const auto results = saved_results(store);
  if (!results) return results.error();
  std::map<std::string, AgentAnswer> by_name;
  for (const StoredAgent& one : *saved) by_name[one.name].findings.samples = one.samples;
  for (const BoardResult& board : results->boards) {
    // Only the results have the boards that were refused.
    const bool has_trouble = !board.remark.empty() || board.findings.dropped_out ||
                             !board.findings.attendance.took_part();
    if (has_trouble || by_name.contains(board.name)) restore_findings(board, by_name[board.name]);
  }
  std::vector<AgentAnswer> agents;
  for (auto& [name, agent] : by_name) {
    agent.name = name;
    agent.state = AgentState::Left;
    agents.push_back(std::move(agent));
  }
  add_saved(*results, agents);
  return agents;
}

}  // namespace signet
