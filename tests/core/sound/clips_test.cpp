#include "core/sound/clips.hpp"

#include <algorithm>
#include <numeric>

#include "tests/support/catch.hpp"

namespace signet::test {
namespace clips_test {

using Clips = std::vector<std::vector<float>>;

/// The clips of the samples 1, 2, ..., which arrive in pieces.
Clips clips_of(std::size_t samples, std::size_t clip, std::size_t step,
               std::optional<std::uint64_t> stated, std::size_t piece) {
  std::vector<float> all(samples);
  std::iota(all.begin(), all.end(), 1.0F);
  ClipCutter cutter(clip, step, stated);
  Clips clips;
  for (std::size_t at = 0; at < samples; at += piece) {
    cutter.add(std::span(all).subspan(at, std::min(piece, samples - at)));
    if (at + piece >= samples) cutter.finish();
    while (const auto next = cutter.next())
      clips.emplace_back(next->samples.begin(), next->samples.end());
  }
  return clips;
}

TEST_CASE("clips do not depend on the pieces in which a recording arrives", "[core][sound]") {
  const std::size_t piece = GENERATE(1U, 2U, 5U, 100U);
  CHECK(clips_of(2, 5, 5, 2, piece) == Clips{{0, 1, 2, 0, 0}});
  CHECK(clips_of(2, 5, 5, std::nullopt, piece) == Clips{{0, 1, 2, 0, 0}});
  CHECK(clips_of(5, 3, 3, 5, piece) == Clips{{2, 3, 4}});
  CHECK(clips_of(8, 3, 3, 8, piece) == Clips{{2, 3, 4}, {5, 6, 7}});
  CHECK(clips_of(8, 3, 3, std::nullopt, piece) == Clips{{1, 2, 3}, {4, 5, 6}});
  CHECK(clips_of(5, 3, 1, 5, piece) == Clips{{1, 2, 3}, {2, 3, 4}, {3, 4, 5}});
  CHECK(clips_of(12, 2, 5, std::nullopt, piece) == Clips{{1, 2}, {6, 7}, {11, 12}});
}

TEST_CASE("a short recording can be padded with its mean", "[core][sound]") {
  ClipCutter cutter(5, 5, 2);
  cutter.add(std::vector<float>{1, 3});
  cutter.finish(true);
  CHECK(std::ranges::equal(cutter.next()->samples, std::vector<float>{2, 1, 3, 2, 2}));
}

TEST_CASE("a recording that is shorter than it said gives a clip", "[core][sound]") {
  CHECK(clips_of(1, 5, 5, 9, 1) == Clips{{0, 0, 1, 0, 0}});
  CHECK(clips_of(6, 5, 5, 9, 1) == Clips{{1, 2, 3, 4, 5}});
}

}  // namespace clips_test
}  // namespace signet::test
