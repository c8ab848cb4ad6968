#include "coordinator/results/round_choice.hpp"

namespace signet {
namespace {

/// To the other boards, a model that has forgotten the absent one looks good.
RoundReason choose_without_a_board(const RoundEvidence& run) {
  if (run.is_plain && !run.has_lost_a_board) return RoundReason::AllTookPart;
  const bool may_have_forgotten = !run.all_kept_voting || run.only_best_knows_a_class;
  if (run.last_is_much_better && !may_have_forgotten) return RoundReason::LastHasOutgrownBest;
  return RoundReason::LastLacksABoard;
}

RoundReason choose_by_results(const RoundEvidence& run) {
  if (run.is_untested) return RoundReason::Untested;
  // A classifier goes on learning its rare classes, which a few held-out samples do not show.
  if (run.is_plain && run.classifies)
    return run.last_does_harm ? RoundReason::LastDoesHarm : RoundReason::LastDoesNoHarm;
  if (!run.is_plain && run.lead_may_be_chance) return RoundReason::LeadMayBeChance;
  return RoundReason::BestLeads;
}

}  // namespace

RoundReason choose_round(const RoundEvidence& evidence) {
  if (evidence.needs_last) return RoundReason::JobNeedsLast;
  if (evidence.has_periods && (evidence.continues || !evidence.last_lacks_a_board))
    return RoundReason::JobHasPeriods;
  if (evidence.boards_have_changed) return RoundReason::BoardsHaveChanged;
  // That class may have no held-out rows.
  if (evidence.only_last_knows_a_class) return RoundReason::OnlyLastKnowsAClass;
  if (!evidence.last_is_useful) return RoundReason::LastIsNotUseful;
  if (!evidence.best_is_useful) return RoundReason::OnlyLastIsUseful;
  if (evidence.last_lacks_a_board) return choose_without_a_board(evidence);
  // Small losses against the starting model would add up, night after night. But the held-out
  // samples may lack what is new in the data.
  if (evidence.best_is_start)
    return evidence.has_learned ? RoundReason::LastHasLearned : RoundReason::NoGainOverStart;
  if (evidence.continues && !evidence.last_beats_start) return RoundReason::NoGainOverStart;
  return choose_by_results(evidence);
}

const char* reason_text(RoundReason reason) {
  switch (reason) {
    case RoundReason::JobNeedsLast: return "the job has local layers or no planned end";
    case RoundReason::JobHasPeriods:
      return "the best result does not show which model knows the marked periods";
    case RoundReason::BoardsHaveChanged: return "other boards have evaluated the best one";
    case RoundReason::OnlyLastKnowsAClass: return "it knows a class that the best one does not";
    case RoundReason::OnlyLastIsUseful:
      return "the best one does not clearly beat the trivial answer";
    case RoundReason::AllTookPart: return "all boards took part";
    case RoundReason::LastHasOutgrownBest:
      return "it is far better than any that all boards have evaluated";
    case RoundReason::LastHasLearned: return "the training loss has clearly fallen";
    case RoundReason::Untested: return "all held-out samples have one class";
    case RoundReason::LastDoesNoHarm:
      return "it does not make many more mistakes than the best one";
    case RoundReason::LeadMayBeChance: return "the lead of the best one may be chance";
    case RoundReason::LastIsNotUseful:
      return "the last one is not known to beat the trivial answer";
    case RoundReason::LastLacksABoard: return "a board has not evaluated the last one";
    case RoundReason::NoGainOverStart: return "the last one is no better than the starting model";
    case RoundReason::LastDoesHarm: return "the last one makes many more mistakes";
    case RoundReason::BestLeads: return "it has the best result";
  }
  return "";
}

}  // namespace signet
