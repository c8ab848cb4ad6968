#pragma once

#include <cstdint>
#include <string>

#include "coordinator/store/sqlite_handle.hpp"
#include "core/base/result.hpp"

// Internal to coordinator/store: the schema of state files, and migration of older ones.

namespace signet {

inline constexpr std::uint32_t kStateApplicationId = 0x5369676e;  ///< "Sign"

/// The current version of state files: the number of migration steps.
std::uint32_t state_version();

// Tables that are made when they are first needed. Releases that do not know them pass over them,
// and go on with the run: they take no new version.
inline constexpr const char* kCreateEnding =
    "CREATE TABLE IF NOT EXISTS ending (id INTEGER PRIMARY KEY CHECK (id = 1),"
    " how INTEGER NOT NULL, why TEXT NOT NULL, next_round INTEGER NOT NULL, model TEXT NOT NULL)";
inline constexpr const char* kBlobColumns =
    "(id INTEGER PRIMARY KEY CHECK (id = 1), state BLOB NOT NULL)";

/// Checks the first 100 bytes of a file (SQLite's file format, section 1.3) without SQLite, which
/// could create files beside it or roll back a journal. Succeeds if there is no file, or a state
/// file of this or an older version. Fails with Mismatch, naming the type of the file, or like
/// read_file().
Status check_is_state_file(const std::string& path);

/// Migrates a new or old file to state_version(). Each step is a transaction, so that a crash
/// leaves a valid version. Fails with Mismatch if the file is newer.
Status migrate(SqliteHandle& file);

}  // namespace signet
