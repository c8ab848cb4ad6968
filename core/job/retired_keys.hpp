// Releases up to 0.11 had the voting rule "unequal", with noise, a remainder and local steps of its
// own. Its keys are in stored jobs and in users' files, and are taken out before the other keys are
// read.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "core/config/document.hpp"

namespace signet {

struct RetiredKey {
  std::string path;
  std::size_t line = 0;
  /// Why a new run cannot have this value, and the remedy. Empty if the value had no effect.
  std::string refusal;
};

/// Removes the retired keys and values from the document of a job. If one of them had an effect,
/// the rest is a job for the plain majority, with the same data and model.
std::vector<RetiredKey> take_retired_job_keys(config::Table& document);

}  // namespace signet
