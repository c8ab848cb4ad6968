#pragma once

#include <vector>

namespace signet {

/// A classifier's result on the samples of one class. Weighted boards give fractions.
struct ClassMistakes {
  double samples = 0, wrong = 0;
};

/// A classifier's result on some samples.
struct Mistakes {
  std::vector<ClassMistakes> classes = {};  ///< by label
  bool is_balanced = false;                 ///< all classes with samples weigh the same

  /// One minus the accuracy, or the balanced accuracy.
  double share() const;
  /// The same without those further mistakes that chance explains, compared with `other`: so many
  /// in a thousand samples of each class, and two more in all. Each counts with the weight of its
  /// own class, so a fault that may be missed does not excuse thousands of false alarms.
  double share_beyond_chance(const Mistakes& other, double in_thousand = 1) const;
};

}  // namespace signet
