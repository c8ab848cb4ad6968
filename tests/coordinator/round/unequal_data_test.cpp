#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "tests/coordinator/round/round_fixture.hpp"
#include "tests/support/small_fleet.hpp"

namespace signet {

namespace {

using test::kRoundDimension;
using test::random_signs;
using test::RoundFixture;

/// Notes of two hundred rounds in which agent j's losses lie around 0.5 + j * `apart`.
std::vector<std::string> notes_of(const Job& job, double apart) {
  RoundFixture fixture(job);
  const std::vector<std::string> names{"ada", "bob", "cid"};
  fixture.join_all(names);
  Rng rng(5);
  std::vector<std::string> notes;
  for (int round = 0; round < 200; ++round) {
    const SignVector signs = random_signs(kRoundDimension, fixture.open().value);
    for (std::size_t j = 0; j < names.size(); ++j) {
      Vote vote = fixture.vote_of(signs);
      vote.loss = static_cast<float>(0.5 + static_cast<double>(j) * apart + 0.05 * rng.normal());
      fixture.tell(RoundFixture::peer_of(names[j]), vote);
      for (const auto& action : fixture.actions)
        if (const auto* note = std::get_if<Note>(&action))
          if (note->text.find("data") != std::string::npos) notes.push_back(note->text);
    }
  }
  return notes;
}

/// A job with "auto" that has begun with three agents, which have these samples of each class.
RoundFixture begun_with(const std::vector<std::vector<std::uint32_t>>& class_samples,
                        const std::vector<std::vector<std::string>>& classes = {{}, {}, {}}) {
  Job job = test::round_job(3);
  job.distribution = Distribution::Auto;
  job.data.classes = 2;
  job.data.gathers_classes = true;
  job.rate = {};
  job.training.error_feedback = 0;
  RunState state = test::round_state();
  state.unequal_job_text = "job for unequal data";
  RoundFixture fixture(job, std::move(state));
  const std::vector<std::string> names{"ada", "bob", "cid"};
  for (std::size_t j = 0; j < names.size(); ++j) {
    Hello hello = RoundFixture::hello_of(names[j], true);
    hello.data.class_samples = class_samples[j];
    hello.data.classes = classes[j];
    fixture.tell(RoundFixture::peer_of(names[j]), hello);
  }
  return fixture;
}

struct Found {
  std::string job_text;  // of the last welcome
  std::optional<Distribution> saved;
  std::string note;
};

Found found_by(const RoundFixture& fixture) {
  Found found;
  for (const auto& sent : fixture.sent)
    if (const auto* welcome = std::get_if<Welcome>(&sent.message)) found.job_text = welcome->job;
  for (const auto& action : fixture.actions) {
    if (const auto* save = std::get_if<SaveDistribution>(&action)) found.saved = save->distribution;
    if (const auto* note = std::get_if<Note>(&action))
      if (note->text.find("auto") != std::string::npos) found.note = note->text;
  }
  return found;
}

}  // namespace

TEST_CASE("with \"auto\", the run chooses its rule by the votes", "[coordinator][round]") {
  Job job = test::round_job(2);
  job.distribution = Distribution::Auto;
  job.distribution_follows = true;
  RoundFixture fixture(job);
  fixture.join("ada");
  CHECK(fixture.last_to<Welcome>("ada")->omit_class_samples);
  fixture.join("bob");
  CHECK(fixture.last_to<Welcome>("ada")->terms.compare);
  CHECK_FALSE(found_by(fixture).saved);
}

TEST_CASE("with \"auto\", agents with different classes get the job for unequal data",
          "[coordinator][round]") {
  const Found found = found_by(begun_with({{100, 10}, {10, 100}, {50, 50}}));
  CHECK(found.job_text == "job for unequal data");
  CHECK(found.saved == Distribution::Unequal);
  CHECK(found.note.find("different classes") != std::string::npos);
}

TEST_CASE("with \"auto\", a separation of 0.03 is unequal and one of 0.01 is not",
          "[coordinator][round]") {
  CHECK(found_by(begun_with({{5900, 4100}, {4100, 5900}, {5000, 5000}})).saved ==
        Distribution::Unequal);
  CHECK(found_by(begun_with({{5500, 4500}, {4500, 5500}, {5000, 5000}})).saved ==
        Distribution::Equal);
}

TEST_CASE("with \"auto\", few samples must differ by more than chance", "[coordinator][round]") {
  CHECK(found_by(begun_with({{14, 6}, {6, 14}, {10, 10}})).saved == Distribution::Equal);
  CHECK(found_by(begun_with({{140, 60}, {60, 140}, {100, 100}})).saved == Distribution::Unequal);
  CHECK(found_by(begun_with({{5, 0}, {0, 5}, {5, 0}})).saved == Distribution::Unequal);
}

TEST_CASE("with \"auto\", agents with similar or without classes keep their job",
          "[coordinator][round]") {
  for (const auto& samples : {std::vector<std::vector<std::uint32_t>>{{50, 50}, {60, 45}, {12, 9}},
                              std::vector<std::vector<std::uint32_t>>{{100, 0}, {}, {0, 100}}}) {
    const Found found = found_by(begun_with(samples));
    CHECK(found.job_text == "job text");
    CHECK(found.saved == Distribution::Equal);
  }
}

TEST_CASE("classes are compared by their names, whatever order each agent has them in",
          "[coordinator][round]") {
  const std::vector<std::string> here{"cat", "dog"}, there{"dog", "cat"};
  const std::vector<std::vector<std::uint32_t>> samples{{90, 10}, {10, 90}, {9, 1}};
  CHECK(found_by(begun_with(samples, {here, there, here})).saved == Distribution::Equal);
  CHECK(found_by(begun_with(samples, {here, here, here})).saved == Distribution::Unequal);
}

TEST_CASE("agents with different losses are logged once, with the recommended setting",
          "[coordinator][round]") {
  const auto notes = notes_of(test::round_job(3), 0.2);
  REQUIRE(notes.size() == 1);
  CHECK(notes.front().ends_with("set data.distribution = \"auto\""));
}

TEST_CASE("agents with equal mean losses are not logged", "[coordinator][round]") {
  CHECK(notes_of(test::round_job(3), 0).empty());
}

TEST_CASE("a job for unequal data needs no advice", "[coordinator][round]") {
  Job job = test::round_job(3);
  job.distribution = Distribution::Unequal;
  CHECK(notes_of(job, 0.2).empty());
}

}  // namespace signet
