// The keys of agent.toml that `signet set` may change. Each does little more than a job can do
// already. The board checks this list itself, because it must not trust the coordinator.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace signet::config {

inline constexpr std::size_t kBoardBatchMax = 65536, kBoardThreadsMax = 256;

inline constexpr const char* kBoardSettingKeys =
    "data.encoding, data.rename.COLUMN, data.paths.JOB, training.batch, training.threads and "
    "coordinator";

struct BoardSetting {
  enum class Kind { Encoding, Rename, JobPath, Batch, Threads, Address };

  Kind kind = Kind::Encoding;
  std::string name = {};   ///< the column or the job in the key
  std::size_t number = 0;  ///< the value of Batch and Threads
};

/// An empty `value` clears the key. Fails with Denied for another key, and with Malformed for a
/// wrong value.
Result<BoardSetting> parse_board_setting(std::string_view key, std::string_view value);

}  // namespace signet::config
