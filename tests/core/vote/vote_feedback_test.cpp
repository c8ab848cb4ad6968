#include "core/vote/vote_feedback.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <iterator>
#include <span>
#include <vector>

#include "core/base/random.hpp"
#include "core/signs/past_votes.hpp"
#include "core/vote/majority_tally.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/sign_patterns.hpp"

namespace signet {

namespace {

constexpr std::uint64_t kSeed = 7;

/// The rule, one coordinate at a time. `units`: what a vote counts.
struct SlowFeedback {
  std::vector<int> r, means;  // means: empty if agents do not remember
  double units = 1, margin = -1;

  SlowFeedback(const VoteFeedback& begun, std::size_t dimension, double vote) : units(vote) {
    for (std::size_t i = 0; i < dimension; ++i) r.push_back(begun.remainder(i));
  }

  std::vector<bool> decide(const std::vector<long>& sums, std::uint64_t total, int dither = 0) {
    double size = 0;
    for (const long sum : sums) size += std::abs(static_cast<double>(sum));
    const double now = size / static_cast<double>(total) / static_cast<double>(sums.size());
    if (margin < 0) margin = now;
    const int paid = std::min(
        127, static_cast<int>(std::floor(margin * static_cast<double>(total) * units + .5)));
    double mean_size = 0;
    for (const int mean : means) mean_size += std::abs(mean) / 4.0;
    margin = std::hypot(
        now, mean_size / static_cast<double>(total) / units / static_cast<double>(sums.size()));
    std::vector<bool> signs;
    for (std::size_t i = 0; i < sums.size(); ++i) {
      const int votes = static_cast<int>(static_cast<double>(sums[i]) * units);
      if (!means.empty()) {
        r[i] = std::clamp(r[i] + ((means[i] + dither % 4) >> 2), -128, 127);
        means[i] = ((15 * means[i] + dither) >> 4) + std::clamp(votes, -64, 63);
      }
      int value = r[i] + votes;
      signs.push_back(value >= 0);  // value + 1/2 is never 0
      value += value >= 0 ? -paid : paid;
      r[i] = std::clamp(value, -128, 127);
    }
    return signs;
  }
};

std::vector<SignVector> votes_of(std::size_t count, std::size_t d, std::uint64_t seed) {
  std::vector<SignVector> votes;
  for (std::size_t v = 0; v < count; ++v)
    votes.push_back(test::random_signs(d, seed + v, v % 3 == 0 ? 0.8F : 0.45F));
  return votes;
}

std::vector<long> sums_of(const std::vector<SignVector>& votes, std::size_t d) {
  std::vector<long> sums;
  for (std::size_t i = 0; i < d; ++i) sums.push_back(test::sum_of_signs(votes, i));
  return sums;
}

bool agree(const SignVector& signs, const std::vector<bool>& expected) {
  for (std::size_t i = 0; i < expected.size(); ++i)
    if (signs.positive(i) != expected[i]) return false;
  return true;
}

}  // namespace

TEST_CASE("VoteFeedback adds what majorities left out to the next rounds", "[core][vote]") {
  constexpr std::size_t kDimension = 1100;
  // The units of a vote follow from the usual number of voters; the others are missing or new.
  for (const auto& [expected, units] :
       {std::pair{1U, 32.0}, {3U, 16.0}, {10U, 4.0}, {32U, 1.0}, {63U, 1.0}}) {
    VoteFeedback feedback(kDimension, expected, kSeed);
    SlowFeedback slow(feedback, kDimension, units);
    MajorityTally tally(kDimension, expected);
    for (std::uint64_t round = 0; round < 12; ++round) {
      const std::size_t count = round % 4 == 3 ? 1 + expected / 3 : expected + round % 2;
      const auto votes = votes_of(count, kDimension, 100 * round);
      tally.clear();
      // The outcome may be prepared before the last vote, which makes no difference.
      const bool prepares = round % 3 != 1;
      for (const auto& vote : votes) tally.add(vote, {}, 1, prepares ? &feedback : nullptr);
      CHECK((feedback.foreseen() != nullptr) ==
            (prepares && count + 1 >= expected && expected > 1));
      const Majority outcome = tally.majority(feedback);
      INFO(expected << " expected, " << count << " votes, round " << round);
      CHECK(agree(outcome.signs, slow.decide(sums_of(votes, kDimension), count)));
      CHECK(outcome.ties.none());
      CHECK(outcome.margin == Approx(slow.margin).epsilon(1e-12));
      bool same = true;
      for (std::size_t i = 0; i < kDimension; ++i)
        same = same && feedback.remainder(i) == slow.r[i];
      CHECK(same);
    }
  }
}

TEST_CASE("VoteFeedback adds what agents have subtracted from their changes", "[core][vote]") {
  constexpr std::size_t kDimension = 1100;
  for (const auto& [expected, units] : {std::pair{1U, 32.0}, {10U, 4.0}, {32U, 1.0}}) {
    VoteFeedback feedback(kDimension, expected, kSeed);
    SlowFeedback slow(feedback, kDimension, units);
    MajorityTally tally(kDimension, expected);
    for (std::uint64_t round = 0; round < 24; ++round) {
      // In some rounds, a voter is missing or joins; in some, one that does not remember takes
      // part.
      const std::size_t count = round % 5 == 3   ? expected + 1
                                : round % 7 == 6 ? expected - 1
                                : round > 15     ? 3 * expected
                                                 : expected;
      const auto votes = votes_of(std::max<std::size_t>(count, 1), kDimension, round / 4);
      const auto dither = static_cast<int>(feedback.remainders().mean_dither);
      tally.clear();
      for (const auto& vote : votes) tally.add(vote, {}, 1, round % 3 == 1 ? nullptr : &feedback);
      const Majority outcome = tally.majority(feedback);
      INFO(expected << " expected, " << votes.size() << " votes, round " << round);
      CHECK(agree(outcome.signs, slow.decide(sums_of(votes, kDimension), votes.size(), dither)));
      CHECK(*feedback.margin() == Approx(slow.margin).epsilon(1e-12));
      const bool remember = round % 11 != 10;
      feedback.remember(remember);
      if (!remember || slow.means.empty()) slow.means.assign(remember ? kDimension : 0, 0);
      // A killed coordinator goes on.
      VoteFeedback other(kDimension, expected, kSeed);
      REQUIRE(other.restore(feedback.state()));
      CHECK(other.remembers() == remember);
      bool same = true;
      for (std::size_t i = 0; i < kDimension; ++i)
        same = same && other.remainder(i) == slow.r[i] &&
               other.mean(i) == (remember ? slow.means[i] : 0);
      CHECK(same);
      CHECK(other.remainders().mean_dither == feedback.remainders().mean_dither);
    }
  }
}

TEST_CASE("over many rounds, outcomes with feedback add up to the votes", "[core][vote]") {
  // Coordinate i has i more votes for +1 than for -1, out of 16: a majority hides how many.
  constexpr std::size_t kVoters = 16, kDimension = kVoters / 2 + 1;
  std::vector<SignVector> votes(kVoters, SignVector(kDimension));
  for (std::size_t v = 0; v < kVoters; ++v)
    for (std::size_t i = 0; i < kDimension; ++i) votes[v].set(i, v < kVoters / 2 + i / 2);
  VoteFeedback feedback(kDimension, kVoters, kSeed);
  MajorityTally tally(kDimension, kVoters);
  for (const auto& vote : votes) tally.add(vote);
  std::vector<int> outcomes(kDimension);
  constexpr int kRounds = 4000;
  double margin = 0;
  for (int round = 0; round < kRounds; ++round) {
    const Majority outcome = tally.majority(feedback);
    margin = outcome.margin;
    for (std::size_t i = 0; i < kDimension; ++i) outcomes[i] += outcome.signs.positive(i) ? 1 : -1;
  }
  for (std::size_t i = 0; i < kDimension; ++i) {
    const std::size_t pair = i / 2;
    const double vote = 2.0 * static_cast<double>(pair) / kVoters;
    INFO("coordinate " << i << ", mean vote " << vote << ", margin " << margin);
    // An outcome stands for the mean vote of all coordinates.
    CHECK(outcomes[i] / double{kRounds} == Approx(std::min(vote / margin, 1.0)).margin(0.05));
  }
}

TEST_CASE("one agent within the size limit fills neither remainders nor means", "[core][vote]") {
  constexpr std::size_t kDimension = 2000, kAgents = 20;
  VoteFeedback feedback(kDimension, kAgents, kSeed);
  MajorityTally tally(kDimension, kAgents);
  // The others have nothing to say and do not oppose it. They subtract their past, as agents do.
  std::vector<PastVotes> past(kAgents - 1);
  Rng rng(kSeed);
  for (std::uint64_t round = 0; round < 300; ++round) {
    std::vector<SignVector> votes{test::random_signs(kDimension, round, 0.75F)};
    for (PastVotes& own : past) {
      std::vector<float> noise(kDimension);
      for (float& value : noise) value = 2 * rng.uniform() - 1;
      own.take_from(noise, 1, RoundId{round});
      PackedSigns packed;
      pack(noise, ZeroRule::Random, round, packed);
      own.keep(votes.emplace_back(packed.signs), RoundId{round});
    }
    tally.clear();
    for (const auto& vote : votes) tally.add(vote, {}, 1, &feedback);
    static_cast<void>(tally.majority(feedback));
    feedback.remember(true);
  }
  double remainders = 0, means = 0;
  for (std::size_t i = 0; i < kDimension; ++i) {
    remainders += std::abs(feedback.remainder(i)) / double{kDimension};
    means += feedback.mean(i) / double{kDimension};
  }
  CHECK(remainders < 128 / 4);
  CHECK(means == Approx(2 * 2 * 4).margin(2));  // two votes of two units, in quarters
}

TEST_CASE("a round without votes leaves the feedback as it is", "[core][vote]") {
  VoteFeedback feedback(100, 4, kSeed);
  const Bytes before = feedback.state();
  MajorityTally tally(100, 4);
  CHECK(tally.majority(feedback).margin == 0);
  CHECK(feedback.state() == before);
}

TEST_CASE("abstentions and weights count in the feedback as in the sum", "[core][vote]") {
  constexpr std::size_t kDimension = 700;
  const auto votes = votes_of(5, kDimension, 1);
  VoteFeedback weighted(kDimension, 12, kSeed), repeated(kDimension, 12, kSeed);
  MajorityTally one(kDimension, 12), many(kDimension, 12);
  const SignVector none(kDimension), empty;
  SignVector some(kDimension);
  for (std::size_t i = 0; i < kDimension; i += 3) some.set(i, true);
  for (std::uint64_t round = 0; round < 5; ++round) {
    one.clear();
    many.clear();
    for (std::size_t v = 0; v < votes.size(); ++v) {
      one.add(votes[v], v == 2 ? some : none, v + 1);
      for (std::size_t n = 0; n <= v; ++n) many.add(votes[v], v == 2 ? some : empty);
    }
    CHECK(one.majority(weighted).signs == many.majority(repeated).signs);
    CHECK(weighted.state() == repeated.state());
  }
}

TEST_CASE("small majorities of a large fleet are not lost by rounding", "[core][vote]") {
  // 2^12 votes: a difference of 16 votes is an eighth of a unit.
  constexpr std::size_t kVoters = 4096, kDimension = 512;
  SignVector ahead(kDimension), behind(kDimension);
  for (std::size_t i = 0; i < kDimension; ++i) ahead.set(i, true);
  MajorityTally tally(kDimension, kVoters);
  tally.add(ahead, {}, kVoters / 2 + 8);
  tally.add(behind, {}, kVoters / 2 - 8);
  VoteFeedback feedback(kDimension, kVoters, kSeed);
  feedback.set_margin(0);  // nothing is paid, so that the sums remain
  for (int round = 0; round < 400; ++round) {
    tally.majority(feedback);
    feedback.set_margin(0);
  }
  CHECK(feedback.remainder(5) == Approx(400.0 / 8).margin(12));
}

TEST_CASE("VoteFeedback goes on from its saved state", "[core][vote]") {
  constexpr std::size_t kDimension = 1000;
  VoteFeedback whole(kDimension, 5, kSeed), first(kDimension, 5, kSeed);
  const auto vote = [&](VoteFeedback& feedback, std::uint64_t round) {
    MajorityTally tally(kDimension, 5);
    const auto votes = votes_of(5, kDimension, 100 * round);
    for (const auto& one : votes) tally.add(one, {}, 1, round % 3 == 0 ? nullptr : &feedback);
    return tally.majority(feedback).signs;
  };
  for (std::uint64_t round = 0; round < 9; ++round) {
    const SignVector expected = vote(whole, round);
    VoteFeedback second(kDimension, 5, kSeed);
    REQUIRE(second.restore(first.state()));
    CHECK(vote(second, round) == expected);
    REQUIRE(first.restore(second.state()));
    CHECK(first.state() == whole.state());
    // Eight planes, or ten if the last vote was foreseen.
    CHECK(whole.state().size() == 24 + 2 * 64 * (round % 3 == 0 ? 8 : 10));
  }
}

// The first form of the state, written after seven rounds of five voters by a program that knew no
// other, and the outcomes of its next rounds.
TEST_CASE("VoteFeedback goes on from the state of a program without foreseen rounds",
          "[core][vote]") {
  constexpr std::size_t kDimension = 64;
  constexpr Word kHead[] = {0x3fd6666666666666, 7, 0x3e800000};
  constexpr Word kPlanes[] = {0x9c341e1ba6cdf228, 0x8d6a55e6a8a02cf2, 0xedef8cd861222efb,
                              0x121473079eddd304, 0xc4a4f40159d95a8b, 0xc4b4f6255ddcd2ab,
                              0xc4b4f6255ddc52ab, 0xc4b4f6255ddc52ab};
  std::vector<Word> saved(std::begin(kHead), std::end(kHead));
  for (const Word plane : kPlanes) {
    saved.push_back(plane);
    saved.resize(saved.size() + 7);
  }
  VoteFeedback feedback(kDimension, 5, kSeed);
  REQUIRE(feedback.restore(std::as_bytes(std::span(saved))));
  CHECK(feedback.margin() == 0.35);
  CHECK(feedback.width() == 0.25F);
  std::uint64_t round = 7;
  for (const Word expected :
       {Word{0x334a69c2fa3ba956}, Word{0x945e31f467b52c80}, Word{0xc2ac9bde07356a00}}) {
    std::vector<SignVector> votes(5, SignVector(kDimension));
    for (std::size_t v = 0; v < votes.size(); ++v) votes[v].words()[0] = mix(round, v);
    MajorityTally tally(kDimension, 5);
    for (const auto& vote : votes) tally.add(vote, {}, 1, &feedback);
    CHECK(tally.majority(feedback).signs.words()[0] == expected);
    ++round;
  }
}

TEST_CASE("the saved remainders of a round do not change in later ones", "[core][vote]") {
  constexpr std::size_t kDimension = 700, kVoters = 20;
  VoteFeedback feedback(kDimension, kVoters, kSeed);
  MajorityTally tally(kDimension, kVoters);
  std::vector<SharedBytes> shared;
  std::vector<Bytes> copied;
  for (std::uint64_t round = 0; round < 8; ++round) {
    const auto votes = votes_of(round % 4 == 2 ? kVoters - 1 : kVoters, kDimension, 100 * round);
    tally.clear();
    for (const auto& vote : votes) tally.add(vote, {}, 1, &feedback);
    tally.majority(feedback);
    shared.push_back(feedback.shared_state({}));
    copied.push_back(feedback.state());
  }
  for (std::size_t i = 0; i < shared.size(); ++i) CHECK(shared[i].joined() == copied[i]);
}

TEST_CASE("VoteFeedback refuses a state of another size or with an impossible margin",
          "[core][vote]") {
  VoteFeedback feedback(1000, 5, kSeed);
  Bytes state = feedback.state();
  for (const std::size_t size :
       {std::size_t{0}, std::size_t{7}, std::size_t{24}, state.size() - 1}) {
    const Status restored = feedback.restore(ByteView(state).first(size));
    REQUIRE_FALSE(restored);
    CHECK(restored.error().kind == ErrorKind::Corrupt);
  }
  // What is due belongs to the other form, and has bounds there.
  Bytes due = state;
  due.resize(24 + 2 * 64 * 10);
  CHECK(feedback.restore(due));
  for (const std::size_t at : {20U, 21U}) {
    Bytes settled = state, beyond = due;
    settled[at] = std::byte{1};
    beyond[at] = std::byte{0x80};
    CHECK_FALSE(feedback.restore(settled));
    CHECK_FALSE(feedback.restore(beyond));
  }
  std::fill(state.begin(), state.begin() + 8, std::byte{0x7f});
  CHECK_FALSE(feedback.restore(state));
  CHECK(feedback.state() != state);
}

}  // namespace signet
