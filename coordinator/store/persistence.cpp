#include "coordinator/store/persistence.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <set>
#include <string>
#include <utility>

#include "core/base/check.hpp"
#include "core/base/digest.hpp"
#include "core/model/network.hpp"
#include "core/model/spec.hpp"
#include "core/rules/table.hpp"
#include "core/wire/tensors_codec.hpp"

namespace signet {

namespace {

Result<SharedUpdate> update_of(const StoredRound& stored, std::size_t signs_count) {
  UpdateRecord update{stored.round, stored.rate, stored.digest, stored.voters, {}, {}};
  auto signs = SignVector::from_bytes(stored.signs, signs_count);
  if (!signs)
    return Error{ErrorKind::Corrupt, "round " + std::to_string(stored.round.value) +
                                         " in the state file: " + signs.error().message};
  update.signs = std::move(*signs);
  if (!stored.ties.empty()) {
    auto ties = SignVector::from_bytes(stored.ties, signs_count);
    if (!ties)
      return Error{ErrorKind::Corrupt, "round " + std::to_string(stored.round.value) +
                                           " in the state file: " + ties.error().message};
    update.ties = std::move(*ties);
  }
  return SharedUpdate(std::make_shared<const UpdateRecord>(std::move(update)));
}

// Checks that the saved run has this job, and stores new values of keys that may change.
Status check_job(Store& store, const RunHeader& header, const Job& job, std::size_t dimension) {
  const std::string text = canonical_text(job);
  if (header.job_text != text) {
    auto saved = parse_stored_job(header.job_text, "saved job");
    if (!saved) return saved.error();
    if (auto same = check_same_job(*saved, job); !same) return same;
    // The canonical text cannot name a retired rule, and the history must keep it.
    if (!saved->has_retired_rule)
      if (auto saved_text = store.save_job(text); !saved_text) return saved_text;
  }
  if (header.dimension != dimension)
    return Error{ErrorKind::Mismatch,
                 "the saved run's model has " + std::to_string(header.dimension) +
                     " parameters, but the job's model has " + std::to_string(dimension)};
  return {};
}

/// Turns `controller` from the state before a round that was saved with its votes into that after
/// it.
Status recount(const Job& job, const StoredRound& stored, const SignVector& signs,
               const SharedTensors& tensors, Bytes& controller) {
  const auto rule = make_vote_rule(job, signs.dimension(), tensors);
  const auto restored = rule->restore(controller);
  const auto counted = restored ? rule->recount(stored.round, stored.votes) : restored.error();
  if (!counted || *counted != signs)
    return Error{ErrorKind::Corrupt,
                 "the state file is damaged: the saved votes of round " +
                     std::to_string(stored.round.value) +
                     " do not lead to its update; restore a copy or start over with --fresh"};
  const SharedBytes after = rule->state({});
  controller.assign(stored.controller.first().begin(), stored.controller.first().end());
  controller.insert(controller.end(), after.rest().begin(), after.rest().end());
  return {};
}

// Updates before the newest snapshot are only added to the log; newer ones are applied, and their
// digests checked.
Status replay(Store& store, const Job& job, RunState& state) {
  const RoundId from = state.next_round;
  const std::uint64_t back = std::min<std::uint64_t>(from.value, kLogRounds);
  Replica replica(std::move(state.parameters), from, frozen_part(job.model));
  auto replayed =
      store.rounds_from(RoundId{from.value - back}, [&](const StoredRound& stored) -> Status {
        const bool before = stored.round < from;
        if (before && stored.signs.empty()) return {};  // pruned
        auto update = update_of(stored, replica.signs_count());
        if (!update) return update.error();
        if (!before) {
          if (stored.round != replica.next_round() || stored.digest != replica.digest())
            return Error{ErrorKind::Corrupt,
                         "the state file is damaged: round " + std::to_string(stored.round.value) +
                             " does not continue from the previous round; restore a "
                             "copy or start over with --fresh"};
          replica.apply((*update)->rate, (*update)->signs, (*update)->ties);
        }
        if (job.has_retired_rule) {
          state.controller.clear();
        } else if (stored.votes.empty()) {
          state.controller = stored.controller.joined();
        } else if (auto counted =
                       recount(job, stored, (*update)->signs, state.tensors, state.controller);
                   !counted) {
          return counted;
        }
        state.recent.push_back(std::move(*update));
        if (state.recent.size() > kLogRounds) state.recent.erase(state.recent.begin());
        state.expected = stored.agents;
        state.elapsed_s = stored.elapsed_s;
        return {};
      });
  if (!replayed) return replayed;
  state.next_round = replica.next_round();
  const auto parameters = replica.parameters();
  state.parameters.assign(parameters.begin(), parameters.end());
  return {};
}

/// Saves a given x_0 before the first round, because the seed does not determine it.
Status save_given(Store& store, const RunState& state) {
  if (state.tensors)
    if (auto saved = save(store, SaveTensors{state.tensors}); !saved) return saved;
  const std::vector<float>& x = state.parameters;
  return store.save_snapshot({RoundId{0}, digest(std::span<const float>(x)), x});
}

Status take_given(const RunPlan& plan, RunState& state) {
  if (!plan.given_parameters) return {};
  auto given = plan.given_parameters();
  if (!given) return given.error();
  SIGNET_CHECK(given->size() == state.parameters.size(), "a given model has the job's dimension");
  state.parameters = std::move(*given);
  if (plan.given_tensors) state.tensors = plan.given_tensors();
  return {};
}

Status restore_tensors(Store& store, RunState& state) {
  const auto bytes = store.blob(Blob::Tensors);
  if (!bytes) return bytes.error();
  if (bytes->empty()) return {};
  auto saved = decode_tensors(*bytes);
  if (!saved || !check_tensors(saved->tensors, state.parameters.size()))
    return Error{ErrorKind::Corrupt,
                 "the model's tensors in the state file cannot be read; restore a copy or start "
                 "over with --fresh"};
  state.tensors = std::make_shared<const ExternalTensors>(std::move(saved->tensors));
  return {};
}

}  // namespace

Status check_same_job(const Job& saved, const Job& job) {
  std::string names;
  for (const auto& key : changed_keys(saved, job)) names += (names.empty() ? "" : ", ") + key;
  if (names.empty()) return {};
  return Error{ErrorKind::Mismatch,
               "the job was changed since the run was saved, in these keys: " + names +
                   "; restore their old values, choose another state file with --state, or start "
                   "over with --fresh"};
}

Result<Job> job_of_saved_run(Store& store, Job job) {
  auto header = store.header();
  if (!header) return header.error();
  if (!header->has_value()) return job;
  auto saved = parse_stored_job((*header)->job_text, "saved job");
  if (!saved) return saved.error();
  return continued(std::move(job), *saved);
}

Result<RunState> recover(Store& store, RunPlan plan) {
  auto header = store.header();
  if (!header) return header.error();
  RunState state;
  state.parameters = std::move(plan.initial_parameters);
  if (!header->has_value()) {
    if (auto taken = take_given(plan, state); !taken) return taken.error();
    state.run = plan.fresh_run;
    const RunHeader fresh{state.run, canonical_text(plan.job), state.parameters.size(), {}};
    if (auto begun = store.begin_run(fresh); !begun) return begun.error();
    if (plan.given_parameters)
      if (auto done = save_given(store, state); !done) return done.error();
    return state;
  }
  const RunHeader& saved = **header;
  if (auto same = check_job(store, saved, plan.job, state.parameters.size()); !same)
    return same.error();
  state.run = saved.run;
  if (plan.job.has_retired_rule)
    state.obstacle =
        "its voting rule was removed in version 0.12; to train its model further, begin a new run "
        "with that file as model.start (docs/upgrading.md)";
  if (!saved.normalisation.empty()) {
    auto normalisation = unpack_normalisation(saved.normalisation);
    if (!normalisation) return normalisation.error();
    state.normalisation = std::move(*normalisation);
  }
  auto snapshot = store.latest_snapshot();
  if (!snapshot) return snapshot.error();
  if (snapshot->has_value()) {
    if ((*snapshot)->parameters.size() != state.parameters.size())
      return Error{ErrorKind::Corrupt,
                   "the model in the state file has the wrong number of parameters; restore a copy "
                   "or start over with --fresh"};
    state.next_round = (*snapshot)->next_round;
    state.parameters = std::move((*snapshot)->parameters);
  } else if (plan.given_parameters) {  // ended between its first two steps
    if (auto taken = take_given(plan, state); !taken) return taken.error();
    if (auto done = save_given(store, state); !done) return done.error();
  }
  if (auto restored = restore_tensors(store, state); !restored) return restored.error();
  if (auto replayed = replay(store, plan.job, state); !replayed) return replayed.error();

  auto agents = store.agents();
  if (!agents) return agents.error();
  std::set<std::string, std::less<>> names;
  for (const auto& agent : *agents) {
    state.agents.push_back({agent.name, agent.id, agent.samples});
    names.insert(agent.name);
  }
  // Names that an operator has changed since are not expected again.
  std::erase_if(state.expected, [&](const std::string& name) { return !names.contains(name); });
  // The coordinator ended between the beginning of the run and its first round, in which all joined
  // agents took part.
  if (state.normalisation && state.next_round == RoundId{0})
    for (const auto& agent : state.agents) state.expected.push_back(agent.name);
  auto evaluations = store.evaluations();
  if (!evaluations) return evaluations.error();
  // Without evaluations that were only made because the coordinator ended.
  const std::uint64_t every = plan.job.evaluate.every;
  for (const auto& [next_round, score] : *evaluations)
    if (every > 0 && next_round.value % every == 0)
      state.best.add(evaluation_score(
          has_accuracy(plan.job.model.loss) ? score : ModelScore{.loss = score.loss}));
  auto holdout = store.blob(Blob::Holdout);
  if (!holdout) return holdout.error();
  state.holdout = *std::move(holdout);
  auto vote_counts = store.blob(Blob::VoteCounts);
  if (!vote_counts) return vote_counts.error();
  state.vote_counts = *std::move(vote_counts);
  auto marks = store.blob(Blob::Marks);
  if (!marks) return marks.error();
  state.marks = *std::move(marks);
  auto early_end = plan.job.stop.early ? store.blob(Blob::EarlyEnd) : Result(Bytes());
  if (!early_end) return early_end.error();
  state.early_end = *std::move(early_end);
  return state;
}

Status save(Store& store, const SaveAgent& action) {
  return store.save_agent({action.name, action.id, action.samples});
}

Status save(Store& store, const RenameSavedAgent& action) {
  return store.rename_agent(action.from, action.to);
}

Status save(Store& store, const SaveNormalisation& action) {
  return store.save_normalisation(pack_normalisation(action.normalisation));
}

Status save(Store& store, const SaveRound& action) {
  const UpdateRecord& update = *action.update;
  StoredRound stored;
  stored.round = update.round;
  stored.rate = update.rate;
  stored.digest = update.digest;
  stored.signs = to_bytes(update.signs.bytes());
  if (!update.ties.empty()) stored.ties = to_bytes(update.ties.bytes());
  stored.votes = action.votes;
  stored.controller =
      action.votes.empty() ? action.controller : SharedBytes(to_bytes(action.controller.first()));
  stored.train_loss = action.report.train_loss;
  stored.elapsed_s = action.report.elapsed_s;
  stored.voters = update.voters;
  stored.abstained = action.report.abstained;
  stored.refused = action.report.refused;
  stored.agents = action.agents;
  return store.save_round(stored);
}

Status save(Store& store, const SaveSnapshot& action) {
  const SnapshotView snapshot{action.next_round, action.digest, action.parameters};
  return action.last_controller ? store.save_last_snapshot(snapshot, *action.last_controller)
                                : store.save_snapshot(snapshot);
}

Status save(Store& store, const SaveHoldout& action) {
  return store.save_blob(action.of_early_end ? Blob::EarlyEnd : Blob::Holdout, action.state);
}

Status save(Store& store, const SaveMarks& action) {
  return store.save_blob(Blob::Marks, action.state);
}

Status save(Store& store, const SaveVoteCounts& action) {
  return store.save_blob(Blob::VoteCounts, action.state);
}

Status save(Store& store, const SaveTensors& action) {
  return store.save_blob(Blob::Tensors, encode_tensors({{}, {}, 0, *action.tensors}));
}

}  // namespace signet
