#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <string>

#include "agent/follow/followed_path.hpp"
#include "core/input/stream.hpp"

namespace signet {

/// Remembers the recent samples of a log by their times and inputs, to find them in a file that was
/// edited, saved by a spreadsheet, or copied.
class KnownRows {
 public:
  void add(const SamplePlace& place);

  /// Reads the table at `path` while `goes_on` is true. A file that cannot be read has no known
  /// part.
  KnownPart find_in(const std::string& path, const DataSpec& spec, const DataFiles& files,
                    const std::function<bool()>& goes_on) const;

 private:
  std::deque<std::uint64_t> marks_;
};

}  // namespace signet
