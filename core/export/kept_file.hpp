#pragma once

#include <functional>
#include <string>

#include "core/base/result.hpp"

namespace signet {

/// Calls `replace`, which replaces the file at `path` atomically, and keeps the old file as
/// `earlier`, which must not exist. A failure changes nothing.
Status replace_keeping(const std::string& path, const std::string& earlier,
                       const std::function<Status()>& replace);

}  // namespace signet
