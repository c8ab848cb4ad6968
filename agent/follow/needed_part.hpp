#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "agent/follow/followed_path.hpp"

namespace signet {

/// The part of a log that a follower parses at its start, and for a new model.
struct NeededPart {
  std::vector<std::string> earlier = {};  ///< the files before the current one, oldest first
  /// The rows in so many bytes of the current file are not needed, except for its first ones.
  std::uint64_t passed_bytes = 0;
};

/// A watcher needs the rows that it has not scored, the weeks before them in which it looks for
/// faults and for the logger's rests, and the rows that their answers depend on. `earlier` has all
/// files of the log before `current`.
///
/// The times of a few dozen rows show where that part begins. If one of these times is unknown or
/// out of order, all later rows are included. A resampled log is needed as a whole, because the
/// state of a sensor may be of any age.
NeededPart part_to_watch(const FollowedPath& followed, std::vector<std::string> earlier,
                         const std::string& current);

}  // namespace signet
