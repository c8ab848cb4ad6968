#include "core/privacy/secret_random.hpp"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <numbers>
#include <utility>

#include <Eigen/Core>
#include <sodium.h>

#include "core/base/check.hpp"

namespace signet {

namespace {

void start_sodium() {
  const int started = sodium_init();
  SIGNET_CHECK(started >= 0, "libsodium can be initialised");
}

/// For -pi/2 to pi/2, where Taylor's series reach the precision of a float. Loops with it are
/// vectorised, and faster than with Eigen's functions.
std::pair<float, float> sin_cos(float x) {
  float sin = 1, cos = 1;
  for (int k = 12; k > 0; k -= 2) {
    sin = 1 - sin * (x * x * (1 / static_cast<float>(k * (k + 1))));
    cos = 1 - cos * (x * x * (1 / static_cast<float>(k * (k - 1))));
  }
  return {x * sin, cos};
}

}  // namespace

SecretRandom::SecretRandom() {
  start_sodium();
  randombytes_buf(key_.data(), key_.size());
}

SecretRandom::SecretRandom(std::uint64_t seed) {
  start_sodium();
  std::memcpy(key_.data(), &seed, sizeof seed);
}

SecretRandom::~SecretRandom() {
  sodium_memzero(key_.data(), key_.size());
}

void SecretRandom::fill(void* bytes, std::size_t size) {
  std::array<unsigned char, crypto_stream_chacha20_NONCEBYTES> nonce{};
  static_assert(sizeof nonce == sizeof nonce_ && sizeof key_ == crypto_stream_chacha20_KEYBYTES);
  std::memcpy(nonce.data(), &nonce_, sizeof nonce_);
  ++nonce_;
  crypto_stream_chacha20(static_cast<unsigned char*>(bytes), size, nonce.data(), key_.data());
}

std::uint64_t SecretRandom::next() {
  if (words_left_ == 0) {
    fill(words_.data(), sizeof words_);
    words_left_ = words_.size();
  }
  return words_[--words_left_];
}

double SecretRandom::uniform() {
  return static_cast<double>((next() >> 11U) + 1) * 0x1p-53;
}

// The method of Box and Muller.
void SecretRandom::fill_normal(std::span<float> values) {
  constexpr int kPairs = 512;
  using Floats = Eigen::Array<float, kPairs, 1>;
  // The tails come from uniform numbers near 0. These get 53 more bits, so that the noise reaches
  // ten deviations instead of six.
  constexpr float kCoarse = 0x1p12F;
  constexpr float kHalfAngle = std::numbers::pi_v<float> * 0x1p-32F;
  Eigen::Array<std::int32_t, kPairs, 2> bits;
  Eigen::Array<float, kPairs, 2> normal;
  while (!values.empty()) {
    fill(bits.data(), sizeof(std::int32_t) * 2 * kPairs);
    Floats size = (bits.col(0).cast<float>() + 0.5F).abs();  // 0 to 2^31
    if (size.minCoeff() < kCoarse)
      for (float& small : size)
        if (small < kCoarse) small = static_cast<float>(double{kCoarse} * uniform());
    const Floats radius = (-2 * (size * 0x1p-31F).log()).max(0.0F).sqrt();
    for (int i = 0; i < kPairs; ++i) {
      const auto [sin, cos] = sin_cos(static_cast<float>(bits(i, 1)) * kHalfAngle);
      normal(i, 0) = radius[i] * (cos * cos - sin * sin);
      normal(i, 1) = radius[i] * (2 * sin * cos);
    }
    const std::size_t count = std::min(values.size(), std::size_t{2} * kPairs);
    std::copy_n(normal.data(), count, values.begin());
    values = values.subspan(count);
  }
}

// The gaps between drawn numbers have a geometric distribution.
void SecretRandom::draw(std::size_t count, double probability, std::vector<std::size_t>& drawn) {
  drawn.clear();
  const double log_skip = std::log1p(-probability);
  for (std::size_t at = 0;; ++at) {
    const double gap = probability < 1 ? std::floor(std::log(uniform()) / log_skip) : 0;
    if (gap >= static_cast<double>(count - at)) return;
    at += static_cast<std::size_t>(gap);
    drawn.push_back(at);
  }
}

}  // namespace signet
