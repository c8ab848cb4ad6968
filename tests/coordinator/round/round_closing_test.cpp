#include "coordinator/round/round_closing.hpp"

#include <vector>

#include "tests/support/catch.hpp"

namespace signet::round_closing_test {

struct Row {
  const char* name = "";
  RoundFacts facts;
  Closing expected = Closing::Closes;
};

TEST_CASE("a round closes or waits for a named reason", "[coordinator][round]") {
  const std::vector<Row> rows = {
      {"all have voted", {.voted = 3, .all_have_answered = true}, Closing::Closes},
      {"a vote may still come", {.voted = 2}, Closing::WaitsForVotes},
      {"that vote is late", {.voted = 2, .deadline_has_passed = true}, Closing::Closes},
      {"the model needs that vote",
       {.voted = 2, .deadline_has_passed = true, .lacks_needed_board = true},
       Closing::WaitsForBoard},
      {"a wait for the quorum is no hold",
       {.voted = 1, .deadline_has_passed = true, .lacks_needed_board = true},
       Closing::WaitsForQuorum},
      {"after a restart",
       {.voted = 2, .all_have_answered = true, .awaits_return = true},
       Closing::WaitsForReturn},
      {"too many writes",
       {.voted = 3, .all_have_answered = true, .limits_writes = true},
       Closing::WaitsForDisk},
      {"too few can vote",
       {.voted = 1, .abstained = 2, .all_have_answered = true},
       Closing::ClosesWithoutStep},
      {"a paused board may still vote",
       {.voted = 1, .abstained = 1, .pausing = 1, .all_have_answered = true},
       Closing::WaitsForVotes},
      {"the votes have too little weight",
       {.voted = 3, .votes_can_decide = false, .all_have_answered = true},
       Closing::ClosesWithoutStep},
      {"only a broken board answers",
       {.abstained = 1, .deadline_has_passed = true},
       Closing::WaitsForQuorum},
      {"the budgets are spent",
       {.voted = 1, .abstained = 2, .without_budget = 2, .all_have_answered = true},
       Closing::BudgetIsSpent},
  };
  for (Row row : rows) {
    INFO(row.name);
    row.facts.quorum = 2;
    row.facts.fleet = 3;
    CHECK(decide_closing(row.facts) == row.expected);
  }
}

}  // namespace signet::round_closing_test
