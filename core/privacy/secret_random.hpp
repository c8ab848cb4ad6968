#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

namespace signet {

/// Random numbers that nobody else can predict: libsodium's ChaCha20 with a key from the operating
/// system. It cannot be copied, so that no number is used twice.
class SecretRandom {
 public:
  SecretRandom();
  /// Repeatable, and therefore not secret.
  static SecretRandom for_tests(std::uint64_t seed) { return SecretRandom(seed); }

  SecretRandom(const SecretRandom&) = delete;
  SecretRandom& operator=(const SecretRandom&) = delete;
  ~SecretRandom();

  std::uint64_t next();
  /// Overwrites `values` with independent standard normal numbers.
  void fill_normal(std::span<float> values);
  /// Poisson sampling: sets `drawn` to the numbers below `count`, each with `probability` (above 0,
  /// at most 1), in ascending order.
  void draw(std::size_t count, double probability, std::vector<std::size_t>& drawn);

 private:
  explicit SecretRandom(std::uint64_t seed);
  void fill(void* bytes, std::size_t size);
  /// Uniform in (0, 1].
  double uniform();

  std::array<unsigned char, 32> key_{};
  std::uint64_t nonce_ = 0;
  std::array<std::uint64_t, 64> words_{};
  std::size_t words_left_ = 0;
};

}  // namespace signet
