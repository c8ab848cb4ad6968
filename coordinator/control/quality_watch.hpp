#pragma once

#include <deque>

#include "coordinator/round/round_machine.hpp"
#include "core/predict/quality.hpp"

namespace signet {

/// Collects the evaluations and losses of a run, and says whether its model is any good.
class QualityWatch {
 public:
  explicit QualityWatch(const Job& job);

  /// Continues with what an earlier process saved.
  void restore(Quality saved) { last_ = std::move(saved); }
  /// The starting model's result on the test data.
  void add_start(const Quality& result);
  /// An evaluation on the test data.
  void add_test(RoundId round, Quality result);
  /// An evaluation by boards: the machine's held_out().
  void add_held_out(RoundId round, const RoundMachine& machine);
  /// The mean training loss of a round; NaN if nobody voted.
  void add_round(RoundId round, double loss);

  /// The last evaluation with the worst board and all warnings.
  Quality quality(const RoundMachine& machine) const;
  /// The same, but without an evaluation of another model than the current one.
  Quality current_quality(const RoundMachine& machine) const;

 private:
  Quality start_only() const;
  Quality with_warnings(Quality quality) const;

  bool classifies_, balanced_, windows_;
  Quality last_;
  std::deque<double> losses_;  // of the last rounds
};

/// For the state file.
Bytes saved_quality(const Quality& quality);
/// No bytes are a Quality without figures. Fails with Corrupt.
Result<Quality> read_quality(ByteView saved);

}  // namespace signet
