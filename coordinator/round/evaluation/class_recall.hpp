// Which classes a model knows, and which ones a later model has lost.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "coordinator/round/evaluation/holdout_result.hpp"

namespace signet {

struct ClassRecall {
  std::string name;
  std::optional<double> recall = {};     ///< none: it was measured on fewer than kGroupMin samples
  std::vector<std::string> boards = {};  ///< the first few that have measured it

  bool operator==(const ClassRecall&) const = default;
};

/// The recall of each label on all boards, without names. Older agents count with their held-out
/// samples.
std::vector<ClassRecall> recalls_of(const BoardHoldouts& boards);

/// The classes that an `earlier` model knew, and that `now` are absent, not measured or below half
/// their recall: "the class 'clog' of 'cellar' is absent". "" if there are none.
///
/// A model knows the classes with a recall of at least a quarter; one without any measurement knows
/// all its classes.
std::string lost_classes(std::span<const ClassRecall> earlier, std::span<const ClassRecall> now);

}  // namespace signet
