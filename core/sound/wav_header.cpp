#include "core/sound/wav_header.hpp"

#include <cstring>
#include <string_view>

#include "core/data/array.hpp"

namespace signet {
namespace {

bool has_tag(ByteView bytes, std::size_t at, std::string_view tag) {
  return at + tag.size() <= bytes.size() && std::memcmp(&bytes[at], tag.data(), tag.size()) == 0;
}

void read_format_chunk(ByteView chunk, WavHeader& header) {
  constexpr std::uint16_t extensible = 0xfffe;
  const auto word = [&](std::size_t at) { return load_number<std::uint16_t>(&chunk[at], false); };
  if (chunk.size() < 16) return;
  header.encoding = word(0) == extensible && chunk.size() >= 26 ? word(24) : word(0);
  header.channels = word(2);
  header.rate = load_number<std::uint32_t>(&chunk[4], false);
  header.frame_bytes = word(12);
  header.bits = word(14);
}

}  // namespace

bool is_wav(ByteView start) {
  return has_tag(start, 0, "RIFF") && has_tag(start, 8, "WAVE");
}

std::optional<WavHeader> read_wav_header(ByteView start) {
  // arecord, sox and ffmpeg write a length from here on while they record; others write 0.
  constexpr std::uint64_t unknown_from = 0x7fff0000;
  const std::uint64_t whole = load_number<std::uint32_t>(&start[4], false);
  WavHeader header;
  for (std::size_t at = 12; at + 8 <= start.size();) {
    const std::uint64_t size = load_number<std::uint32_t>(&start[at + 4], false);
    const std::size_t body = at + 8;
    if (has_tag(start, at, "data")) {
      header.data_offset = body;
      const bool unknown =
          size >= unknown_from || (size == 0 && (whole <= body || whole >= unknown_from));
      if (!unknown) header.data_bytes = size;
      return header;
    }
    if (size > start.size() - body) break;
    const ByteView chunk = start.subspan(body, static_cast<std::size_t>(size));
    if (has_tag(start, at, "fmt ")) read_format_chunk(chunk, header);
    at = body + chunk.size() + chunk.size() % 2;
  }
  return std::nullopt;
}

}  // namespace signet
