#pragma once

#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/predict/evaluation/quality.hpp"

namespace signet {

/// The last evaluation of a run in its state file, with all that its model file needs.
struct SavedQuality {
  Quality quality;
  bool comparable = false;                ///< see BoardsJudged::enough; true for test data
  std::vector<double> error_counts = {};  ///< see HoldoutResult
};

Bytes pack_quality(const SavedQuality& saved);
/// No bytes are a quality without figures. Fails with Corrupt.
Result<SavedQuality> unpack_quality(ByteView bytes);

}  // namespace signet
