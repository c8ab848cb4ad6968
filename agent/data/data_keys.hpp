#pragma once

#include <cstdint>
#include <string>

#include "agent/data/file_stamps.hpp"
#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

/// Identifies how this version of Signet reads data with these settings.
std::uint64_t settings_key(const DataSpec& spec, const std::string& shard,
                           const DataFiles& machine);

/// Identifies the contents of a file without reading it.
std::uint64_t file_key(const FileStamp& stamp);

}  // namespace signet
