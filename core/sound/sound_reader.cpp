#include "core/sound/sound_reader.hpp"

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <cstring>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include <sndfile.h>

#include "core/base/error.hpp"
#include "core/base/text.hpp"
#include "core/sound/sound_header.hpp"

namespace signet {
namespace sound_reader_detail {

constexpr std::size_t kHeaderBytesMax = std::size_t{16} << 20;
constexpr std::size_t kHeldBytesMax = std::size_t{256} << 20;
constexpr std::size_t kFileRateMin = 1000, kFileRateMax = 768'000, kChannelsMax = 64;

/// Bytes in memory, opened by libsndfile.
class MemorySound {
 public:
  /// `info` describes samples without a header, and is empty for a whole file.
  MemorySound(ByteView bytes, const SF_INFO& info) : bytes_(bytes), info_(info) {
    SF_VIRTUAL_IO access{size, seek, copy, nullptr, tell};
    file_ = sf_open_virtual(&access, SFM_READ, &info_, this);
  }
  ~MemorySound() {
    if (file_ != nullptr) sf_close(file_);
  }
  MemorySound(const MemorySound&) = delete;
  MemorySound& operator=(const MemorySound&) = delete;

  bool is_open() const { return file_ != nullptr; }
  const SF_INFO& info() const { return info_; }

  /// Damaged data end the recording.
  std::vector<float> read(std::size_t frames) {
    const auto channels = static_cast<std::size_t>(info_.channels);
    std::vector<float> values(frames * channels);
    const sf_count_t count = sf_readf_float(file_, values.data(), static_cast<sf_count_t>(frames));
    values.resize(static_cast<std::size_t>(std::max<sf_count_t>(count, 0)) * channels);
    return values;
  }

 private:
  static MemorySound& of(void* self) { return *static_cast<MemorySound*>(self); }
  static sf_count_t size(void* self) { return static_cast<sf_count_t>(of(self).bytes_.size()); }
  static sf_count_t tell(void* self) { return of(self).at_; }
  static sf_count_t seek(sf_count_t offset, int whence, void* self) {
    const sf_count_t from = whence == SEEK_SET ? 0 : whence == SEEK_CUR ? tell(self) : size(self);
    return of(self).at_ = from + std::clamp(offset, -from, size(self) - from);
  }
  static sf_count_t copy(void* into, sf_count_t wanted, void* self) {
    const sf_count_t count = std::clamp<sf_count_t>(wanted, 0, size(self) - tell(self));
    std::copy_n(of(self).bytes_.data() + tell(self), count, static_cast<std::byte*>(into));
    of(self).at_ += count;
    return count;
  }

  ByteView bytes_;
  sf_count_t at_ = 0;
  SF_INFO info_;
  SNDFILE* file_ = nullptr;
};

Error damaged(const std::string& what, Cause cause = Cause::Damaged) {
  return make_error(ErrorKind::Malformed, what, "copy or record it again, or remove it", cause);
}

Status check_form(std::size_t rate, std::size_t channels) {
  if (rate >= kFileRateMin && rate <= kFileRateMax && channels >= 1 && channels <= kChannelsMax)
    return {};
  return make_error(ErrorKind::Mismatch,
                    "has " + counted(channels, "channel") + " at " + std::to_string(rate) + " Hz",
                    "convert it so that it has 1 to 64 channels and a rate of 1000 to 768000 Hz");
}

/// libsndfile's name of the encoding, if each frame can be decoded alone; else 0.
int raw_format(const SoundHeader& header) {
  using enum SampleCoding;
  struct Encoding {
    SampleCoding coding;
    std::size_t bytes;
    int format;
  };
  constexpr Encoding known[] = {{Unsigned, 1, SF_FORMAT_PCM_U8}, {Signed, 1, SF_FORMAT_PCM_S8},
                                {Signed, 2, SF_FORMAT_PCM_16},   {Signed, 3, SF_FORMAT_PCM_24},
                                {Signed, 4, SF_FORMAT_PCM_32},   {LowBits, 4, SF_FORMAT_PCM_32},
                                {Float, 4, SF_FORMAT_FLOAT},     {Float, 8, SF_FORMAT_DOUBLE},
                                {ALaw, 1, SF_FORMAT_ALAW},       {MuLaw, 1, SF_FORMAT_ULAW}};
  for (const auto& [coding, bytes, format] : known)
    if (coding == header.coding && bytes == header.sample_bytes)
      return SF_FORMAT_RAW | (header.big_endian ? SF_ENDIAN_BIG : SF_ENDIAN_LITTLE) | format;
  return 0;
}

/// Moves the three low bytes of each little-endian sample to the top of its four.
void raise_low_bits(std::span<std::byte> samples) {
  for (std::size_t at = 0; at < samples.size(); at += 4) {
    std::memmove(&samples[at + 1], &samples[at], 3);
    samples[at] = std::byte{0};
  }
}

/// Appends the next piece; false at the end.
Result<bool> read_more(const SoundBytes& from, Bytes& bytes) {
  const auto piece = from.next();
  if (!piece) return piece.error();
  bytes.insert(bytes.end(), piece->begin(), piece->end());
  return !piece->empty();
}

/// Decodes samples while they arrive. A recorder that does not know its length may be started
/// again on the same pipe; its header is then repeated, and skipped.
class SoundStream final : public SoundReader {
 public:
  SoundStream(SoundBytes from, Bytes start, const SoundHeader& header)
      : SoundReader(header.rate, header.channels, length_of(header, from.size),
                    header.data_bytes.value_or(0) / header.frame_bytes()),
        from_(std::move(from)),
        held_(std::move(start)),
        header_(header),
        used_(header.data_offset),
        left_(header.data_bytes.value_or(UINT64_MAX)) {
    constexpr std::size_t repeated_max = 256;  // bounds the time of the search
    if (!header.data_bytes && used_ <= repeated_max)
      repeated_ = to_text(ByteView(held_).first(used_));
  }

 private:
  static std::optional<std::uint64_t> length_of(const SoundHeader& header, std::uint64_t size) {
    if (size < header.data_offset && !header.data_bytes) return std::nullopt;
    const std::uint64_t there = size < header.data_offset ? UINT64_MAX : size - header.data_offset;
    return std::min(there, header.data_bytes.value_or(there)) / header.frame_bytes();
  }

  std::string_view unused() const {
    return {reinterpret_cast<const char*>(held_.data()) + used_, held_.size() - used_};
  }

  /// The unused bytes before a repeated header, or before what may be the start of one.
  std::size_t bytes_before_header() const {
    const std::string_view rest =
        unused().substr(0, kBlock * header_.frame_bytes() + repeated_.size());
    if (repeated_.empty()) return rest.size();
    if (const std::size_t at = rest.find(repeated_); at != std::string_view::npos) return at;
    std::size_t begun = ended_ ? 0 : repeated_.size() - 1;
    while (!rest.ends_with(std::string_view(repeated_).substr(0, begun))) --begun;
    return rest.size() - begun;
  }

  /// Reads until there are whole frames, and returns their number; 0 at the end.
  Result<std::size_t> await_frames() {
    const std::size_t frame = header_.frame_bytes();
    while (left_ >= frame) {
      const std::size_t bytes = bytes_before_header();
      if (bytes >= frame)
        return static_cast<std::size_t>(
            std::min<std::uint64_t>({left_ / frame, bytes / frame, kBlock}));
      if (!repeated_.empty() && unused().substr(bytes).starts_with(repeated_)) {
        used_ += bytes + repeated_.size();
        continue;
      }
      if (ended_) break;
      held_.erase(held_.begin(),
                  held_.begin() + static_cast<std::ptrdiff_t>(std::exchange(used_, 0)));
      const auto more = read_more(from_, held_);
      if (!more) return more.error();
      ended_ = !*more;
    }
    return std::size_t{0};
  }

  Result<std::vector<float>> decode() override {
    const auto frames = await_frames();
    if (!frames) return frames.error();
    if (*frames == 0) return std::vector<float>();
    const auto bytes = std::span(held_).subspan(used_, *frames * header_.frame_bytes());
    if (header_.coding == SampleCoding::LowBits) raise_low_bits(bytes);
    SF_INFO info{};
    info.samplerate = static_cast<int>(header_.rate);
    info.channels = static_cast<int>(header_.channels);
    info.format = raw_format(header_);
    MemorySound block(bytes, info);
    if (!block.is_open()) return damaged(std::string("cannot be decoded: ") + sf_strerror(nullptr));
    used_ += bytes.size();
    left_ -= bytes.size();
    return block.read(*frames);
  }

  SoundBytes from_;
  Bytes held_;
  SoundHeader header_;
  std::string repeated_;  // the bytes of the header, if it may come again
  std::size_t used_;      // bytes of held_
  std::uint64_t left_;    // bytes of samples
  bool ended_ = false;
};

class HeldSound final : public SoundReader {
 public:
  /// `sound` reads `bytes`.
  HeldSound(Bytes bytes, std::unique_ptr<MemorySound> sound)
      : SoundReader(static_cast<std::size_t>(sound->info().samplerate),
                    static_cast<std::size_t>(sound->info().channels), length_of(sound->info()),
                    is_estimate(sound->info()) ? 0 : length_of(sound->info()).value_or(0)),
        bytes_(std::move(bytes)),
        sound_(std::move(sound)) {}

 private:
  static std::optional<std::uint64_t> length_of(const SF_INFO& info) {
    if (info.frames <= 0 || info.frames > sf_count_t{1} << 40) return std::nullopt;
    return static_cast<std::uint64_t>(info.frames);
  }
  static bool is_estimate(const SF_INFO& info) {
    return (info.format & SF_FORMAT_TYPEMASK) == SF_FORMAT_MPEG;
  }

  Result<std::vector<float>> decode() override { return sound_->read(kBlock); }

  Bytes bytes_;
  std::unique_ptr<MemorySound> sound_;
};

Error unknown_format(const std::string& remedy) {
  return make_error(ErrorKind::Malformed, "is not a WAV, FLAC, Ogg, MP3, AIFF or AU file", remedy);
}

bool is_unknown(ByteView start) {
  return !is_sound(start) && !MemorySound(start, SF_INFO{}).is_open() &&
         sf_error(nullptr) == SF_ERR_UNRECOGNISED_FORMAT;
}

Result<std::unique_ptr<SoundReader>> open_held(const SoundBytes& from, Bytes bytes) {
  constexpr std::size_t telling_bytes = 16384;
  // A recorder's raw samples would need hours to reach the limit.
  bool is_checked = from.size > 0;
  for (bool more = true; more;) {
    if (!is_checked && bytes.size() >= telling_bytes) {
      if (is_unknown(bytes))
        return unknown_format("send WAV or AU audio, for example with `arecord -t au -f S16_BE`");
      is_checked = true;
    }
    if (std::max<std::uint64_t>(from.size, bytes.size()) > kHeldBytesMax)
      return make_error(
          ErrorKind::Mismatch,
          "is larger than 256 MiB; only uncompressed WAV, RF64 and AU files may be larger",
          "convert or split this file");
    const auto read = read_more(from, bytes);
    if (!read) return read.error();
    more = *read;
  }
  if (bytes.empty()) return damaged("is empty");
  auto sound = std::make_unique<MemorySound>(bytes, SF_INFO{});
  if (!sound->is_open() && is_sound(bytes)) return damaged("is damaged or cut short");
  if (!sound->is_open()) return unknown_format("convert it, as with `ffmpeg -i FILE NEW.wav`");
  if (auto form = check_form(static_cast<std::size_t>(sound->info().samplerate),
                             static_cast<std::size_t>(sound->info().channels));
      !form)
    return form.error();
  return std::unique_ptr<SoundReader>(
      std::make_unique<HeldSound>(std::move(bytes), std::move(sound)));
}

}  // namespace sound_reader_detail

bool is_sound(ByteView start) {
  if (start.size() < 12) return false;
  const std::string_view text(reinterpret_cast<const char*>(start.data()), start.size());
  // Each has a byte that is no text, so that the first line of a table cannot look like it.
  return has_sound_header(start) || (text.starts_with("fLaC") && (text[4] & 0x7f) == 0) ||
         (text.starts_with("OggS") && text[4] == 0) || (text.starts_with("ID3") && text[4] == 0) ||
         (text.starts_with("FORM") && text.substr(8).starts_with("AIF"));
}

Result<std::unique_ptr<SoundReader>> SoundReader::open(SoundBytes bytes) {
  namespace detail = sound_reader_detail;
  Bytes start;
  std::optional<SoundHeader> header;
  while (!header && (start.size() < 12 || has_sound_header(start))) {
    const auto more = detail::read_more(bytes, start);
    if (!more) return more.error();
    if (has_sound_header(start)) header = read_sound_header(start);
    if (!header && has_sound_header(start) && (!*more || start.size() > detail::kHeaderBytesMax))
      return detail::damaged("is damaged or cut short: no samples follow its header");
    if (!*more) break;
  }
  if (!header) return detail::open_held(bytes, std::move(start));
  if (auto form = detail::check_form(header->rate, header->channels); !form) return form.error();
  if (detail::raw_format(*header) != 0)
    return std::unique_ptr<SoundReader>(
        std::make_unique<detail::SoundStream>(std::move(bytes), std::move(start), *header));
  if (bytes.size == 0 && !header->data_bytes)
    return make_error(ErrorKind::Mismatch, "uses an encoding that cannot be read from a stream",
                      "record it with `arecord -t au -f S16_BE`");
  return detail::open_held(bytes, std::move(start));
}

Result<std::vector<float>> SoundReader::next() {
  // The power of larger values would overflow.
  constexpr float value_max = 1e12F;
  auto values = decode();
  if (!values) return values;
  std::vector<float>& samples = *values;
  if (!std::ranges::all_of(samples, [](float value) { return std::abs(value) <= value_max; }))
    return sound_reader_detail::damaged("is damaged: it has invalid sample values");
  const std::size_t count = samples.size() / channels_;
  for (std::size_t i = 0; channels_ > 1 && i < count; ++i) {
    float sum = 0;
    for (std::size_t channel = 0; channel < channels_; ++channel)
      sum += samples[i * channels_ + channel];
    samples[i] = sum / static_cast<float>(channels_);
  }
  samples.resize(count);
  delivered_ += count;
  if (delivered_ == 0) return sound_reader_detail::damaged("has no samples", Cause::NoSamples);
  return values;
}

}  // namespace signet
