#pragma once

#include <cstdint>
#include <optional>
#include <vector>

namespace signet {

/// Figures of a simulated round.
struct TraceRow {
  std::uint64_t round = 0;  ///< from 0
  double rate = 0;          ///< eta of this round
  double train_loss = 0;    ///< mean over the agents, at the parameters before the step
  double margin = 0;        ///< mean vote margin in [0, 1]; 0 for methods without votes
  std::optional<double> test_accuracy, test_loss;  ///< after the step, if it was evaluated
};

/// Results of a simulation, equal for sign voting and the baselines.
struct Trace {
  std::vector<TraceRow> rows;
  std::optional<double> test_accuracy, test_loss;  ///< final results; none without test data
  /// Mean training loss of the last twentieth of the rounds, but at least one.
  double train_loss = 0;
  /// A loss or parameter is not finite, or train_loss is above that of the first round.
  bool diverged = false;
  std::uint64_t digest = 0;  ///< of the final parameters
  std::uint64_t rounds = 0;
  /// Data sent and received per agent over the whole run: mean over the agents, without message
  /// headers.
  std::uint64_t bytes_up_per_agent = 0, bytes_down_per_agent = 0;
  std::optional<std::uint64_t> carry_from;  ///< the first round of votes with a carry
  std::uint64_t samples = 0;                ///< gradients of single samples, summed over all agents
};

/// Computes the members that follow from the rows: rounds, train_loss, and diverged if a loss shows
/// it. The caller must check the parameters.
void finish(Trace& trace);

}  // namespace signet
