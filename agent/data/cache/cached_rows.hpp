#pragma once

#include <cstdint>

#include "agent/data/cache/cached_clips.hpp"
#include "agent/data/cache/record_log.hpp"
#include "core/input/reading_cache.hpp"

namespace signet {

/// ReadingCache::read() for the file with this key. The cache has the rows as the format gives
/// them, so all steps see the same rows as without it. The start of a table is always parsed,
/// because its columns depend on earlier files. `clips` is null unless the file is a sound.
Status read_cached_rows(RecordLog& log, std::uint64_t key, CachedClips* clips, Reading& reading,
                        RowSink& sink, const ReadingCache::Parse& parse);

}  // namespace signet
