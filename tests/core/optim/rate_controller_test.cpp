#include "core/optim/rate_controller.hpp"

#include <cmath>
#include <cstring>
#include <vector>

#include "core/base/random.hpp"
#include "core/optim/rate_parts/schedule.hpp"
#include "tests/support/catch.hpp"

namespace signet {

namespace {

RoundStatistics statistics(std::uint64_t round, double local, double cross = 0) {
  return {RoundId{round}, local, cross, 1.0, 0.5, 4};
}

/// A round whose loss is so high that no step is too long for it.
RoundStatistics far_from_minimum(std::uint64_t round, double local) {
  RoundStatistics s = statistics(round, local);
  s.loss = 1e6;
  return s;
}

RoundStatistics carried(RoundStatistics s) {
  s.carried = true;
  return s;
}

RateSpec spec(ControllerKind kind, double value = 0) {
  RateSpec s;
  s.controller = kind;
  s.value = value;
  return s;
}

constexpr std::size_t kDimension = 1000;
constexpr std::uint64_t kRounds = 400;

}  // namespace

TEST_CASE("fixed gives one rate", "[core][optim]") {
  auto controller = RateController::create(spec(ControllerKind::Fixed, 3e-4), kDimension, kRounds);
  CHECK(controller->rate(statistics(0, 5)) == 3e-4F);
  CHECK(controller->rate(statistics(399, 500)) == 3e-4F);
}

TEST_CASE("with a carry, guarded doubles its rate and follows the mean of the estimates",
          "[core][optim]") {
  // p = 0.4 / (2 sqrt(400)) = 0.01; rounds 100 to 199 have neither warm-up nor anneal.
  auto controller = RateController::create({}, kDimension, kRounds, {.parameter_rms = 0.4});
  const auto rate = [&](std::uint64_t round, double local) {
    return controller->rate(carried(far_from_minimum(round, local)));
  };
  CHECK(rate(100, 0) == 0);
  CHECK(rate(101, 40) == Approx(2 * std::sqrt(0.04 * 0.01)));
  CHECK(rate(102, 2.5) == Approx(2 * std::sqrt(0.01 * 0.01)));
  CHECK(rate(103, 0) == Approx(0.02));
}

TEST_CASE("with a carry, the rate of an open run stops falling at round 5,000", "[core][optim]") {
  RateSpec open;
  open.horizon = Horizon::Open;
  const auto rate = [&](std::uint64_t round) {
    return RateController::create(open, kDimension, kRounds, {.parameter_rms = 0.4})
        ->rate(carried(far_from_minimum(round, 40)));
  };
  CHECK(rate(4000) > rate(5000));
  CHECK(rate(1'000'000) == rate(5000));
}

TEST_CASE("from a given start, a step of guarded removes a quarter of the loss at most",
          "[core][optim]") {
  const auto rate = [](StartKind start, double local) {
    return RateController::create({}, kDimension, kRounds, {.parameter_rms = 0.4, .start = start})
        ->rate(statistics(100, local));
  };
  CHECK(rate(StartKind::Random, 1000) == Approx(0.0125));
  CHECK(rate(StartKind::GivenWithCarry, 1000) == Approx(0.25 / 1000));
  CHECK(rate(StartKind::GivenWithCarry, 1) == rate(StartKind::Random, 1));
}

TEST_CASE("guarded shortens a step that is too long for both the parameters and the loss",
          "[core][optim]") {
  // p = 0.01, so that the rate without a correction is sqrt(S / 100,000).
  const auto rate = [](double local, double loss) {
    RoundStatistics s = statistics(100, local);
    s.loss = loss;
    return RateController::create({}, kDimension, kRounds, {.parameter_rms = 0.4})->rate(s);
  };
  CHECK(rate(1000, 1) == Approx(0.0125));
  CHECK(rate(1000, 100) == Approx(100.0 / (2 * 1000)));
  CHECK(rate(1000, 1000) == Approx(0.1));
  CHECK(rate(2.5, 1e-9) == Approx(0.005));
  CHECK(rate(1000, 0) == Approx(0.1));  // a trainer that reports no loss
}

TEST_CASE("the longest step of guarded is in proportion to small initial parameters",
          "[core][optim]") {
  CHECK(RateController::create({}, kDimension, kRounds, {.parameter_rms = 0.08})
            ->rate(statistics(100, 1000)) == Approx(0.008));
}

TEST_CASE("guarded leaves long steps from a given start without a carry as they are",
          "[core][optim]") {
  const auto controller = RateController::create({}, kDimension, kRounds,
                                                 {.parameter_rms = 0.4, .start = StartKind::Given});
  CHECK(controller->rate(statistics(100, 1000)) == Approx(0.1));
}

TEST_CASE("a corrected rate still follows the estimates", "[core][optim]") {
  auto controller = RateController::create({}, kDimension, kRounds, {.parameter_rms = 0.4});
  CHECK(controller->rate(carried(statistics(100, 4000))) == Approx(0.0125));
  // The geometric means of the estimates are 1000 and 2000.
  CHECK(controller->rate(carried(statistics(101, 250))) == Approx(0.0125 / 2));
  CHECK(controller->rate(carried(statistics(102, 8000))) == Approx(0.0125 / std::sqrt(2.0)));
}

TEST_CASE("guarded recovers from rounds with huge estimates, and keeps its limit during them",
          "[core][optim]") {
  // p = 0.001; without the huge estimates, the rate is 0.001 too.
  auto controller = RateController::create({}, kDimension, 40'000, {.parameter_rms = 0.4});
  double rate = 0;
  for (std::uint64_t k = 0; k < 3000; ++k) {
    rate = double{controller->rate(carried(statistics(k, k / 100 == 5 ? 1e30 : 0.25)))};
    REQUIRE(rate <= Approx(0.0125));
    if (k >= 100) REQUIRE(rate >= Approx(0.001));
  }
  CHECK(rate == Approx(0.001));
}

TEST_CASE("the correction of guarded is saved, and only if there is one", "[core][optim]") {
  for (const Smoothness& smoothness : {Smoothness{ByDimension{}}, Smoothness{BySecant{}}}) {
    const auto create = [&] {
      return RateController::create({.smoothness = smoothness}, kDimension, kRounds,
                                    {.parameter_rms = 0.4});
    };
    const auto first = create(), second = create();
    const Bytes uncorrected = first->state();
    first->rate(carried(statistics(100, 4000)));
    Bytes corrected = first->state();
    CHECK(corrected.size() == uncorrected.size() + sizeof(double));
    REQUIRE(second->restore(corrected));
    CHECK(second->rate(carried(statistics(101, 250))) == Approx(0.0125 / 2));
    REQUIRE(second->restore(uncorrected));
    CHECK(second->state() == uncorrected);
    for (const double wrong : {0.0, -0.5, 2.0, std::nan("")}) {
      std::memcpy(&corrected[uncorrected.size()], &wrong, sizeof wrong);
      CHECK_FALSE(second->restore(corrected));
    }
  }
}

TEST_CASE("inverse_sqrt is value / sqrt(K) in every round", "[core][optim][paper:thm1]") {
  auto controller =
      RateController::create(spec(ControllerKind::InverseSqrt, 0.5), kDimension, kRounds);
  CHECK(controller->rate(statistics(0, 5)) == Approx(0.5 / 20));
  CHECK(controller->rate(statistics(399, 5)) == Approx(0.5 / 20));
}

TEST_CASE("paper is equation (1): S / L with L = d or the job's number",
          "[core][optim][paper:eq1]") {
  auto s = spec(ControllerKind::Paper);
  CHECK(RateController::create(s, kDimension, kRounds)->rate(statistics(0, 5)) == Approx(0.005));
  s.smoothness = 10.0;
  CHECK(RateController::create(s, kDimension, kRounds)->rate(statistics(0, 5)) == Approx(0.5));
  s.statistic = Statistic::Cross;
  CHECK(RateController::create(s, kDimension, kRounds)->rate(statistics(0, 5, 2)) == Approx(0.2));
}

TEST_CASE("a statistic that is not positive takes no step", "[core][optim]") {
  for (const auto kind : {ControllerKind::Paper, ControllerKind::Guarded}) {
    auto controller = RateController::create(spec(kind), kDimension, kRounds);
    CHECK(controller->rate(statistics(0, -3)) == 0.0F);
    CHECK(controller->rate(statistics(1, 0)) == 0.0F);
    CHECK(controller->rate(statistics(2, 4)) > 0.0F);
  }
}

TEST_CASE("guarded never exceeds the paper's rate", "[core][optim]") {
  auto guarded = RateController::create(spec(ControllerKind::Guarded), kDimension, kRounds);
  auto paper = RateController::create(spec(ControllerKind::Paper), kDimension, kRounds);
  Rng rng(4);
  for (std::uint64_t k = 0; k < kRounds; ++k) {
    const auto s = statistics(k, 1 + 10 * double{rng.uniform()});
    CHECK(guarded->rate(s) <= paper->rate(s));
  }
}

TEST_CASE("guarded rises at first, falls at the end, and steps in every round", "[core][optim]") {
  for (const std::uint64_t rounds : {1U, 2U, 20U, 400U, 20'000U}) {
    auto controller = RateController::create(spec(ControllerKind::Guarded), kDimension, rounds);
    std::vector<double> rates;
    for (std::uint64_t k = 0; k < rounds; ++k)
      rates.push_back(double{controller->rate(statistics(k, 1))});
    for (const double rate : rates) {
      CHECK(rate > 0);
      CHECK(rate <= Approx(0.001));
    }
    if (rounds < 20) continue;
    CHECK(rates[rounds / 2 - 1] == Approx(0.001));
    CHECK(rates.front() < 0.6 * rates[rounds / 2]);
    CHECK(rates.back() < 0.2 * rates[rounds / 2]);
  }
}

TEST_CASE("guarded is the geometric mean of equation (1) and of a step that fits x_0",
          "[core][optim][paper:eq1]") {
  // rms(x_0) / (2 sqrt(K)) = 0.08 / (2 * 20) = 0.002; S / L = 0.008; their mean is 0.004.
  RunFacts facts;
  facts.parameter_rms = 0.08;
  auto guarded = RateController::create(spec(ControllerKind::Guarded), kDimension, kRounds, facts);
  for (std::uint64_t k = 0; k < kRounds / 2 - 1; ++k) guarded->rate(statistics(k, 8));
  CHECK(guarded->rate(statistics(kRounds / 2 - 1, 8)) == Approx(0.004));
}

TEST_CASE("guarded with an open end falls with the root of the rounds and never to 0",
          "[core][optim]") {
  auto open = spec(ControllerKind::Guarded);
  open.horizon = Horizon::Open;
  RunFacts facts;
  facts.parameter_rms = 0.05;
  // What K is makes no difference.
  auto guarded = RateController::create(open, kDimension, 7, facts);
  auto other = RateController::create(open, kDimension, 1'000'000, facts);
  double early = 0, late = 0;
  for (std::uint64_t k = 0; k < 20'000; ++k) {
    const double rate = double{guarded->rate(statistics(k, 1))};
    REQUIRE(rate > 0);
    REQUIRE(rate == double{other->rate(statistics(k, 1))});
    if (k == 150) early = rate;
    late = rate;
  }
  CHECK(late < early / 2.5);
}

TEST_CASE("cosine falls from its value to 0 over the rounds", "[core][optim]") {
  auto cosine = RateController::create(spec(ControllerKind::Cosine, 0.01), kDimension, kRounds);
  CHECK(cosine->rate(statistics(0, 5)) == Approx(0.01));
  CHECK(cosine->rate(statistics(kRounds / 2, 5)) == Approx(0.005));
  CHECK(cosine->rate(statistics(kRounds / 4, 5)) == Approx(0.01 * (1 + std::sqrt(0.5)) / 2));
  CHECK(cosine->rate(statistics(kRounds, 5)) == Approx(0).margin(1e-9));
}

TEST_CASE("guarded breaks the feedback that blows the paper's rate up", "[core][optim]") {
  // A statistic that grows with the last rate: with equation (1) alone it doubles each round.
  auto guarded = RateController::create(spec(ControllerKind::Guarded), kDimension, 100'000);
  for (std::uint64_t k = 0; k < 200; ++k) guarded->rate(statistics(k, 1));
  double rate = 0.001;
  for (std::uint64_t k = 200; k < 230; ++k)
    rate = double{guarded->rate(statistics(k, 2 * rate * static_cast<double>(kDimension)))};
  CHECK(rate < 0.01);
}

TEST_CASE("a restored controller continues as if it had not stopped", "[core][optim]") {
  RunFacts facts;
  facts.parameter_rms = 0.05;
  for (const auto kind : {ControllerKind::Fixed, ControllerKind::InverseSqrt, ControllerKind::Paper,
                          ControllerKind::Guarded, ControllerKind::Cosine}) {
    auto whole = RateController::create(spec(kind, 0.01), kDimension, kRounds, facts);
    auto first = RateController::create(spec(kind, 0.01), kDimension, kRounds, facts);
    Rng rng(11);
    std::vector<RoundStatistics> rounds;
    for (std::uint64_t k = 0; k < 200; ++k)
      rounds.push_back(statistics(k, 1 + double{rng.uniform()}));
    for (std::uint64_t k = 0; k < 90; ++k) CHECK(whole->rate(rounds[k]) == first->rate(rounds[k]));
    // Restarted at other parameters than x_0.
    facts.parameter_rms = 0.4;
    auto second = RateController::create(spec(kind, 0.01), kDimension, kRounds, facts);
    facts.parameter_rms = 0.05;
    REQUIRE(second->restore(first->state()));
    for (std::uint64_t k = 90; k < 200; ++k)
      CHECK(whole->rate(rounds[k]) == second->rate(rounds[k]));
  }
}

TEST_CASE("a saved state of another size is refused", "[core][optim]") {
  for (const auto kind : {ControllerKind::Fixed, ControllerKind::Guarded}) {
    auto controller = RateController::create(spec(kind, 0.01), kDimension, kRounds);
    const auto restored = controller->restore(Bytes(7));
    REQUIRE_FALSE(restored);
    CHECK(restored.error().kind == ErrorKind::Corrupt);
  }
}

TEST_CASE("with noised votes, the rate follows the signs that the noise leaves right",
          "[core][optim]") {
  // rms / sqrt(K) = 0.02; round 150 has neither warm-up nor anneal.
  const auto rate = [](double mean_square) {
    const RunFacts facts{.parameter_rms = 0.4, .votes = VotesOn::NoisedGradients};
    RoundStatistics s = statistics(150, mean_square);
    s.carried = true;
    auto first = RateController::create({}, kDimension, kRounds, facts);
    first->rate(s);
    auto restarted =
        RateController::create({}, kDimension, kRounds, {.votes = VotesOn::NoisedGradients});
    REQUIRE(restarted->restore(first->state()));
    return double{restarted->rate(s)};
  };
  CHECK(std::abs(rate(0.99) - 1.5 * 0.02) < 1e-6);
  // atan(0.1) 2 / pi = 0.06345
  CHECK(std::abs(rate(1.01) - 13 * std::sqrt(0.06345) * 0.02) < 1e-5);
  CHECK(std::abs(rate(1e6) - 4 * 0.02) < 1e-6);
}

TEST_CASE("a carry begins at the rate that the model has reached", "[core][optim]") {
  const auto controller =
      RateController::create({.smoothness = BySecant{}}, 1000, 400,
                             {.parameter_rms = 1, .votes = VotesOn::ProbedGradients});
  std::vector<float> rates;
  for (std::uint64_t k = 0; k <= 106; ++k) {
    RoundStatistics s = far_from_minimum(k, k < 100 ? 100 : 1);
    s.trainer_curvature = 1;
    s.carried = k == 106;
    s.switching = k >= 100 && !s.carried;
    rates.push_back(controller->rate(s));
  }
  CHECK(double{rates[106] / rates[105]} == Approx(2 * std::sqrt(0.75)).epsilon(0.04));
}

}  // namespace signet
