#pragma once

#include <cstdint>
#include <vector>

#include "core/predict/evaluation/quality.hpp"

namespace signet {

/// How a result compares with that of the trivial answer.
enum class Verdict {
  Unknown,  ///< there is no result, or no trivial answer that could be beaten
  Better,
  FindsRareClasses,  ///< it is no more accurate, but has a clearly higher mean recall
  HardlyBetter,      ///< the difference is so small that it may be chance
  NoBetter,
};

/// The lead over the trivial accuracy that counts as clear.
enum class Margin {
  Usual,
  BestOfMany,  ///< twice as much, because one of several rounds or boards is often lucky
};

/// Compares the accuracy, or else the mean error, or else the loss. A model is also better if it is
/// so on half of the boards, so that one large or wrong board vetoes nothing.
Verdict verdict_of(const Quality& quality, Margin margin);
/// True unless a run's model is known to be no better, or hardly better, than the trivial answer.
/// The boards' adapted models count as well.
bool is_useful(const Quality& quality, Margin margin);

/// The margin for the result of a run. If that is of an earlier model, it was the best of many.
inline Margin margin_for(const Quality& quality) {
  return quality.is_earlier ? Margin::BestOfMany : Margin::Usual;
}
inline Verdict verdict_of(const Quality& quality) {
  return verdict_of(quality, margin_for(quality));
}
inline bool is_useful(const Quality& quality) {
  return is_useful(quality, margin_for(quality));
}

/// The word in JSON, such as "no_better"; "" for Unknown.
const char* to_string(Verdict verdict);

/// The losses of a run's evaluations, which show whether more rounds would help.
class LossCurve {
 public:
  enum class Trend { Unknown, Falling, Level, Rising };

  /// Replaces the evaluations from the same round on. Memory is bounded.
  void add(const Evaluated& evaluation);
  /// Rising: the last loss is clearly above the lowest. Falling: it is not, and is clearly below
  /// the loss after half of the rounds.
  Trend trend() const;
  /// The round with the lowest loss. Needs a trend.
  std::uint64_t lowest_round() const;

 private:
  struct Point {
    std::uint64_t round;
    double loss;
  };
  std::vector<Point> points_;
};

/// Adds a warning unless the result is clearly better than the trivial answer, with advice that
/// fits `curve`, and one if it is clearly worse than that of the starting model.
void add_warnings(Quality& quality, const LossCurve& curve = {});

}  // namespace signet
