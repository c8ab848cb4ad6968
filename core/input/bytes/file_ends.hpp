#pragma once

#include <cstddef>
#include <string>

#include "core/base/data_files.hpp"

namespace signet {

/// The first `lines` lines of a file, and a quarter as many of its last ones. Only a compressed
/// file is read as a whole. Fails like ByteStream, and with Full if these lines have over 4 MiB.
Result<Bytes> read_ends(const std::string& path, const DataFiles& files, std::size_t lines);

}  // namespace signet
