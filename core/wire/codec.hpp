#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// Frames of a message: a header and up to two raw frames.
inline constexpr std::size_t kFramesMax = 3;
/// Limit of a header in bytes. The largest are hello and welcome, with statistics per feature or a
/// job.
inline constexpr std::size_t kHeaderMax = std::size_t{4} << 20;
/// Limit in bytes of names and texts for people. decode() truncates longer texts, as they go into
/// logs.
inline constexpr std::size_t kTextMax = 2000;
/// Snapshots and files are sent in chunks of so many bytes, or in pieces of them.
inline constexpr std::size_t kChunkBytes = std::size_t{64} << 10;

inline std::uint32_t chunks_of(std::size_t bytes) {
  return static_cast<std::uint32_t>(
      std::max<std::size_t>(1, (bytes + kChunkBytes - 1) / kChunkBytes));
}
/// At most `bytes_max` bytes of a chunk of `all` (0: no limit), without the first `skip`.
inline ByteView piece_of(ByteView all, std::uint32_t chunk, std::uint32_t skip,
                         std::uint32_t bytes_max) {
  const auto within = [&all](std::uint64_t at) {
    return static_cast<std::size_t>(std::min<std::uint64_t>(at, all.size()));
  };
  const std::uint64_t start = std::uint64_t{chunk} * kChunkBytes;
  const std::size_t end = within(start + kChunkBytes), from = std::min(within(start + skip), end);
  return all.subspan(from,
                     bytes_max == 0 ? end - from : std::min<std::size_t>(bytes_max, end - from));
}

/// Limit of updates in the answer to one catch-up request. It bounds the queue of a slow reader;
/// the agent uses it to see when to send the next request.
inline constexpr std::size_t kCatchUpBatch = 8;

/// Largest frame in bytes for a model of this dimension. The transport rejects larger ones.
std::size_t frame_max(std::size_t dimension);

/// Encodes the header frame first, then copies the raw frames from the message's views.
std::vector<Bytes> encode(const Message& message);

/// Decodes untrusted bytes. Copies the header to aligned memory and verifies it before any field is
/// read. Raw frames are not copied: the result has views of them. Fails with Malformed if there are
/// no frames, too many or too large ones, an unknown identifier, a header that fails verification,
/// a number outside of its enumeration, or raw frames that do not suit the message.
Result<Message> decode(std::span<const ByteView> frames);

}  // namespace signet
