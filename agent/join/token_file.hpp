#pragma once

#include <string>
#include <vector>

#include "core/base/result.hpp"
#include "core/identity/token.hpp"

namespace signet {

/// The path of signet-token.txt or signet-token in the first of `folders` that has one. Fails with
/// Missing.
Result<std::string> find_token_file(const std::vector<std::string>& folders);

/// Fails like read_file() and parse_token(), naming the path.
Result<JoinToken> read_token_file(const std::string& path);

/// Overwrites the file before deleting it, because FAT keeps the content of deleted files. Fails
/// like PlainFile.
Status erase_token_file(const std::string& path);

}  // namespace signet
