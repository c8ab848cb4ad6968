#include "agent/session/disclosure.hpp"

#include <cmath>

#include "core/base/error.hpp"
#include "tests/agent/session/session_fixture.hpp"

namespace signet {
namespace session_disclosure_test {

using test::SessionFixture;

/// The first rows of an endless table with a pressure of 1000 +- 5, and one of three labels.
Dataset table(std::size_t rows, std::uint64_t seed = 1) {
  Rng rng(seed);
  std::vector<float> values;
  std::vector<std::int32_t> labels;
  for (std::size_t i = 0; i < rows; ++i) {
    values.push_back(static_cast<float>(1000 + 5 * rng.normal()));
    labels.push_back(static_cast<std::int32_t>(rng.below(3)));
  }
  return {{1}, std::move(values), std::move(labels), {}};
}

DataSummary sent_of(const DataSummary& exact, const Welcome& welcome = {}) {
  Hello hello;
  REQUIRE(Disclosure(welcome).fill(test::small_job(), exact, hello));
  const Bytes frame = encode(hello).front();
  const ByteView view(frame);
  return std::get<Hello>(*decode({&view, 1})).data;
}

bool withheld(const std::vector<double>& moments) {
  return !moments.empty() && std::ranges::all_of(moments, [](double m) { return std::isnan(m); });
}

void load(SessionFixture& fixture, const DataSummary& summary, bool begun) {
  fixture.step(TimePassed{});
  fixture.welcome(0, begun);
  fixture.step(DataLoaded{summary, fixture.other.initial()});
}

DataSummary with_classes(std::vector<std::string> names) {
  DataSummary summary = table(30).summarise(1);
  summary.classes = std::move(names);
  return summary;
}

TEST_CASE("the summaries of two runs do not give the row that came between them",
          "[agent][session]") {
  for (const std::size_t rows : {10U, 37U, 500U}) {
    double by_difference = 0, by_guessing = 0;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
      const Dataset grown = table(rows + 1, seed);
      const DataSummary exact = table(rows, seed).summarise(1);
      DataSummary a = sent_of(exact), b = sent_of(grown.summarise(1));
      const auto n = static_cast<double>(rows);
      const double row{std::get<std::vector<float>>(grown.features()).back()};
      by_difference += std::abs((n + 1) * b.mean[0] - n * a.mean[0] - row);
      by_guessing += std::abs(exact.mean[0] - row);
      // The summary is still good for a normalisation.
      CHECK(std::abs(a.mean[0] - exact.mean[0]) < 3.5 * std::sqrt(exact.variance[0] / n));
      CHECK(std::abs(a.variance[0] / exact.variance[0] - 1) < 2.6 / std::sqrt(n));
    }
    CHECK(by_difference > 0.95 * by_guessing);
  }
}

TEST_CASE("a board sends no moments, class names or counts to a run that has begun",
          "[agent][session]") {
  SessionFixture fixture;
  DataSummary summary = with_classes({"a", "b", "c"});
  summary.target_mean = summary.target_variance = {3};
  SECTION("when its data grow") {
    fixture.join_and_vote();
    fixture.step(DataChanged{summary});
  }
  SECTION("when it reconnects") {
    fixture.join_and_vote();
    fixture.step(DataChanged{summary});
    fixture.step(Connected{});
    fixture.welcome(0);
  }
  SECTION("when it restarts") {
    load(fixture, summary, true);
  }
  const auto* hello = fixture.last_sent<Hello>();
  REQUIRE(hello != nullptr);
  CHECK(hello->late);
  const DataSummary& sent = hello->data;
  CHECK(sent.samples == 30);
  for (const auto& moments : {sent.mean, sent.variance, sent.target_mean, sent.target_variance})
    CHECK(withheld(moments));
  CHECK(sent.classes.empty());
  CHECK(sent.class_samples.empty());
}

TEST_CASE("a handful of rows gives a magnitude, which counts only without larger boards",
          "[agent][session]") {
  const DataSummary few = sent_of(table(9).summarise(1)), many = sent_of(table(99).summarise(1));
  CHECK(withheld(few.mean));
  CHECK(withheld(few.variance));
  CHECK(many.class_samples.empty());
  CHECK(normalisation_from(*pool(std::vector{few, few})) == Normalisation{{0}, {256}});
  CHECK(normalisation_from(*pool(std::vector{few, many})) == normalisation_from(many));
}

TEST_CASE("a column with a handful of values is not summarised", "[agent][session]") {
  std::vector<float> values;
  for (int i = 0; i < 50; ++i)
    values.insert(values.end(), {static_cast<float>(i), i == 7 ? 36.6F : std::nanf("")});
  const DataSummary sent = sent_of(Dataset({2}, values, {}, {}).summarise(2));
  CHECK(sent.mean[0] == 24);
  CHECK(std::isnan(sent.mean[1]));
  CHECK(sent.magnitude == std::vector<std::uint8_t>{0, 129});
}

TEST_CASE("a board sends no figure that the job does not use", "[agent][session]") {
  DataSummary exact = table(100).summarise(0);
  exact.target_mean = exact.target_variance = {3};
  exact.held_out = 20;
  Welcome welcome;
  CHECK(sent_of(exact, welcome) == DataSummary{100, {}, {}});
  welcome.omit_moments = true;
  CHECK(withheld(sent_of(table(100).summarise(1), welcome).mean));

  SessionFixture fixture;
  fixture.job.rate.controller = ControllerKind::Fixed;
  fixture.job.rate.value = 0.1;
  fixture.job_text = canonical_text(fixture.job);
  fixture.join_and_vote();
  CHECK(fixture.votes[0].local == 0);
  CHECK(fixture.votes[0].cross == 0);
}

TEST_CASE("a board sends no result on a handful of held-out samples", "[agent][session]") {
  SessionFixture fixture;
  fixture.holdout = 0.1;
  fixture.held_out = 9;
  fixture.join_and_vote();
  fixture.goodbye(GoodbyeReason::Finished, 0);
  CHECK_FALSE(fixture.portion);
  CHECK(fixture.exit);
}

TEST_CASE("a column of free text is not gathered as classes", "[agent][session]") {
  std::vector<std::string> notes(25, "note ");
  for (std::size_t i = 0; i < notes.size(); ++i) notes[i] += std::to_string(i);
  SessionFixture fixture;
  load(fixture, with_classes(notes), false);
  REQUIRE(fixture.sent.size() == 1);
  CHECK(std::get<Goodbye>(fixture.sent[0]).text ==
        "nearly every sample has a different label; see the board's log");
}

TEST_CASE("a board with a new class joins if it also has a class of the run", "[agent][session]") {
  SessionFixture fixture;
  fixture.normalisation.classes = {"off", "on"};
  SECTION("it has one") {
    load(fixture, with_classes({"fire", "flood", "on"}), true);
    fixture.welcome(0);
    CHECK(fixture.training);
    CHECK(fixture.warned("do not include 'fire', 'flood'"));
  }
  SECTION("it has none") {
    load(fixture, with_classes({"fire", "flood", "storm"}), true);
    fixture.welcome(0);
    CHECK(fixture.exit.value_or(Exit{}).ending == Ending::Refused);
    CHECK(std::get<Goodbye>(fixture.sent.at(0)).text ==
          "no sample has a class of the run; see the board's log");
  }
}

TEST_CASE("a board reads its classes again before it reports them to a new run",
          "[agent][session]") {
  SessionFixture fixture;
  fixture.job.data.gathers_classes = true;
  fixture.job_text = canonical_text(fixture.job);
  fixture.join_and_vote();
  fixture.run = RunId{77};
  fixture.step(Connected{});
  fixture.welcome(0, false);
  CHECK(fixture.sent.empty());
  fixture.load();
  fixture.welcome(0);
  CHECK(fixture.loads == 2);
  CHECK(fixture.training);
}

TEST_CASE("the text of a data error has its place and kind only", "[agent][session]") {
  const auto sent = [](const FilePlace& place, const char* problem, Cause cause) {
    return public_data_error(error_in(place, ErrorKind::Malformed, problem, "", cause)).text;
  };
  CHECK(sent({"/d/10:30:00.csv", 17, 3}, "'Ann:4: column 9' is damaged", Cause::NotANumber) ==
        "line 17, column 3: a value is not a number; see the board's log");
  CHECK(sent({"a.csv", 2}, "Ann, 4711", Cause::None) ==
        "line 2: a data file is malformed; see the board's log");
  CHECK(sent({"a.csv"}, "pin:4711: column 9 is not a number", Cause::None) ==
        "a data file is malformed; see the board's log");
}

TEST_CASE("the words of a trainer stay on the board", "[agent][session]") {
  const std::vector<std::pair<TrainerProblem, std::string>> problems{
      {{Cause::NoGradient, "the trainer has no gradient: KeyError: Ann"},
       "the trainer has no gradient"},
      {{Cause::TrainerExited, "the trainer ended with exit code 1: 4711", {1}},
       "the trainer ended with exit code 1"},
      {{Cause::None, "the trainer ended with exit code 4711"}, "the trainer failed"}};
  for (const auto& [problem, kind] : problems) {
    const std::string sent = kind + "; see the board's log";
    SessionFixture fixture;
    fixture.join();
    Contribution none;
    none.finite = false;
    none.reason = problem.text;
    none.cause = Cause::NoGradient;
    fixture.training.reset();
    fixture.step(Trained{&none});
    CHECK(fixture.warned(problem.text));
    fixture.step(AllowanceChanged{{Pace::Paused, problem.text}, problem});
    fixture.update(0);
    REQUIRE(fixture.votes.size() == 2);
    CHECK(fixture.votes[0].reason == "the trainer has no gradient; see the board's log");
    CHECK(fixture.votes[1].reason == sent);
    for (const Vote& vote : fixture.votes) CHECK(vote.hindrance == Hindrance::Trainer);
    fixture.step(TrainerFailed{problem});
    CHECK(std::get<Goodbye>(fixture.sent.at(0)).text == sent);
    CHECK(std::get<Goodbye>(fixture.sent.at(0)).hindrance == Hindrance::Trainer);
  }
}

}  // namespace session_disclosure_test
}  // namespace signet
