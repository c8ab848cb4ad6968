#pragma once

#include <cstdint>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// stop.early: plans a shorter run when the held-out loss has stopped falling. Sign steps do not
/// become shorter near a minimum, so the run first lowers its rate to 0.
class EarlyEnd {
 public:
  /// Takes the loss after `round` rounds, on `boards` boards. The plan begins `every` rounds later,
  /// so that it does not depend on how fast the boards have answered.
  void add(std::uint64_t round, double loss, std::uint64_t boards, std::uint64_t every);
  /// The planned number of rounds, or `most` if that is less.
  std::uint64_t rounds(std::uint64_t most) const;
  /// The factor for the rate of a round.
  double rate_share(std::uint64_t round) const;

  /// restore() fails with Corrupt.
  Bytes state() const;
  Status restore(ByteView state);

 private:
  struct Point {
    std::uint64_t round = 0, boards = 0;
    double loss = 0;
  };
  bool has_stalled() const;

  std::uint64_t from_ = 0;  // the first round with a lower rate; 0: no plan
  std::vector<Point> points_;
};

}  // namespace signet
