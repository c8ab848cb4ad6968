#include <string>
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

}  // namespace

TEST_CASE("with \"auto\", the run chooses its rule by the votes", "[coordinator][round]") {
  Job job = test::round_job(2);
  job.distribution = Distribution::Auto;
  RoundFixture fixture(job);
  fixture.join("ada");
  fixture.join("bob");
  CHECK(fixture.last_to<Welcome>("ada")->terms.compare);
}

TEST_CASE("agents with different losses are logged once, with the recommended setting",
          "[coordinator][round]") {
  const auto notes = notes_of(test::round_job(3), 0.2);
  REQUIRE(notes.size() == 1);
  CHECK(notes.front().ends_with("use the default voting rule (docs/voting.md)"));
}

TEST_CASE("agents with equal mean losses are not logged", "[coordinator][round]") {
  CHECK(notes_of(test::round_job(3), 0).empty());
}

TEST_CASE("a job with the default rule needs no advice", "[coordinator][round]") {
  Job job = test::round_job(3);
  job.distribution = Distribution::Auto;
  CHECK(notes_of(job, 0.2).empty());
}

}  // namespace signet
