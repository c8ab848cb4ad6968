#include "core/sound/sound_reader.hpp"

#include <algorithm>
#include <cstdio>
#include <utility>

#include <sndfile.h>

#include "tests/core/sound/made_sounds.hpp"
#include "tests/support/catch.hpp"

namespace signet::test {
namespace sound_reader_test {

struct Decoded {
  std::vector<float> samples;
  std::size_t rate = 0;
  std::optional<std::uint64_t> length;
  std::uint64_t lacking = 0;
  std::string error;

  /// A pipe has no size, and small pieces.
  explicit Decoded(const Bytes& file, bool pipe = false) {
    const auto next = [&, at = std::size_t{0}]() mutable {
      const std::size_t count = std::min<std::size_t>(pipe ? 7 : 50'000, file.size() - at);
      return Result(to_bytes(ByteView(file).subspan(std::exchange(at, at + count), count)));
    };
    const auto reader = SoundReader::open({next, pipe ? 0 : file.size()});
    for (bool more = true; more;) {
      const auto block = reader ? (*reader)->next() : reader.error();
      if (!block) {
        error = block.error().message;
        return;
      }
      samples.insert(samples.end(), block->begin(), block->end());
      more = !block->empty();
    }
    rate = (*reader)->rate();
    length = (*reader)->length();
    lacking = (*reader)->lacking();
  }

  bool is_near(const std::vector<float>& expected, float margin) const {
    return std::ranges::equal(samples, expected,
                              [&](float a, float b) { return std::abs(a - b) <= margin; });
  }
};

Bytes encoded(const std::vector<float>& samples, int format) {
  std::FILE* file = std::tmpfile();
  SF_INFO info{0, 8000, 1, format, 0, 0};
  SNDFILE* sound = sf_open_fd(fileno(file), SFM_WRITE, &info, SF_FALSE);
  REQUIRE(sound != nullptr);
  sf_writef_float(sound, samples.data(), static_cast<sf_count_t>(samples.size()));
  sf_close(sound);
  Bytes bytes(1 << 20);
  std::rewind(file);
  bytes.resize(std::fread(bytes.data(), 1, bytes.size(), file));
  std::fclose(file);
  return bytes;
}

TEST_CASE("WAV of each width is decoded alike from a file and a pipe", "[core][sound]") {
  const WavOptions options =
      GENERATE(WavOptions{.bits = 8}, WavOptions{.rate = 44100}, WavOptions{.bits = 24},
               WavOptions{.bits = 32, .extensible = true}, WavOptions{.bits = 32, .floats = true});
  const auto samples = tone(440, 0.05, 8000);
  const Decoded found(wav_of(samples, options), GENERATE(false, true));
  CHECK(found.is_near(samples, options.bits == 8 ? 0.004F : 2e-5F));
  CHECK(found.rate == options.rate);
  CHECK(found.length == samples.size());
  CHECK(found.lacking == 0);
}

TEST_CASE("the channels of a recording are averaged", "[core][sound]") {
  CHECK(Decoded(wav_of({0.5F, 0, -0.25F, -0.75F}, {.channels = 2})).samples ==
        std::vector{0.25F, -0.5F});
}

TEST_CASE("compressed files are decoded", "[core][sound]") {
  const auto samples = tone(440, 5, 8000);
  const auto [format, margin] = GENERATE(std::pair{SF_FORMAT_FLAC | SF_FORMAT_PCM_16, 1e-4F},
                                         std::pair{SF_FORMAT_AIFF | SF_FORMAT_PCM_16, 1e-4F},
                                         std::pair{SF_FORMAT_WAV | SF_FORMAT_ULAW, 0.02F},
                                         std::pair{SF_FORMAT_OGG | SF_FORMAT_VORBIS, 0.2F});
  const Bytes file = encoded(samples, format);
  CHECK(is_sound(file));
  CHECK(Decoded(file).is_near(samples, margin));
}

TEST_CASE("a header without the true length is read to the end", "[core][sound]") {
  const auto samples = tone(440, 0.05, 8000);
  const Bytes file = wav_of(samples, {.stated_bytes = GENERATE(0U, 0x80000000U, 0xffffffffU)});
  const Decoded stored(file), streamed(file, true);
  CHECK((stored.is_near(samples, 2e-5F) && streamed.samples == stored.samples));
  CHECK((stored.length == samples.size() && !streamed.length && stored.lacking == 0));
}

TEST_CASE("uncompressed AU and RF64 are decoded while they arrive", "[core][sound]") {
  const int format = GENERATE(SF_FORMAT_AU | SF_FORMAT_PCM_S8, SF_FORMAT_AU | SF_FORMAT_PCM_16,
                              SF_FORMAT_AU | SF_FORMAT_PCM_24, SF_FORMAT_AU | SF_FORMAT_PCM_32,
                              SF_FORMAT_AU | SF_FORMAT_FLOAT, SF_FORMAT_AU | SF_FORMAT_DOUBLE,
                              SF_FORMAT_AU | SF_FORMAT_ULAW, SF_FORMAT_AU | SF_FORMAT_ALAW,
                              SF_FORMAT_RF64 | SF_FORMAT_PCM_16, SF_FORMAT_RF64 | SF_FORMAT_FLOAT);
  CAPTURE(format);
  const auto samples = tone(440, 0.05, 8000);
  const Bytes file = to_bytes(view_bytes(to_text(encoded(samples, format)) + "LIST...."));
  CHECK(is_sound(file));
  const Decoded found(file, GENERATE(false, true));
  CHECK(found.is_near(samples, 0.02F));
  CHECK((found.rate == 8000 && found.length == samples.size() && found.lacking == 0));
  CHECK(SoundReader::open({[&] { return Result(file); }, std::uint64_t{5} << 30}));
}

TEST_CASE("RF64 may have more than 4 GiB", "[core][sound]") {
  Bytes file = encoded({0}, SF_FORMAT_RF64 | SF_FORMAT_PCM_16);
  file[32] = std::byte{2};  // adds 8 GiB to the length in the chunk ds64
  CHECK(Decoded(file).lacking == std::uint64_t{1} << 32);
}

TEST_CASE("the streams of arecord have their values and no length", "[core][sound]") {
  std::string low_bits = to_text(wav_of({}, {.bits = 32, .stated_bytes = 0x80000000U}));
  low_bits[34] = 24;  // S24_LE
  const std::string stream = GENERATE_COPY(au_header_of_arecord(2) + "\xc0\x60",
                                           au_header_of_arecord(3) + std::string("\x40\0\xe0\0", 4),
                                           low_bits + std::string("\0\0\x40\0\0\0\xe0\xff", 8));
  const Decoded found(to_bytes(view_bytes(stream)), true);
  CHECK(found.samples == std::vector{0.5F, -0.25F});
  CHECK_FALSE(found.length);
}

TEST_CASE("the header of a recorder that starts again is skipped", "[core][sound]") {
  const WavOptions options{.bits = 24, .stated_bytes = 0x7ffffffeU};
  const std::string part = to_text(wav_of({0.5F, -0.25F}, options));
  const bool pipe = GENERATE(false, true);
  // The second part ends inside a sample, and the last samples look like the start of a header.
  const Decoded found(to_bytes(view_bytes(part + part + "." + part + "RIF")), pipe);
  CHECK(found.samples ==
        std::vector{0.5F, -0.25F, 0.5F, -0.25F, 0.5F, -0.25F, 0x464952 / 8388608.0F});
}

TEST_CASE("raw samples in a pipe are refused before it ends", "[core][sound]") {
  std::size_t pieces = 0;
  const auto raw = SoundReader::open({[&] {
    ++pieces;
    return Result(Bytes(4000));
  }});
  CHECK(raw.error().message.ends_with(
      "send WAV or AU audio, for example with `arecord -t au -f S16_BE`"));
  CHECK(pieces == 5);
  const auto samples = tone(440, 5, 8000);
  CHECK(Decoded(encoded(samples, SF_FORMAT_CAF | SF_FORMAT_PCM_16), true).is_near(samples, 1e-4F));
}

TEST_CASE("chunks after the samples are no samples", "[core][sound]") {
  const std::string file = to_text(wav_of({0.5F})) + std::string("LIST\4\0\0\0INFO", 12);
  CHECK(Decoded(to_bytes(view_bytes(file))).samples == std::vector{0.5F});
}

TEST_CASE("a cut file says how much it lacks", "[core][sound]") {
  Bytes wav = wav_of(tone(440, 1, 8000));
  wav.resize(wav.size() - 2001);
  CHECK(Decoded(wav).samples.size() == 6999);
  CHECK(Decoded(wav).lacking == 1001);
  Bytes flac = encoded(tone(440, 5, 8000), SF_FORMAT_FLAC | SF_FORMAT_PCM_16);
  flac.resize(flac.size() / 2);
  const Decoded half(flac);
  CHECK((half.lacking > 10'000 && half.samples.size() + half.lacking == 40'000));
}

TEST_CASE("unusable sound files are refused with a remedy", "[core][sound]") {
  const std::string again = "; copy or record it again, or remove it";
  CHECK(Decoded({}).error == "is empty" + again);
  CHECK(Decoded(wav_of({})).error == "has no samples" + again);
  Bytes header = wav_of({0});
  header.resize(30);
  CHECK(Decoded(header).error.starts_with("is damaged or cut short: no samples follow its header"));
  CHECK(Decoded(Bytes(100, std::byte{'x'})).error.starts_with("is not a WAV, FLAC"));
  CHECK(Decoded(to_bytes(view_bytes("fLaC" + std::string(20, '\0')))).error ==
        "is damaged or cut short" + again);
  CHECK(Decoded(wav_of({0}, {.rate = 1})).error.starts_with("has 1 channel at 1 Hz; convert it"));
  CHECK(Decoded(wav_of({0}, {.channels = 0})).error.starts_with("has 0 channels"));
  CHECK(
      Decoded(wav_of({INFINITY}, {.bits = 32, .floats = true})).error.starts_with("is damaged: "));
  CHECK(Decoded(wav_of({0}, {.bits = 12, .stated_bytes = 0}), true).error.ends_with("-f S16_BE`"));
  const auto huge = SoundReader::open({[] { return Result(Bytes(16)); }, 1 << 29});
  CHECK(huge.error().message.starts_with("is larger than 256 MiB"));
}

TEST_CASE("the header of a table is no sound", "[core][sound]") {
  for (const char* line :
       {"ID3,celsius,pascal", "OggS,celsius,pascal", "fLaC,celsius,pascal", ".snd,celsius,pascal"})
    CHECK_FALSE(is_sound(view_bytes(line)));
}

}  // namespace sound_reader_test
}  // namespace signet::test
