#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

#include "coordinator/store/store.hpp"

namespace signet {

struct SqliteOptions {
  /// > 0: simulates a full disk at this number of pages, and at the same number of bytes in the
  /// journal.
  std::int64_t pages_max = 0;
  /// Time to wait for a file that another process has locked. `signet status` locks the file of a
  /// run without a coordinator while it reads.
  std::chrono::milliseconds lock_wait{2000};
};

/// Store::open() with options.
Result<std::unique_ptr<Store>> open_sqlite_store(const std::string& path, Durability durability,
                                                 const SqliteOptions& options);

}  // namespace signet
