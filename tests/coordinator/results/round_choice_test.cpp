#include "coordinator/results/round_choice.hpp"

#include <set>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"

namespace signet::round_choice_test {

TEST_CASE("each choice of a round has its reason", "[coordinator][results]") {
  using enum RoundReason;
  struct Row {
    RoundReason reason;
    bool offers_last;
    RoundEvidence evidence;
  };
  const std::vector<Row> rows{
      {JobNeedsLast, true, {.needs_last = true, .last_is_useful = false}},
      {JobHasPeriods, true, {.classifies = true, .has_periods = true, .last_does_harm = true}},
      {JobHasPeriods, true, {.continues = true, .has_periods = true, .best_is_start = true}},
      {JobHasPeriods, true, {.continues = true, .has_periods = true, .last_lacks_a_board = true}},
      {LastLacksABoard, false, {.has_periods = true, .last_lacks_a_board = true}},
      {BoardsHaveChanged, true, {.boards_have_changed = true, .last_is_useful = false}},
      {OnlyLastKnowsAClass, true, {.last_is_useful = false, .only_last_knows_a_class = true}},
      {LastIsNotUseful, false, {.last_is_useful = false, .best_is_useful = false}},
      {OnlyLastIsUseful, true, {.last_lacks_a_board = true, .best_is_useful = false}},
      {AllTookPart, true, {.is_plain = true, .last_lacks_a_board = true}},
      {LastLacksABoard,
       false,
       {.is_plain = true, .last_lacks_a_board = true, .has_lost_a_board = true}},
      {LastLacksABoard, false, {.last_lacks_a_board = true, .all_kept_voting = true}},
      {LastLacksABoard, false, {.last_lacks_a_board = true, .last_is_much_better = true}},
      {LastHasOutgrownBest,
       true,
       {.last_lacks_a_board = true, .all_kept_voting = true, .last_is_much_better = true}},
      {LastLacksABoard,
       false,
       {.last_lacks_a_board = true,
        .all_kept_voting = true,
        .only_best_knows_a_class = true,
        .last_is_much_better = true}},
      {LastHasLearned, true, {.continues = true, .best_is_start = true, .has_learned = true}},
      {NoGainOverStart, false, {.continues = true, .is_untested = true, .best_is_start = true}},
      {NoGainOverStart, false, {.continues = true, .lead_may_be_chance = true}},
      {Untested, true, {.last_does_harm = true, .is_untested = true}},
      {LastDoesNoHarm, true, {.classifies = true, .is_plain = true}},
      {LastDoesHarm, false, {.classifies = true, .is_plain = true, .last_does_harm = true}},
      {LeadMayBeChance,
       true,
       {.continues = true, .lead_may_be_chance = true, .last_beats_start = true}},
      {BestLeads, false, {.is_plain = true, .lead_may_be_chance = true}},
      {BestLeads, false, {.classifies = true}}};
  std::set<std::string> texts;
  for (const Row& row : rows) {
    CAPTURE(&row - rows.data());
    CHECK(choose_round(row.evidence) == row.reason);
    CHECK(is_for_last_model(row.reason) == row.offers_last);
    texts.insert(reason_text(row.reason));
  }
  CHECK(texts.size() == static_cast<std::size_t>(BestLeads) + 1);
}

}  // namespace signet::round_choice_test
