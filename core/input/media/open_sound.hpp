#pragma once

#include <functional>
#include <memory>

#include "core/input/bytes/byte_stream.hpp"
#include "core/sound/sound_reader.hpp"

namespace signet {

/// Opens the recording in `bytes`, which must outlive the reader. `before_waiting` is called
/// whenever a pipe has no data. Fails like it, and like SoundReader::open().
inline Result<std::unique_ptr<SoundReader>> open_sound(
    ByteStream& bytes, const std::function<Status()>& before_waiting = {}) {
  const auto next = [&bytes, before_waiting]() -> Result<Bytes> {
    if (before_waiting && bytes.idle())
      if (auto done = before_waiting(); !done) return done.error();
    return bytes.next();
  };
  return SoundReader::open({next, bytes.is_compressed() ? 0 : bytes.expected()});
}

}  // namespace signet
