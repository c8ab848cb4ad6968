#include <cmath>

#include "tests/core/rules/rotated_fleet.hpp"

namespace signet::rotated_test {

using test::RotatedFleet;
using Rounds = std::vector<std::uint64_t>;

/// The largest difference between the remainder and the sum of the carries, relative to the largest
/// remainder. The boards take in their receipts when they vote.
double imbalance(RotatedFleet& fleet) {
  for (std::size_t j = 0; j < RotatedFleet::kBoards; ++j) fleet.vote(j);
  const RotatedState state = fleet.saved();
  double largest = 0, worst = 0;
  for (std::size_t i = 0; i < fleet.dimension; ++i) {
    double rest = double{state.tally.remainder(i)};
    largest = std::max(largest, std::abs(rest));
    for (const auto& board : fleet.boards) rest -= double{board.encoder->carry()[i]};
    worst = std::max(worst, std::abs(rest));
  }
  return worst / largest;
}

TEST_CASE("rotated votes find the optimum of all samples, although the boards differ", "[rules]") {
  RotatedFleet fleet;
  fleet.play_until(60);
  CHECK(fleet.error() < 0.02);
  CHECK(imbalance(fleet) < 1e-4);
  CHECK(fleet.log.empty());
}

TEST_CASE("lost votes and late boards need no reset", "[rules]") {
  RotatedFleet fleet;
  for (std::size_t round = 0; round < 60; ++round) {
    // A board that was not counted needs no receipt either.
    const std::size_t lost = round < 10 ? 0 : round % 7;
    if (round == 10) fleet.restart(0);
    fleet.play(lost, lost);
  }
  CHECK(fleet.resets.empty());
  CHECK(imbalance(fleet) < 1e-4);
  CHECK(fleet.error() < 0.03);
}

TEST_CASE("a board that stays away leaves the remainder after five rounds, also across restarts",
          "[rules]") {
  RotatedFleet fleet;
  fleet.play_until(3);
  for (int round = 3; round < 60; ++round) {
    fleet.play(0, 0);
    const Bytes state = fleet.rule->state({}).joined();
    fleet.rule = make_vote_rule(fleet.job, fleet.dimension);
    REQUIRE(fleet.rule->restore(state));
  }
  CHECK(fleet.resets == Rounds{8});
  CHECK(fleet.log == "no vote of a board has counted for 5 rounds, so all carries begin anew\n");
  CHECK(fleet.error(1) < 0.03);
}

TEST_CASE("a board that misses four rounds in a row causes no reset", "[rules]") {
  RotatedFleet fleet;
  for (int round = 0; round < 60; ++round) round % 5 == 0 ? fleet.play() : fleet.play(0, 0);
  CHECK(fleet.resets.empty());
}

TEST_CASE("a restart or a missed receipt resets all carries", "[rules]") {
  RotatedFleet fleet;
  fleet.play_until(5);
  fleet.restart(2);
  fleet.play_until(20);
  CHECK(fleet.log ==
        "agent b2 has lost its carry, as after a restart, so all carries begin anew\n");
  fleet.play(RotatedFleet::kBoards, 3);
  fleet.play_until(60);
  CHECK(fleet.resets == Rounds{6, 22});
  CHECK(imbalance(fleet) < 1e-4);
  CHECK(fleet.error() < 0.02);
}

TEST_CASE("a board that keeps restarting causes one reset in ten rounds", "[rules]") {
  RotatedFleet fleet;
  for (int round = 0; round < 35; ++round) {
    fleet.restart(1);
    fleet.play();
  }
  CHECK(fleet.resets == Rounds{2, 12, 22, 32});
}

TEST_CASE("a board that has not heard of a reset causes no other one", "[rules]") {
  RotatedFleet fleet;
  fleet.play_until(5);
  fleet.restart(2);
  fleet.play();
  fleet.tamper = [](std::size_t board, Voter& voter) {
    if (board == 0) voter.vote.history = {{0}, 6};
  };
  fleet.play();
  fleet.tamper = nullptr;
  fleet.play_until(30);
  CHECK(fleet.resets == Rounds{6});
}

TEST_CASE("gradients of zero and a step of zero give finite votes", "[rules]") {
  RotatedFleet fleet;
  fleet.spoil = [](std::size_t board, std::size_t /*step*/, std::vector<float>& gradient) {
    if (board == 0) std::ranges::fill(gradient, 0.0F);
  };
  fleet.play_until(62);
  CHECK(fleet.last_rate == 0);
  CHECK(fleet.saved().counted.contains(AgentId{1}));
  CHECK(fleet.error(1) < 0.03);
}

TEST_CASE("local steps stay short where the gradient vanishes but the carry does not", "[rules]") {
  RotatedFleet fleet("training.weight_decay = 0.1");
  fleet.play_until(5);
  const auto x = fleet.replica.parameters();
  double moved = 0;  // the largest root mean square of y - x
  fleet.spoil = [&](std::size_t board, std::size_t /*step*/, std::vector<float>& gradient) {
    double squares = 0;
    for (std::size_t i = 0; i < x.size(); ++i)
      squares += std::pow(double{gradient[i] + fleet.boards[board].optimum[i] - x[i]}, 2);
    moved = std::max(moved, std::sqrt(squares / static_cast<double>(x.size())));
    for (float& value : gradient) value *= 1e-7F;
  };
  REQUIRE(fleet.vote(0));
  CHECK(moved > 0);
  // A rate that followed only the gradient would move y millions of times as far.
  CHECK(moved < 1.83 * double{fleet.terms().step});
}

TEST_CASE("broken rotated votes are left out, with their reason", "[rules]") {
  struct Case {
    void (*tamper)(Voter&);
    const char* reason;
  };
  for (const auto& [tamper, reason] :
       {Case{[](Voter& voter) { std::ranges::fill(voter.signs.words(), 0); }, "they were damaged"},
        Case{[](Voter& voter) { voter.vote.pattern ^= 1U; }, "they were damaged"},
        Case{[](Voter& voter) { voter.vote.local = -1; }, "they were damaged"},
        Case{[](Voter& voter) { voter.vote.pattern = 0; }, "its inputs or targets are far"}}) {
    INFO(reason);
    RotatedFleet fleet;
    fleet.tamper = [change = tamper](std::size_t board, Voter& voter) {
      if (board == 0) change(voter);
    };
    fleet.play_until(60);
    CHECK(fleet.boards[0].voter.weight == 0);
    CHECK(fleet.log.starts_with(std::string("votes of agent b0 are left out (1 so far), because ") +
                                reason));
    CHECK(fleet.error(1) < 0.02);
  }
}

TEST_CASE("only jobs without classes and without normalised inputs limit the size of a vote",
          "[rules]") {
  const bool has_classes = GENERATE(false, true), is_normalised = GENERATE(false, true);
  RotatedFleet fleet;
  if (!has_classes) fleet.job.model.loss = LossKind::MeanSquaredError;
  if (!is_normalised) fleet.job.normalise = Normalise::None;
  fleet.rule = make_vote_rule(fleet.job, fleet.dimension);
  fleet.tamper = [](std::size_t board, Voter& voter) { voter.vote.local *= board == 0 ? 1e3F : 1; };
  fleet.play();
  CHECK(fleet.saved().counted.contains(AgentId{1}) == (has_classes || is_normalised));
}

TEST_CASE("a false size counts at most ten times, and no sum overflows", "[rules]") {
  RotatedFleet fleet;
  fleet.tamper = [](std::size_t board, Voter& voter) { voter.vote.local = board == 0 ? 90 : 1; };
  fleet.play();
  CHECK(fleet.terms().receipt.unit == Approx((10 + 4) / 5.0));
  fleet.tamper = [](std::size_t /*board*/, Voter& voter) { voter.vote.local = 3e38F; };
  fleet.play();
  CHECK(std::isfinite(fleet.saved().figures.worth));
}

TEST_CASE("a board with a constant bias is left out, and its part of the remainder is reset",
          "[rules]") {
  RotatedFleet fleet;
  const std::vector<float> stuck = RotatedFleet::random_values(fleet.dimension, 77);
  fleet.spoil = [&](std::size_t board, std::size_t /*step*/, std::vector<float>& gradient) {
    if (board == 0)
      std::ranges::transform(stuck, gradient.begin(), [](float value) { return 20 * value; });
  };
  fleet.play_until(60);
  REQUIRE(fleet.resets.size() == 1);
  CHECK(fleet.resets[0] < 15);
  CHECK(
      fleet.log.starts_with("votes of agent b0 are left out (1 so far), because it keeps pulling"));
  CHECK(fleet.error(1) < 0.03);
}

TEST_CASE("saved rotated votes lead to the saved remainder, also through a reset", "[rules]") {
  RotatedFleet fleet("training.local_steps = 2", 1400);
  fleet.play();
  CHECK(fleet.rule->take_votes().empty());  // there is no earlier state to count them from
  for (std::uint64_t round = 1; round < 5; ++round) {
    const auto again = make_vote_rule(fleet.job, fleet.dimension);
    REQUIRE(again->restore(fleet.rule->state({}).joined()));
    if (round == 2) fleet.restart(0);
    const SignVector outcome = fleet.play().majority.signs;
    const Bytes votes = fleet.rule->take_votes();
    CHECK(votes.size() == 8 + 5 * sign_bytes(rotated_count(fleet.dimension)));
    CHECK(again->recount({round}, ByteView(votes).first(votes.size() - 1)).error().kind ==
          ErrorKind::Corrupt);
    CHECK(*again->recount({round}, votes) == outcome);
    const SharedBytes counted = again->state({}), saved = fleet.rule->state({});
    CHECK(std::ranges::equal(counted.rest(), saved.rest()));
  }
  CHECK(fleet.resets == Rounds{3});
}

TEST_CASE("only the trained tensors of a built-in model are rotated", "[rules]") {
  const auto job = parse_job(R"(name = "frozen"
    vote.feedback = "rotated"
    data = { format = "idx", classes = 3 }
    model = { input = [1, 8, 8], layers = [{ type = "conv2d", channels = 4, kernel = 3 },
      { type = "flatten" }, { type = "dense", units = 5, trainable = false }, { type = "dense", units = 3 }] })",
                             "job");
  REQUIRE(job);
  std::vector<std::size_t> sides;
  for (const auto& [rows, columns] : matrices_of(*job, nullptr))
    sides.insert(sides.end(), {rows, columns});
  CHECK(sides == std::vector<std::size_t>{4, 9, 4, 1, 3, 5, 3, 1});
}

}  // namespace signet::rotated_test
