#pragma once

#include <algorithm>
#include <cmath>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "core/base/random.hpp"
#include "core/rules/rotated_encoder.hpp"
#include "core/rules/rotated_state.hpp"
#include "core/rules/table.hpp"
#include "core/rules/tensor_shapes.hpp"
#include "core/signs/lane_sum.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {

/// A rule, its rate and five boards with its encoder. The loss of a board is half the squared
/// distance from its own optimum, so the fleet's optimum is their mean, weighted by the samples.
struct RotatedFleet {
  static constexpr std::size_t kBoards = 5, kUnits = 24;

  struct Board {
    Voter voter;
    std::unique_ptr<RotatedEncoder> encoder;
    std::vector<float> optimum;
  };
  using Tamper = std::function<void(std::size_t board, Voter& voter)>;
  using Spoil =
      std::function<void(std::size_t board, std::size_t step, std::vector<float>& gradient)>;

  explicit RotatedFleet(const std::string& lines = "", std::size_t inputs = 100)
      : job(job_of(lines, inputs)),
        dimension((inputs + 1) * kUnits),
        replica(random_values(dimension, 1), {}),
        rule(make_vote_rule(job, dimension)),
        rate(make_rate_controller(job, replica)) {
    const std::vector<float> common = random_values(dimension, 2);
    for (std::size_t j = 0; j < kBoards; ++j) {
      Board& board = boards.emplace_back();
      board.voter.id = AgentId{static_cast<std::uint32_t>(j + 1)};
      board.voter.name = "b" + std::to_string(j);
      board.voter.data.samples = j == 4 ? 500 : 1000;
      board.optimum = random_values(dimension, 3 + j);
      for (std::size_t i = 0; i < dimension; ++i) board.optimum[i] += common[i];
      restart(j);
    }
  }

  static Job job_of(const std::string& lines, std::size_t inputs) {
    auto parsed = parse_job(
        "name = 'rotated'\nvote.feedback = 'rotated'\nround.agents = 5\n"
        "stop.rounds = 60\ndata = { format = 'csv', classes = 24, label = 'y' }\n"
        "model = { input = [" +
            std::to_string(inputs) + "], layers = [{ type = 'dense', units = 24 }] }\n" + lines,
        "job");
    REQUIRE(parsed);
    return *parsed;
  }
  static std::vector<float> random_values(std::size_t count, std::uint64_t seed) {
    Rng rng(seed);
    std::vector<float> values(count);
    for (float& value : values) value = rng.uniform() - 0.5F;
    return values;
  }

  void restart(std::size_t j) {
    boards[j].encoder = std::make_unique<RotatedEncoder>(job, dimension);
  }

  VoteTerms terms() const {
    VoteTerms all = rule->terms(replica.next_round());
    all.step = rate->planned_rate(replica.next_round());
    return all;
  }

  /// False if the board has no vote.
  bool vote(std::size_t j) {
    Board& board = boards[j];
    std::vector<float> gradient(dimension), memory;
    const auto gradient_of = [&](std::size_t step, std::span<float> y) -> LocalGradient {
      for (std::size_t i = 0; i < dimension; ++i) gradient[i] = y[i] - board.optimum[i];
      if (spoil) spoil(j, step, gradient);
      return {gradient, 1, sum_of_squares(gradient)};
    };
    encoded = {replica.next_round(), 0, 0, {}};
    encoded.data_samples = board.voter.data.samples;
    board.encoder->use_terms(terms(), board.voter.id);
    const auto vector =
        board.encoder->take_steps(replica.parameters(), gradient_of, memory, encoded);
    if (vector.empty()) return false;
    board.encoder->encode(vector, mix(j, encoded.round.value), encoded);
    board.voter.signs = encoded.signs.signs;
    board.voter.vote.local = static_cast<float>(encoded.local);
    board.voter.vote.pattern = encoded.pattern;
    board.voter.vote.history = encoded.history;
    if (tamper) tamper(j, board.voter);
    return true;
  }

  /// The vote of board `lost` does not arrive, and board `deaf` gets no receipt.
  RoundOutcome play(std::size_t lost = kBoards, std::size_t deaf = kBoards) {
    const RoundId round = replica.next_round();
    std::vector<Voter*> voters;
    rule->open_round({});
    for (std::size_t j = 0; j < kBoards; ++j)
      if (vote(j) && j != lost) voters.push_back(&boards[j].voter);
    for (Voter* voter : voters) rule->add(*voter, 1);
    RoundOutcome outcome = rule->close(round, voters, true);
    record_verdicts(voters, outcome.notes);
    last_rate = rate->rate(outcome.statistics);
    replica.apply(last_rate, outcome.majority.signs, {});
    const VoteReceipt receipt = terms().receipt;
    for (std::size_t j = 0; j < kBoards; ++j)
      if (j != deaf && receipt.counted.contains(boards[j].voter.id))
        boards[j].encoder->use_counted(std::make_shared<const CountedVote>(
            CountedVote{round, receipt.unit, receipt.worth, outcome.majority.signs}));
    for (const Note& note : outcome.notes) log += note.text + "\n";
    if (terms().reset == round.next()) resets.push_back(round.value + 1);
    return outcome;
  }
  void play_until(std::uint64_t round) {
    while (replica.next_round().value < round) play();
  }

  RotatedState saved() const {
    RotatedState state(shapes_of_layers(job.model), job.seed);
    REQUIRE(state.restore(rule->state({}).joined()));
    return state;
  }

  /// The rms of the distance from the optimum of the boards from `first` on. It begins at 0.43.
  double error(std::size_t first = 0) const {
    double squares = 0;
    for (std::size_t i = 0; i < dimension; ++i) {
      double sum = 0, samples = 0;
      for (const Board& board : std::span(boards).subspan(first)) {
        sum += static_cast<double>(board.voter.data.samples) * double{board.optimum[i]};
        samples += static_cast<double>(board.voter.data.samples);
      }
      squares += std::pow(double{replica.parameters()[i]} - sum / samples, 2);
    }
    return std::sqrt(squares / static_cast<double>(dimension));
  }

  Job job;
  std::size_t dimension;
  Replica replica;
  std::unique_ptr<VoteRule> rule;
  std::unique_ptr<RateController> rate;
  std::vector<Board> boards;
  Tamper tamper;  ///< changes a vote on its way
  Spoil spoil;    ///< changes a gradient

  EncodedVote encoded;  ///< the last vote of any board
  float last_rate = 0;
  std::string log;
  std::vector<std::uint64_t> resets;
};

}  // namespace signet::test
