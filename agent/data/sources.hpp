#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "agent/data/file_stamps.hpp"
#include "core/input/load.hpp"

namespace signet {

/// Hash of the names, sizes and modification times of the training files at `path`. Does not read
/// the files.
std::uint64_t stamp_of_sources(const std::string& format, const std::string& path);

/// Stamps of the folders with the training pictures at `path`. They change when a picture is added
/// or removed.
std::vector<FileStamp> stamps_of_folders(const std::string& path);

/// All settings that affect the result of load_dataset(), as a text.
std::string spec_key(const DataSpec& spec);

}  // namespace signet
