// Which model a finished run offers if an earlier round has a better result than the last one.
// docs/rules.md gives the reasons.
#pragma once

namespace signet {

/// All that a run knows about its *last* model and its *best* one.
struct RoundEvidence {
  // The job:
  bool needs_last = false;  ///< see may_offer_earlier_model()
  bool classifies = false;
  bool continues = false;  ///< it trains the job's last good model further
  /// Its labels come from periods, and it continues or has no test data. No marked row is held out,
  /// so the best model is only the one with the fewest false alarms.
  bool has_periods = false;
  /// It trains a new built-in classifier, regression or forecast, and only held-out samples judge
  /// it. Such a classifier prefers its last model unless that does harm, and such a regression or
  /// forecast prefers its best model without any margin. Other runs prefer their best model unless
  /// its lead may be chance.
  bool is_plain = false;

  // The boards:
  bool boards_have_changed = false;  ///< one has joined or was revoked since the best model
  bool last_lacks_a_board = false;   ///< in its evaluation
  bool has_lost_a_board = false;     ///< one has voted, but taken no part
  /// Each such board has voted in more rounds since the last complete evaluation than it has missed
  /// at the end, as when boards pause in turns.
  bool all_kept_voting = false;

  // The two models:
  bool last_is_useful = true, best_is_useful = true;
  bool only_last_knows_a_class = false, only_best_knows_a_class = false;
  bool last_is_much_better = false, last_does_harm = false;
  bool lead_may_be_chance = false;  ///< that of the best model
  bool is_untested = false;         ///< all held-out samples have one class

  // Of a run that continues:
  bool best_is_start = false, last_beats_start = false;
  bool has_learned = false;  ///< see QualityWatch
};

enum class RoundReason {
  // For the last model:
  JobNeedsLast,
  JobHasPeriods,
  BoardsHaveChanged,
  OnlyLastKnowsAClass,
  OnlyLastIsUseful,
  AllTookPart,
  LastHasOutgrownBest,
  LastHasLearned,
  Untested,
  LastDoesNoHarm,
  LeadMayBeChance,
  // For the best model:
  LastIsNotUseful,
  LastLacksABoard,
  NoGainOverStart,
  LastDoesHarm,
  BestLeads,
};

RoundReason choose_round(const RoundEvidence& evidence);

inline bool is_for_last_model(RoundReason reason) {
  return reason < RoundReason::LastIsNotUseful;
}

/// A clause that follows "because".
const char* reason_text(RoundReason reason);

}  // namespace signet
