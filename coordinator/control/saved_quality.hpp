#pragma once

#include <vector>

#include "coordinator/round/evaluation/class_recall.hpp"
#include "core/base/bytes.hpp"
#include "core/base/mistakes.hpp"
#include "core/base/result.hpp"
#include "core/predict/evaluation/quality.hpp"

namespace signet {

/// Who has evaluated one model of a run, and how well it knows its classes.
struct Coverage {
  std::uint64_t round = 0;
  std::uint64_t boards = 0;  ///< 0: test data, or not known
  std::vector<ClassRecall> classes = {};
  std::vector<std::string> absent = {};  ///< some of BoardsJudged::absent
  /// By label, on the evaluated samples. Empty if classes are not counted, or were not saved.
  std::vector<ClassMistakes> mistakes = {};
  std::vector<std::string> unmeasured = {};  ///< see Evaluations::unmeasured()
};

/// The last evaluation of a run in its state file, with all that its model file needs.
struct SavedQuality {
  Quality quality;
  bool comparable = false;                ///< see BoardsJudged::enough; true for test data
  std::vector<double> error_counts = {};  ///< see HoldoutResult
  Coverage last = {}, best = {};
  /// With `is_earlier` if the run is done, and offers this model.
  Quality best_quality = {};
  std::uint64_t complete_round = 0;  ///< of the last evaluation by all boards; 0: not known
};

Bytes pack_quality(const SavedQuality& saved);
/// No bytes are a quality without figures. Fails with Corrupt.
Result<SavedQuality> unpack_quality(ByteView bytes);

}  // namespace signet
