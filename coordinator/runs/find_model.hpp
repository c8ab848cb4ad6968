#pragma once

#include <string>

namespace signet {

/// The present path of a model file of `run`, whose state file says that it was written to `saved`.
/// The folder with both files may have been moved or copied since, and a later run may have given
/// the model a dated name. "" if `saved` is empty, or the file is gone.
std::string find_model(const std::string& state_file, const std::string& saved,
                       const std::string& run);

}  // namespace signet
