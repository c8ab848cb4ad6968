#pragma once

// The rules by which a board takes or declines a model; docs/rules.md gives their reasons.

#include <cstddef>
#include <cstdint>
#include <optional>

#include "core/base/mistakes.hpp"
#include "core/wire/model_messages.hpp"

namespace signet {

/// A comparison on fewer samples than this shows next to nothing.
inline constexpr std::size_t kComparedSamplesMin = 20;

/// Two models on the same samples.
struct Comparison {
  std::size_t samples = 0;
  double error = 0, old_error = 0;            ///< means
  Mistakes mistakes = {}, old_mistakes = {};  ///< of classifiers, which are judged by these
  bool is_of_trainer = false;                 ///< the errors are losses of an external model
  std::optional<double> first_loss = {};      ///< their scale; see ModelOffer
};

/// All that a board knows about a new model and the old one.
struct Evidence {
  bool forced = false;
  bool may_be_noise = false;  ///< see doubt_of_learning()
  bool has_rival = false;     ///< a model of the same task is in use, and does not yield
  /// The board cannot read its data, and would lose a model that it took with them, or one that
  /// fits its columns.
  bool needs_data = false;
  /// On held-out samples, which neither model has trained on; with periods, on all normal ones.
  Comparison compared = {};
  /// The board's samples now, and when it took the old model.
  std::optional<std::uint64_t> samples = {}, old_samples = {};
  /// The old model fails on the present samples. This is only measured if it can decide.
  bool old_is_useless = false;
  /// Unmarked rows may then be faults, so the better model may seem to make more mistakes.
  bool has_periods = false;
  /// The held-out error of the night on which the old model was taken, and the new model's in the
  /// same unit; see good_night.hpp. None if the board does not compare nights.
  std::optional<double> good_night = {}, tonight = {};
  OfferReview review = OfferReview::None;
  bool is_holding = false;  ///< the board has declined the last model after a worse night

  bool is_compared() const { return !forced && compared.samples >= kComparedSamplesMin; }
};

enum class Decision {
  Take,
  Wait,  ///< for the board's data
  WaitForOthers,
  DeclineNoise,
  DeclineWorse,
  DeclineWorseNight,
  DeclineFewSamples,
  DeclineLikeOthers,
};

/// True if tonight's error is far above that of the good night, unless only the new model is that
/// bad. During a hold, it stays true until the old model is right again.
bool is_worse_night(const Evidence& evidence);

Decision decide(const Evidence& evidence);

}  // namespace signet
