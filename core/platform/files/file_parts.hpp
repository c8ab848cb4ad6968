#pragma once

#include <span>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Like write_file_atomically(), or with `is_public` like write_public_file(), for a content that
/// lies in several places of the memory.
Status write_file_parts(const std::string& path, std::span<const ByteView> parts, bool is_public);

}  // namespace signet
