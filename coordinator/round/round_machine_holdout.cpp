// Evaluation of the model by boards, on the samples that they hold out.
#include <algorithm>
#include <utility>

#include "coordinator/round/round_machine.hpp"
#include "core/model/accuracy.hpp"

namespace signet {

namespace {

/// True if the sums have the right number of classes for this model. Trainers of an external model
/// do not count single classes.
bool fits_model(const HoldoutSums& sums, const ModelSpec& model) {
  HoldoutSums usual;
  if (has_accuracy(model.loss) && external_parameters(model) == 0)
    usual.count_classes(model.outputs);
  return sums.class_samples.size() == usual.class_samples.size() &&
         sums.confusion.size() == usual.confusion.size() &&
         (has_accuracy(model.loss) || sums.correct == 0);
}

}  // namespace

/// True if the boards have to evaluate the model after `done` rounds. They get no request while an
/// earlier evaluation is open.
bool RoundMachine::boards_evaluate_after(std::uint64_t done) const {
  return job_.evaluate.holdout && job_.evaluate.every > 0 && done % job_.evaluate.every == 0 &&
         done < job_.stop.rounds && !judging_;
}

/// Expects results from all agents that voted in the round before these parameters.
void RoundMachine::expect_judgements(Instant now) {
  judging_.emplace();
  judging_->round = replica_.next_round();
  judging_->digest = replica_.digest();
  judging_->opened = now;
  judging_->due = now + job_.round.deadline_max;
  for (const Member* member : roster_.participants())
    if (member->live && member->voted && member->data.held_out.value_or(0) > 0)
      judging_->missing.insert(member->name);
  judging_->expected = judging_->missing.size();
  // If this model becomes the best one, it is written to a file, which needs the parameters.
  if (boards_decide_ && phase_ == Phase::Voting) judging_->snapshot = catch_up_.freeze(replica_);
}

void RoundMachine::on_message(Instant now, const PeerId& peer, const Holdout& holdout) {
  Member* member = roster_.find(peer);
  if (member == nullptr)
    return refuse(peer, {RefusalReason::UnknownPeer, "say hello first", replica_.next_round()});
  if (!fits_model(holdout.sums, job_.model)) {
    ++member->refusals[static_cast<std::size_t>(RefusalReason::Malformed)];
    return refuse(peer, {RefusalReason::Malformed,
                         "what it says of its held-out samples is not of this job's classes",
                         replica_.next_round()});
  }
  const std::uint64_t told = member->data.held_out.value_or(0);
  const bool open = judging_ && holdout.run == run_ && holdout.round == judging_->round &&
                    holdout.digest == judging_->digest;
  if (!open || told == 0) return;  // too late
  if (!judging_->boards.try_emplace(member->name, BoardHoldout{told, holdout.sums}).second) return;
  const HoldoutSums& sums = holdout.sums;
  member->judged = Judgement{static_cast<std::size_t>(sums.samples),
                             static_cast<std::size_t>(sums.correct), sums.loss_sum};
  judging_->missing.erase(member->name);
  if (phase_ == Phase::Finishing) return;  // finish() combines the results
  if (judging_->missing.empty()) return close_judging(now);
  // As for votes, the deadline depends on the time that half of the boards needed.
  if (2 * judging_->boards.size() < judging_->expected) return;
  const Duration more = std::clamp<Duration>(2 * (now - judging_->opened), job_.round.deadline_min,
                                             job_.round.deadline_max);
  judging_->due = std::min(judging_->due, now + more);
}

void RoundMachine::close_judging(Instant now) {
  const BoardEvaluation closed = *std::exchange(judging_, std::nullopt);
  if (closed.boards.empty()) return;
  held_out_ = pool_holdouts(closed.boards);
  worst_board_ = find_worst_board(job_.model.loss, closed.boards);
  BoardsJudged judged{closed.round, closed.snapshot, held_out_->accuracy, held_out_->loss, false};
  const std::size_t usual = std::max(closed.expected, job_.round.agents);
  const bool enough =
      closed.boards.size() >= job_.round.quorum && 2 * closed.boards.size() >= usual;
  if (!enough)
    note(NoteLevel::Info, "after round " + std::to_string(closed.round.value) + " only " +
                              counted(closed.boards.size(), "board") +
                              " judged the model: no stop condition goes by that");
  // As with test data, the evaluation at the end of the run does not count, unless it was due.
  const std::uint64_t every = job_.evaluate.every;
  const bool decides = enough && boards_decide_ && every > 0 && closed.round.value % every == 0;
  if (decides) judged.best = compare_judgements(closed);
  out_->emplace_back(std::move(judged));
  if (decides) check_stop(now);
}

/// Returns true if this model is the best so far.
bool RoundMachine::compare_judgements(const BoardEvaluation& closed) {
  const auto verdict = holdout_best_.judge(job_.model.loss, closed.boards);
  if (verdict == HoldoutBest::Verdict::Anew)
    note(NoteLevel::Info,
         "after round " + std::to_string(closed.round.value) +
             " other boards judged the model than before: it is compared anew from "
             "here on");
  best_ = holdout_best_.evaluation();
  out_->emplace_back(SaveHoldout{holdout_best_.state()});
  return verdict != HoldoutBest::Verdict::NotBetter;
}

void RoundMachine::rename_in_judgements(const std::string& from, const std::string& to) {
  holdout_best_.rename(from, to);
  if (worst_board_.name == from) worst_board_.name = to;
  if (!judging_) return;
  if (judging_->missing.erase(from) > 0) judging_->missing.insert(to);
  if (auto board = judging_->boards.extract(from))
    judging_->boards.insert_or_assign(to, std::move(board.mapped()));
}

/// Logs that an agent does not support evaluate.holdout.
void RoundMachine::note_no_holdout(const Member& member) {
  if (!job_.evaluate.holdout || member.data.held_out || std::exchange(old_agent_logged_, true))
    return;
  note(NoteLevel::Info,
       "agent " + member.name +
           " trains on all of its samples, and does not judge the model: its version "
           "does not know evaluate.holdout; this is said of the first such agent only");
}

std::string RoundMachine::class_name(std::size_t label) const {
  const bool gathered = normalisation_ && !normalisation_->classes.empty();
  const auto& names = gathered ? normalisation_->classes : job_.data.class_names;
  return label < names.size() ? names[label] : std::to_string(label);
}

}  // namespace signet
