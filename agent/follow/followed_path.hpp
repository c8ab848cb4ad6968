#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "agent/follow/file_state.hpp"
#include "core/base/data_files.hpp"
#include "core/data/settings/spec.hpp"
#include "core/predict/answer_stream.hpp"

namespace signet {

/// The number of earlier rows whose predictions the answer for a row depends on. The service
/// predicts them again at its start, and for a new model.
inline std::uint64_t rows_recalled(const DataSpec& spec) {
  return AnswerStream::rows_remembered(spec.series);
}

/// The least length of the old lines before the first new one, and a generous length of a line.
inline constexpr std::uint64_t kRowContextBytes = 1 << 20, kLongLineBytes = 512;

/// What decides how far back a watcher has to read.
struct WatchedRows {
  std::optional<std::int64_t> scored_ms = {};  ///< the time of the last row that it has scored
  std::uint64_t silence_rows = 0;              ///< the most that it takes to find a dead column
};

/// The beginning of a file whose rows the service has seen before.
struct KnownPart {
  std::uint64_t lines = 0;
  bool has_more = true;      ///< other rows follow
  bool is_reversed = false;  ///< the file has its newest row first
};

/// The data that a service follows.
struct FollowedPath {
  std::string path;  ///< a file, a folder or a pattern; it need not exist yet
  DataSpec spec;
  DataFiles files;
  std::function<void(const std::string& text)> warn;
  std::function<KnownPart(const std::string& path)> known_part = [](const std::string& /*path*/) {
    return KnownPart();
  };
  std::function<WatchedRows()> watched = {};  ///< only for a watcher
};

}  // namespace signet
