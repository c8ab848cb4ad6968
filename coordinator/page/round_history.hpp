#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/base/ids.hpp"

namespace signet {

/// Figures of a closed round.
struct RoundFigures {
  RoundId round;
  double rate = 0;
  double train_loss = 0;  ///< NaN if nobody voted
  double margin = 0;      ///< mean margin of the majorities as a share of the votes; NaN if unknown
  double elapsed_s = 0;   ///< training time at its end, over all restarts
  std::uint32_t voters = 0, abstained = 0, refused = 0;
};

/// Successive rounds as a point of a chart. Values are means unless stated otherwise.
struct HistoryPoint {
  std::uint64_t first = 0, count = 0;  ///< first round and number of rounds
  double rate = 0;
  double train_loss = 0, margin = 0;  ///< NaN if unknown for all rounds
  double elapsed_s = 0;               ///< at the end of the last round
  double voters = 0;
  std::uint64_t abstained = 0, refused = 0;  ///< sums
  std::uint64_t last = 0;  ///< last round; a long run lacks some of those before it
};

/// Stores all rounds of a run in limited memory. Each point covers a span of round numbers of the
/// same length, which doubles when there are kPointsMax points. The newest rounds are also stored
/// individually.
class RoundHistory {
 public:
  static constexpr std::size_t kPointsMax = 400, kNewestMax = 200;

  /// Rounds must be in order, and may have gaps. Cost: O(1) on average.
  void add(const RoundFigures& figures);

  const std::vector<HistoryPoint>& points() const { return points_; }
  std::vector<HistoryPoint> newest() const;  ///< one point per round, in order
  /// The mean training loss of the first ten rounds with votes; 0 without any.
  double first_loss() const { return first_loss_; }

 private:
  bool same_span(const HistoryPoint& a, const HistoryPoint& b) const {
    return a.first / per_point_ == b.first / per_point_;
  }
  void append(const HistoryPoint& point);

  double first_loss_ = 0;
  std::uint32_t first_losses_ = 0;
  std::vector<HistoryPoint> points_;
  std::vector<HistoryPoint> newest_;  // a ring buffer
  std::size_t oldest_ = 0;            // index in newest_ if it is full
  std::uint64_t per_point_ = 1;       // number of rounds per point
};

}  // namespace signet
