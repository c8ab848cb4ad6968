#pragma once

#include <ctime>
#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace signet {

/// "run.2026-12-17-210842.json" for "run.json", in local time. The name for an earlier version of a
/// file that is kept.
std::string dated_name(const std::string& path, std::time_t time);
/// True for such a name.
bool is_dated_name(std::string_view path);

/// An unused dated name for the file at `path`, from its last change. Fails with Missing if there
/// is no file.
Result<std::string> free_dated_name(const std::string& path);
/// Renames the file at `path` to its free_dated_name() and returns the new name; "" if there is no
/// file. Fails like rename_file().
Result<std::string> keep_under_date(const std::string& path);

}  // namespace signet
