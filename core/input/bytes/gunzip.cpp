#include "core/input/bytes/gunzip.hpp"

#include <algorithm>
#include <utility>

#include <zlib.h>

#include "core/base/error.hpp"

namespace signet {
namespace {

constexpr std::size_t kGunzipStep = std::size_t{1} << 18;

}  // namespace

// Not in an anonymous namespace, because Gunzipper::State has such a member.
namespace gunzip_detail {

/// RAII wrapper of zlib's decoder.
class Inflater {
 public:
  Inflater() : ready_(inflateInit2(&stream_, MAX_WBITS + 16) == Z_OK) {}  // 16: gzip and only gzip
  ~Inflater() {
    if (ready_) inflateEnd(&stream_);
  }
  Inflater(const Inflater&) = delete;
  Inflater& operator=(const Inflater&) = delete;

  bool ready() const { return ready_; }
  const char* message() const { return stream_.msg != nullptr ? stream_.msg : "bad stream"; }
  void restart() { inflateReset(&stream_); }

  /// Decodes from `input` to `output` and removes the processed parts from both.
  int step(ByteView& input, std::span<std::byte>& output) {
    // zlib uses 32-bit sizes; 1 GiB at a time is within this limit on all machines.
    const auto in = static_cast<uInt>(std::min(input.size(), std::size_t{1} << 30));
    const auto out = static_cast<uInt>(std::min(output.size(), std::size_t{1} << 30));
    // zlib does not modify its input; builds without ZLIB_CONST need the cast.
    stream_.next_in = const_cast<Bytef*>(reinterpret_cast<const Bytef*>(input.data()));
    stream_.next_out = reinterpret_cast<Bytef*>(output.data());
    stream_.avail_in = in;
    stream_.avail_out = out;
    const int code = inflate(&stream_, Z_NO_FLUSH);
    input = input.subspan(in - stream_.avail_in);
    output = output.subspan(out - stream_.avail_out);
    return code;
  }

 private:
  z_stream stream_{};
  bool ready_;
};

}  // namespace gunzip_detail

using gunzip_detail::Inflater;

struct Gunzipper::State {
  std::string file;
  Inflater inflater;
  bool begun = false, member_over = false;
  std::uint64_t used = 0;

  /// True if there is another gzip member. Skips zeros after the last one.
  Result<bool> next_member(ByteView& packed, bool last) {
    if (!member_over) return true;
    while (!packed.empty() && packed.front() == std::byte{0}) packed = packed.subspan(1);
    if (packed.empty()) return false;
    // The second byte of the magic number may be in the next piece.
    const bool sound = packed.size() > 1 ? is_gzip(packed) : !last;
    if (!sound)
      return error_in({file}, ErrorKind::Malformed,
                      "unexpected bytes follow the end of the gzip data",
                      "the file is damaged: copy it again", Cause::Damaged);
    inflater.restart();
    member_over = false;
    return true;
  }
};

Gunzipper::Gunzipper(std::string file) : state_(std::make_unique<State>()) {
  state_->file = std::move(file);
}
Gunzipper::~Gunzipper() = default;

Result<Bytes> Gunzipper::expand(ByteView& packed, bool last) {
  State& state = *state_;
  if (!state.inflater.ready())
    return error_in({state.file}, ErrorKind::Full, "not enough memory to decompress it",
                    "free some memory and try again");
  const auto more = state.next_member(packed, last);
  if (!more) return more.error();
  if (!*more) return Bytes();
  Bytes expanded(kGunzipStep);
  std::span<std::byte> output = expanded;
  const std::size_t before = packed.size();
  const int code = state.inflater.step(packed, output);
  state.used += before - packed.size();
  expanded.resize(expanded.size() - output.size());
  if (code == Z_STREAM_END) {
    state.member_over = true;
  } else if (code != Z_OK && code != Z_BUF_ERROR) {
    return error_in({state.file}, ErrorKind::Malformed,
                    "the gzip data are damaged near byte " + std::to_string(state.used) + " (" +
                        state.inflater.message() + "): copy it again",
                    "", Cause::Damaged);
  } else if (last && packed.empty() && expanded.empty()) {
    return error_in({state.file}, ErrorKind::Malformed,
                    "the gzip data end too early, after " + std::to_string(state.used) + " bytes",
                    "the file is truncated: copy it again", Cause::Truncated);
  }
  return expanded;
}

bool is_gzip(ByteView bytes) {
  return bytes.size() >= 2 && bytes[0] == std::byte{0x1f} && bytes[1] == std::byte{0x8b};
}

}  // namespace signet
