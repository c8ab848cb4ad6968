#include "core/sound/sound_header.hpp"

#include <algorithm>
#include <cstring>
#include <string_view>

#include "core/data/array.hpp"

namespace signet {
namespace {

/// arecord, sox and ffmpeg write a length from here on while they record; others write 0.
constexpr std::uint64_t kUnknownFrom = 0x7fff0000;

bool has_tag(ByteView bytes, std::size_t at, std::string_view tag) {
  return at + tag.size() <= bytes.size() && std::memcmp(&bytes[at], tag.data(), tag.size()) == 0;
}

bool is_wav(ByteView start) {
  return (has_tag(start, 0, "RIFF") || has_tag(start, 0, "RF64") || has_tag(start, 0, "BW64")) &&
         has_tag(start, 8, "WAVE");
}

/// The first byte of the header's length is no text, so that a table cannot look like this.
bool is_au(ByteView start) {
  return has_tag(start, 0, std::string_view(".snd\0", 5));
}

SampleCoding wav_coding(std::uint16_t number, std::size_t bits) {
  switch (number) {
    case 1: return bits == 8 ? SampleCoding::Unsigned : SampleCoding::Signed;
    case 3: return SampleCoding::Float;
    case 6: return SampleCoding::ALaw;
    case 7: return SampleCoding::MuLaw;
    default: return SampleCoding::Other;
  }
}

void read_format_chunk(ByteView chunk, SoundHeader& header) {
  constexpr std::uint16_t extensible = 0xfffe;
  const auto word = [&](std::size_t at) { return load_number<std::uint16_t>(&chunk[at], false); };
  if (chunk.size() < 16) return;
  const std::size_t frame_bytes = word(12), bits = word(14);
  header.channels = word(2);
  header.rate = load_number<std::uint32_t>(&chunk[4], false);
  header.sample_bytes = bits / 8;
  header.coding =
      bits % 8 != 0 || frame_bytes != header.frame_bytes()
          ? SampleCoding::Other
          : wav_coding(word(0) == extensible && chunk.size() >= 26 ? word(24) : word(0), bits);
  // The form of `arecord -f S24_LE`.
  if (chunk.size() == 16 && word(0) == 1 && bits == 24 && frame_bytes == header.channels * 4) {
    header.coding = SampleCoding::LowBits;
    header.sample_bytes = 4;
  }
}

/// RF64 has the length of its samples in this chunk, with 64 bits.
std::optional<std::uint64_t> read_sizes_chunk(ByteView chunk) {
  const std::uint64_t size = chunk.size() < 16 ? 0 : load_number<std::uint64_t>(&chunk[8], false);
  if (size == 0 || size >= std::uint64_t{1} << 40) return std::nullopt;
  return size;
}

std::optional<SoundHeader> read_wav_header(ByteView start) {
  const std::uint64_t whole = load_number<std::uint32_t>(&start[4], false);
  SoundHeader header;
  for (std::size_t at = 12; at + 8 <= start.size();) {
    const std::uint64_t size = load_number<std::uint32_t>(&start[at + 4], false);
    const std::size_t body = at + 8;
    if (has_tag(start, at, "data")) {
      header.data_offset = body;
      const bool unknown =
          size >= kUnknownFrom || (size == 0 && (whole <= body || whole >= kUnknownFrom));
      if (!unknown) header.data_bytes = size;
      return header;
    }
    if (size > start.size() - body) break;
    const ByteView chunk = start.subspan(body, static_cast<std::size_t>(size));
    if (has_tag(start, at, "fmt ")) read_format_chunk(chunk, header);
    if (has_tag(start, at, "ds64")) header.data_bytes = read_sizes_chunk(chunk);
    at = body + chunk.size() + chunk.size() % 2;
  }
  return std::nullopt;
}

std::optional<SoundHeader> read_au_header(ByteView start) {
  using enum SampleCoding;
  struct Encoding {
    std::uint32_t number;
    SampleCoding coding;
    std::size_t bytes;
  };
  constexpr Encoding known[] = {{1, MuLaw, 1},  {2, Signed, 1}, {3, Signed, 2}, {4, Signed, 3},
                                {5, Signed, 4}, {6, Float, 4},  {7, Float, 8},  {27, ALaw, 1}};
  constexpr std::uint32_t fixed_bytes = 24, length_of_arecord = 0xfffffffe;
  const auto word = [&](std::size_t at) { return load_number<std::uint32_t>(&start[at], true); };
  if (start.size() < fixed_bytes || start.size() < word(4)) return std::nullopt;
  SoundHeader header{.big_endian = true,
                     .channels = word(20),
                     .rate = word(16),
                     .data_offset = std::max(word(4), fixed_bytes)};
  if (word(8) > 0 && word(8) < kUnknownFrom) header.data_bytes = word(8);
  for (const auto& [number, coding, bytes] : known)
    if (number == word(12)) {
      header.coding = coding;
      header.sample_bytes = bytes;
    }
  // arecord declares its unsigned bytes as signed ones.
  if (word(12) == 2 && word(8) == length_of_arecord) header.coding = Unsigned;
  return header;
}

}  // namespace

bool has_sound_header(ByteView start) {
  return is_wav(start) || is_au(start);
}

std::optional<SoundHeader> read_sound_header(ByteView start) {
  return is_au(start) ? read_au_header(start) : read_wav_header(start);
}

}  // namespace signet
