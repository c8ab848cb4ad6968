#pragma once

#include <string>
#include <utility>

#include "core/platform/files/files.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/source_folder.hpp"

namespace signet::test {

/// `name` is relative to tests/golden.
inline std::string golden_file(const std::string& name) {
  return std::string(kSourceFolder) + "/tests/golden/" + name;
}

inline Bytes golden_bytes(const std::string& name) {
  auto file = read_file(golden_file(name));
  if (!file) FAIL(file.error().message);
  return *std::move(file);
}

}  // namespace signet::test
