#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/base/bytes.hpp"
#include "core/base/result.hpp"
#include "core/kernels/kernels.hpp"
#include "core/signs/zero_rule.hpp"

namespace signet {

/// Bytes of `dimension` signs in messages and files.
constexpr std::size_t sign_bytes(std::size_t dimension) {
  return (dimension + 7) / 8;
}
constexpr std::size_t sign_words(std::size_t dimension) {
  return (dimension + 63) / 64;
}

/// d signs in d bits: bit i % 8 of byte i / 8 is coordinate i, set for +1. Padding bits are always
/// 0, so that equal vectors have equal words.
class SignVector {
 public:
  SignVector() = default;
  explicit SignVector(std::size_t dimension)
      : dimension_(dimension), words_(sign_words(dimension), 0) {}

  /// Reads packed signs at any address. Bits beyond `dimension` are ignored, as a sender may have
  /// set them. Fails with Mismatch if `bytes` does not have sign_bytes(dimension) bytes.
  static Result<SignVector> from_bytes(ByteView bytes, std::size_t dimension);
  /// The same for existing memory; dimension() does not change.
  Status assign(ByteView bytes);

  std::size_t dimension() const { return dimension_; }
  bool empty() const { return dimension_ == 0; }
  /// True if coordinate i is +1.
  bool positive(std::size_t i) const { return ((words_[i / 64] >> (i % 64)) & 1U) != 0; }
  void set(std::size_t i, bool is_positive);

  std::span<Word> words() { return words_; }
  std::span<const Word> words() const { return words_; }
  /// The packed form for messages and files.
  ByteView bytes() const { return std::as_bytes(std::span(words_)).first(sign_bytes(dimension_)); }
  /// True when no bit is set.
  bool none() const;
  /// Clears the padding bits. Needed after writing to words().
  void mask_padding();

  bool operator==(const SignVector&) const = default;

 private:
  std::size_t dimension_ = 0;
  std::vector<Word> words_;
};

/// Signs of a gradient or momentum, and the coordinates without a sign.
struct PackedSigns {
  SignVector signs;
  SignVector
      abstained;  ///< coordinates without a vote, for ZeroRule::Abstain; empty if there are none
  std::vector<Word> zeros;  ///< scratch memory of the functions below
};

/// sign(x), Algorithm 1 line 3, with the job's rule for zeros. NaN counts as zero; callers abstain
/// if a gradient is not finite. Random signs of zeros are bits of mix(coin, word index).
void pack(std::span<const float> x, ZeroRule rule, std::uint64_t coin, PackedSigns& into);

/// momentum = beta momentum + (1 - beta) gradient, elementwise in float32 (two products, one sum:
/// Signum), then pack(momentum), in one pass. Sizes must be equal.
void pack_momentum(std::span<float> momentum, std::span<const float> gradient, float beta,
                   ZeroRule rule, std::uint64_t coin, PackedSigns& into);

/// x -= eta * v, with one IEEE 754 subtraction per coordinate. Coordinates that are set in `ties`
/// do not change; `ties` may be empty. Sizes must be equal.
void apply_step(std::span<float> x, float eta, const SignVector& signs, const SignVector& ties);

/// Like apply_step(), and returns digest(x) of the result (core/base/digest.hpp), computed in the
/// same pass.
std::uint64_t apply_step_digest(std::span<float> x, float eta, const SignVector& signs,
                                const SignVector& ties);

}  // namespace signet
