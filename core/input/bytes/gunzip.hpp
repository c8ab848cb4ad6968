#pragma once

#include <cstddef>
#include <memory>
#include <string>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"

namespace signet {

/// Limit of the expanded size. A small file can expand to a thousand times its size, which would
/// exhaust the memory of a board. Larger data must be stored uncompressed.
inline constexpr std::size_t kExpandedMax = std::size_t{1} << 30;

/// Highest compression ratio of deflate: 258 bytes from 2 bits (zlib, Technical Details).
inline constexpr std::size_t kDeflateRatioMax = 1032;

/// True if the bytes begin with the magic number of gzip (RFC 1952).
bool is_gzip(ByteView bytes);

/// Expands all members of a gzip file that arrives in pieces. Zero bytes may follow, as tapes and
/// block copies add them.
class Gunzipper {
 public:
  /// `file` only names it in errors.
  explicit Gunzipper(std::string file);
  ~Gunzipper();
  Gunzipper(const Gunzipper&) = delete;
  Gunzipper& operator=(const Gunzipper&) = delete;

  /// Decompresses a part of `packed`, to at most 256 KiB, and removes that part from it. The result
  /// is empty if more input is needed, or at the end. `last`: no input follows. Fails with
  /// Malformed (truncated or damaged) or Full (no memory for the decoder).
  Result<Bytes> expand(ByteView& packed, bool last);

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace signet
