// A saved run must continue bit for bit after an upgrade. These tests give seeded statistics to
// each controller in each kind of run, and compare its rates and saved states with those of release
// 0.9.
#include "tests/core/optim/recorded_rates.hpp"

#include <bit>
#include <cmath>
#include <cstring>
#include <vector>

#include "core/base/digest.hpp"
#include "core/base/random.hpp"
#include "core/optim/rate_controller.hpp"
#include "tests/support/catch.hpp"

namespace signet::recorded_rates_test {

constexpr std::size_t kDimension = 1000, kAgents = 12;
constexpr std::uint64_t kCalls = 140, kNever = 1'000'000;

/// The course of one run. `carry_from` and `measured_from` count the calls of rate().
struct Course {
  std::uint64_t rounds, rounds_per_call;
  double rms, sum, loss;
  std::uint64_t carry_from, measured_from;
};

constexpr Course kCourses[] = {
    {140, 1, 0.05, 5, 2, kNever, 9},         // an ordinary run
    {140, 1, 0.4, 4000, 1, 40, 25},          // steps that are too long
    {2000, 14, 0.08, 300, 0.01, 0, kNever},  // a trained start
    {9000, 64, 0.3, 50, 100, 70, 1},         // a long run
    {600, 1, 0.1, 900, 30, 120, 57},         // a warm-up that the first measurement prolongs
    {100, 1, 0, 5, 1, 100, 17},              // a start from zeros, and rounds after the last
    {140, 1, 0.2, 1.6, 1, 0, 9},             // sums near 1, as private votes have
    {1, 1, 1, 0.5, 1, 20, 1},
};

RoundStatistics draw_round(const Course& course, std::uint64_t call, Rng& rng) {
  const auto around = [&](double value) { return value * (0.5 + double{rng.uniform()}); };
  const auto at_times_not_positive = [&](double value) {
    const std::uint64_t lot = rng.below(16);
    return lot == 0 ? 0 : lot == 1 ? -value : value;
  };
  const double burst = call / 5 == 10 ? 1e9 : 1;
  const double decay = 20 / (20 + static_cast<double>(call));
  RoundStatistics s;
  s.round = RoundId{call * course.rounds_per_call};
  s.local = at_times_not_positive(around(course.sum * burst * decay));
  s.cross = at_times_not_positive(around(course.sum * decay));
  s.loss = at_times_not_positive(around(course.loss * decay));
  s.voters = static_cast<std::size_t>(1 + rng.below(kAgents + 2));
  rng.uniform();  // the records were made with one more draw
  s.density = call % 3 == 0 ? around(0.3) : 1;
  s.carried = call >= course.carry_from;
  s.switching = !s.carried && call + 6 >= course.carry_from;
  if (call >= course.measured_from && call % 8 == 1) {
    s.curvature = at_times_not_positive(around(3));
    s.trainer_curvature = around(0.2);
  }
  return s;
}

/// All that a controller has answered.
struct Answers {
  std::uint64_t bits = 0;
  double sum = 0;  // of logarithms, so that small rates count as much as large ones

  void add_rate(float rate) {
    bits = mix(bits, std::bit_cast<std::uint32_t>(rate));
    if (rate > 0) sum += std::log(double{rate});
  }
  void add_state(ByteView state) {
    bits = mix(bits, digest(state));
    for (std::size_t at = 0; at < state.size(); at += sizeof(double)) {
      double number = 0;
      std::memcpy(&number, &state[at], sizeof number);
      sum += std::asinh(number);
    }
  }
};

/// Restores states of each size, and adds those that are accepted.
void add_foreign_states(const auto& create, Answers& answers) {
  for (const double number : {0.5, 2.0, 0.0}) {
    const std::vector<double> numbers(7, number);
    const ByteView bytes = std::as_bytes(std::span(numbers));
    for (std::size_t size = 0; size <= bytes.size(); size += 4) {
      const auto controller = create(1.0);
      if (!controller->restore(bytes.first(size))) continue;
      answers.add_rate(static_cast<float>(size));
      answers.add_rate(
          controller->rate({.round = RoundId{30}, .local = 3, .loss = 0.001, .voters = 4}));
    }
  }
}

void add_course(const auto& create, const Course& course, Rng& rng, Answers& answers) {
  auto controller = create(course.rms);
  for (std::uint64_t call = 0; call < kCalls; ++call) {
    const Bytes state = controller->state();
    answers.add_state(state);
    if (call % 37 == 5) {
      controller = create(course.rms + 1);  // the parameters have moved
      if (!controller->restore(state)) FAIL("a saved state is refused");
    }
    answers.add_rate(controller->rate(draw_round(course, call, rng)));
  }
}

Answers answers_of(const Record& record) {
  Answers answers;
  Rng rng(9);
  for (const Horizon horizon : {Horizon::Rounds, Horizon::Open})
    for (const Statistic statistic : {Statistic::Local, Statistic::Cross})
      for (const Smoothness& smoothness : {Smoothness{}, Smoothness{250.0}, Smoothness{BySecant{}}})
        for (const Course& course : kCourses) {
          const RateSpec spec{record.controller, 0.01, smoothness, statistic, horizon};
          const auto create = [&](double rms) {
            const RunFacts facts{
                .parameter_rms = rms, .votes = record.votes, .start = record.start};
            return RateController::create(spec, kDimension, course.rounds, facts);
          };
          add_course(create, course, rng, answers);
          if (&course == kCourses) add_foreign_states(create, answers);
        }
  return answers;
}

/// The last bit of these functions depends on the library and the processor.
std::uint64_t libm_bits() {
  std::uint64_t bits = 0;
  Rng rng(1);
  for (int i = 0; i < 100'000; ++i) {
    const double x = 0.001 + 3 * double{rng.uniform()};
    for (const double y : {std::log(x), std::exp(-x), std::cos(x), std::atan(x)})
      bits = mix(bits, std::bit_cast<std::uint64_t>(y));
  }
  return bits;
}

TEST_CASE("each controller gives the recorded rates and saved states", "[core][optim]") {
  for (const Record& record : kRecords) {
    INFO("record " << &record - kRecords);
    CHECK(Approx(record.sum).epsilon(0).margin(1e-4) == answers_of(record).sum);
  }
}

TEST_CASE("the rates and saved states equal the recorded ones bit for bit", "[core][optim]") {
  if (libm_bits() != kLibmBits) SKIP("this machine's libm rounds differently");
  for (const Record& record : kRecords) {
    INFO("record " << &record - kRecords);
    CHECK(answers_of(record).bits == record.bits);
  }
}

}  // namespace signet::recorded_rates_test
