#include "coordinator/control/round_rows.hpp"

#include "coordinator/control/protocol.hpp"
#include "tests/support/catch.hpp"

namespace signet {
namespace control_round_rows_test {

RoundRow judged_row() {
  return {7, 0.0003, 0.25, {0.5, 1.5}, 4, 1, 2, 12.5};
}
RoundRow row_without_votes() {
  return {8, 0, std::nullopt, {}, 0, 4, 0, 13};
}

TEST_CASE("an answer about rounds is decoded without changes", "[coordinator][control]") {
  CHECK(rounds_question(rounds_question(42)) == 42);
  CHECK_FALSE(rounds_question(status_question()));
  CHECK_FALSE(rounds_question("no question"));
  const RoundRows rows{{judged_row(), row_without_votes()}, true};
  const auto read = read_rounds(rounds_answer(rows));
  REQUIRE(read);
  CHECK(read->rounds == rows.rounds);
  CHECK(read->more);
  CHECK(read_rounds(rounds_answer({}))->rounds.empty());
}

TEST_CASE("an answer about rounds by another program is refused", "[coordinator][control]") {
  for (const char* wrong :
       {"", "[]", R"({"version": 1, "answer": {}})",
        R"({"version": 1, "answer": {"more": true, "rounds": []}})",
        R"({"version": 1, "answer": {"more": false, "rounds": [7]}})",
        R"({"version": 1, "answer": {"more": false, "rounds": [{"round": 7}]}})"})
    CHECK(read_rounds(wrong).error().kind == ErrorKind::Malformed);
  const auto failed = read_rounds(rounds_failed({ErrorKind::Corrupt, "the file is torn"}));
  CHECK(failed.error().message == "the coordinator answers: the file is torn");
}

TEST_CASE("an answer with the links of a page is decoded without changes",
          "[coordinator][control]") {
  CHECK(is_page_question(page_question()));
  CHECK_FALSE(is_page_question(rounds_question(0)));
  const std::vector<std::string> links{"http://a:1/?key=k", "http://b:1/?key=k"};
  CHECK(*read_page(page_answer(links)) == links);
  CHECK(read_page(page_answer({}))->empty());
  CHECK_FALSE(read_page("{}"));
}

TEST_CASE("rounds are a table for spreadsheets, with nothing where a figure is not known",
          "[coordinator][control]") {
  CHECK(rounds_csv_header() ==
        "round,rate,train_loss,test_accuracy,test_loss,voters,abstained,refused,training_s\n");
  CHECK(rounds_csv({judged_row(), row_without_votes()}) ==
        "7,0.0003,0.25,0.5,1.5,4,1,2,12.5\n8,0,,,,0,4,0,13\n");
}

TEST_CASE("rounds are one JSON array, however many parts it is written in",
          "[coordinator][control]") {
  const std::string text = rounds_json({judged_row()}, true) +
                           rounds_json({row_without_votes()}, false) + rounds_json_end();
  CHECK(text ==
        "[\n"
        R"({"round":7,"rate":0.0003,"train_loss":0.25,"test_accuracy":0.5,"test_loss":1.5,)"
        R"("voters":4,"abstained":1,"refused":2,"training_s":12.5},)"
        "\n"
        R"({"round":8,"rate":0.0,"train_loss":null,"test_accuracy":null,"test_loss":null,)"
        R"("voters":0,"abstained":4,"refused":0,"training_s":13.0})"
        "\n]\n");
}

}  // namespace control_round_rows_test
}  // namespace signet
