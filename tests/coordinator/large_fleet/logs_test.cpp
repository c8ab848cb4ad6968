#include <algorithm>
#include <string>
#include <vector>

#include "coordinator/round/agent_notes.hpp"
#include "tests/coordinator/round/round_fixture.hpp"

namespace signet::logs_test {

using std::chrono::seconds;
using Lines = std::vector<std::string>;

constexpr std::size_t kFleet = 300;

void add_logged(const test::RoundFixture& fixture, Lines& lines) {
  for (const CoordinatorAction& action : fixture.actions)
    if (const auto* note = std::get_if<Note>(&action); note && note->level != NoteLevel::Debug)
      lines.push_back(note->text);
}

std::string name_of(std::size_t number) {
  return "b" + std::to_string(1000 + number);
}

Lines join_fleet(test::RoundFixture& fixture) {
  Lines lines;
  for (std::size_t i = 0; i < kFleet; ++i) {
    fixture.join(name_of(i));
    add_logged(fixture, lines);
  }
  return lines;
}

TEST_CASE("the log names 20 agents that join or are lost, and counts the others",
          "[coordinator][fleet]") {
  test::RoundFixture fixture(test::round_job(kFleet));
  CHECK(join_fleet(fixture).size() == 20 + 1);  // and "the run begins"
  Lines lines;
  fixture.pass(seconds(10));
  add_logged(fixture, lines);
  REQUIRE(lines.size() == 1 + 20);
  CHECK(lines.front().starts_with("280 more agents joined"));
  CHECK(lines.back().starts_with("agent b1019 is lost"));
  fixture.pass(seconds(10));
  CHECK(fixture.warned("280 more agents were lost"));
}

TEST_CASE("a run that ends logs the lines that it has only counted", "[coordinator][fleet]") {
  test::RoundFixture fixture(test::round_job(kFleet));
  join_fleet(fixture);
  fixture.step(StopRequested{});
  Lines lines;
  add_logged(fixture, lines);
  REQUIRE(lines.size() == 1);
  CHECK(lines.front().starts_with("280 more agents joined"));
}

TEST_CASE("one line has the agents that a round closes without", "[coordinator][fleet]") {
  Job job = test::round_job(kFleet);
  job.round.deadline_max = seconds(5);
  test::RoundFixture fixture(job);
  join_fleet(fixture);
  fixture.vote(name_of(1));
  fixture.pass(seconds(5));
  Lines lines;
  add_logged(fixture, lines);
  CHECK(lines ==
        Lines{"round 0 closes without b1000, b1002, b1003, b1004, b1005 and 294 more agents"});
}

TEST_CASE("AgentNotes only counts while a flood lasts, and keeps its warnings",
          "[coordinator][fleet]") {
  AgentNotes notes;
  const auto add = [&](int second, NoteLevel level, AgentTopic topic = AgentTopic::Abstained) {
    return notes.limited(Instant(seconds(second)), topic, {level, "text"}).level;
  };
  for (int i = 0; i < 20; ++i) CHECK(add(0, NoteLevel::Info) == NoteLevel::Info);
  CHECK(notes.due() == kNever);
  CHECK(add(1, NoteLevel::Warning) == NoteLevel::Debug);
  CHECK(add(1, NoteLevel::Info) == NoteLevel::Debug);
  CHECK(add(1, NoteLevel::Warning, AgentTopic::Lost) == NoteLevel::Warning);
  REQUIRE(notes.due() == Instant(seconds(10)));
  const std::vector<Note> summaries = notes.summaries(notes.due());
  REQUIRE(summaries.size() == 1);
  CHECK(summaries.front().level == NoteLevel::Warning);
  CHECK(summaries.front().text.starts_with("2 more agents abstained"));
  CHECK(add(11, NoteLevel::Info) == NoteLevel::Debug);
  CHECK(notes.summaries(Instant(seconds(20))).at(0).text == "text");
  CHECK(add(30, NoteLevel::Info) == NoteLevel::Info);
}

}  // namespace signet::logs_test
