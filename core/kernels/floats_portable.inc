// Gradients to signs and signs to parameters as plain loops. They define the results of all other
// instruction sets. Must not call std:: functions; see kernels.hpp.

// The bits of up to 32 values. Shifts of 64 bits would take 32-bit boards twice as long.
inline void pack_half(const float* x, std::size_t count, unsigned shift, Word& positive,
                      Word& zero) {
  std::uint32_t up = 0, none = 0;
  for (std::size_t i = count; i-- > 0;) {
    up = 2 * up + (x[i] > 0.0F ? 1U : 0U);
    none = 2 * none + (__builtin_islessgreater(x[i], 0.0F) != 0 ? 0U : 1U);
  }
  positive |= Word{up} << shift;
  zero |= Word{none} << shift;
}

bool pack_signs(const float* x, std::size_t count, Word* positive, Word* zero) {
  Word any = 0;
  for (std::size_t at = 0; at < count; at += 64) {
    const std::size_t n = count - at < 64 ? count - at : 64;
    Word up = 0, none = 0;
    pack_half(x + at, n < 32 ? n : 32, 0, up, none);
    if (n > 32) pack_half(x + at + 32, n - 32, 32, up, none);
    positive[at / 64] = up;
    any |= zero[at / 64] = none;
  }
  return any != 0;
}

inline void blend(float* momentum, const float* gradient, float beta, std::size_t count) {
  const float fresh = 1.0F - beta;
  for (std::size_t i = 0; i < count; ++i) {
    const float kept = beta * momentum[i];
    const float added = fresh * gradient[i];
    momentum[i] = kept + added;
  }
}

bool pack_momentum(float* momentum, const float* gradient, float beta, std::size_t count,
                   Word* positive, Word* zero) {
  blend(momentum, gradient, beta, count);
  return pack_signs(momentum, count, positive, zero);
}

// `a` where `mask` is all ones, `b` where it is 0.
inline std::uint32_t choose(std::uint32_t mask, std::uint32_t a, std::uint32_t b) {
  return (a & mask) | (b & ~mask);
}

// Without branches: they could not be predicted, and would make this 20 times slower. The sign
// becomes the sign bit of eta. Ties are selected by bits, because even x - 0 changes a signalling
// NaN.
inline void step(float* x, std::uint32_t eta_bits, std::uint32_t minus, std::uint32_t tie) {
  const std::uint32_t flipped = eta_bits ^ (minus << 31);
  std::uint32_t before = 0, after = 0;
  float eta = 0;
  __builtin_memcpy(&before, x, sizeof before);
  __builtin_memcpy(&eta, &flipped, sizeof eta);
  const float moved = *x - eta;
  __builtin_memcpy(&after, &moved, sizeof after);
  after = choose(0U - tie, before, after);
  __builtin_memcpy(x, &after, sizeof after);
}

void apply_signs(float* x, float eta, const Word* signs, const Word* ties, std::size_t count) {
  std::uint32_t eta_bits = 0;
  __builtin_memcpy(&eta_bits, &eta, sizeof eta_bits);
  for (std::size_t at = 0; at < count; at += 64) {
    const std::size_t n = count - at < 64 ? count - at : 64;
    const Word minus = ~signs[at / 64];
    const Word tied = ties != nullptr ? ties[at / 64] : 0;
    for (std::size_t i = 0; i < n; ++i)
      step(x + at + i, eta_bits, static_cast<std::uint32_t>(minus >> i) & 1U,
           static_cast<std::uint32_t>(tied >> i) & 1U);
  }
}

std::uint64_t apply_and_digest(float* x, float eta, const Word* signs, const Word* ties,
                               std::size_t count) {
  apply_signs(x, eta, signs, ties, count);
  return XXH3_64bits(x, count * sizeof *x);
}
