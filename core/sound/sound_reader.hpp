#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// True if the bytes begin like a WAV, RF64, AU, FLAC, Ogg, MP3 or AIFF file.
bool is_sound(ByteView start);

/// A sound file or a pipe.
struct SoundBytes {
  std::function<Result<Bytes>()> next;  ///< returns the next bytes, and none at the end
  std::uint64_t size = 0;               ///< of all; 0: unknown
};

/// Decodes a recording to one channel (libsndfile). Uncompressed WAV, RF64 and AU are decoded while
/// they arrive; other files are held in memory. Errors do not name the file, except for those of
/// its bytes.
class SoundReader {
 public:
  /// Fails with Malformed (empty, damaged, an unknown format), Mismatch (too large, an impossible
  /// rate), or like `bytes`.
  static Result<std::unique_ptr<SoundReader>> open(SoundBytes bytes);
  virtual ~SoundReader() = default;

  std::size_t rate() const { return rate_; }  ///< in Hz
  /// The expected number of samples; none for an endless stream.
  std::optional<std::uint64_t> length() const { return length_; }
  /// The next samples, the mean of the channels with full scale at 1; none at the end. Fails with
  /// Malformed, or like the bytes.
  Result<std::vector<float>> next();
  /// The number of samples that next() has returned.
  std::uint64_t delivered() const { return delivered_; }
  /// After the end: the number of samples that the header states and the file lacks.
  std::uint64_t lacking() const { return stated_ > delivered_ ? stated_ - delivered_ : 0; }

 protected:
  /// At most this number of samples is decoded at once, for each channel.
  static constexpr std::size_t kBlock = 16384;

  /// `stated` is the length in the header, or 0.
  SoundReader(std::size_t rate, std::size_t channels, std::optional<std::uint64_t> length,
              std::uint64_t stated)
      : rate_(rate), channels_(channels), length_(length), stated_(stated) {}
  /// The values of the channels in turn.
  virtual Result<std::vector<float>> decode() = 0;

 private:
  std::size_t rate_, channels_;
  std::optional<std::uint64_t> length_;
  std::uint64_t stated_, delivered_ = 0;
};

}  // namespace signet
