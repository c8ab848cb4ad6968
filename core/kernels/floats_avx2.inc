// Gradients to signs and signs to parameters with AVX2: eight floats per vector. Uses intrinsics
// for sums and products, which the compiler must not fuse (-ffp-contract=off).

// Prefetch distance in bytes for passes over one or two arrays of floats. The best of 2 to 32 KiB
// for data from memory on a Zen 5, and harmless for cached data.
constexpr std::size_t kAheadOfOne = 12288, kAheadOfTwo = 4096;
// Larger arrays of floats are assumed to come from memory.
constexpr std::size_t kFarFloats = std::size_t{1} << 20;
constexpr bool kStreams = true;

inline void stream_line(Word* to, const Word* from) {
  const auto* half = reinterpret_cast<const __m256i*>(from);
  _mm256_stream_si256(reinterpret_cast<__m256i*>(to), _mm256_load_si256(half));
  _mm256_stream_si256(reinterpret_cast<__m256i*>(to) + 1, _mm256_load_si256(half + 1));
}
inline void end_streams() {
  _mm_sfence();
}

inline __m256 load8(const float* x, int eighth) {
  return _mm256_loadu_ps(x + std::ptrdiff_t{8} * eighth);
}

// Expands eight of 32 bits to eight lanes: all ones where the bit is set.
inline __m256i spread(Word bits, int eighth) {
  const __m256i to_top = _mm256_setr_epi32(31, 30, 29, 28, 27, 26, 25, 24);
  return _mm256_sllv_epi32(_mm256_set1_epi32(static_cast<int>(bits >> (8 * eighth))), to_top);
}

inline __m256i above_zero(__m256 x) {
  return _mm256_castps_si256(_mm256_cmp_ps(x, _mm256_setzero_ps(), _CMP_GT_OQ));
}

// All ones where x is neither zero nor NaN.
inline __m256i signed_lanes(__m256 x) {
  return _mm256_castps_si256(_mm256_cmp_ps(x, _mm256_setzero_ps(), _CMP_NEQ_OQ));
}

// One bit for each of 32 lanes, in order. The pack instructions work on halves of a vector, so that
// the groups of four have to be reordered.
inline Word bits_of(__m256i a, __m256i b, __m256i c, __m256i d) {
  const __m256i order = _mm256_setr_epi32(0, 4, 1, 5, 2, 6, 3, 7);
  const __m256i bytes = _mm256_packs_epi16(_mm256_packs_epi32(a, b), _mm256_packs_epi32(c, d));
  const int bits = _mm256_movemask_epi8(_mm256_permutevar8x32_epi32(bytes, order));
  return static_cast<std::uint32_t>(bits);
}

struct Signs32 {
  Word positive, nonzero;
};

inline Signs32 pack_vectors(__m256 a, __m256 b, __m256 c, __m256 d) {
  return {bits_of(above_zero(a), above_zero(b), above_zero(c), above_zero(d)),
          bits_of(signed_lanes(a), signed_lanes(b), signed_lanes(c), signed_lanes(d))};
}

inline Word join(Signs32 low, Signs32 high, Word* positive) {
  *positive = low.positive | high.positive << 32;
  return ~(low.nonzero | high.nonzero << 32);
}

inline Signs32 pack_half(const float* x) {
  return pack_vectors(load8(x, 0), load8(x, 1), load8(x, 2), load8(x, 3));
}

template <bool>
inline Word pack_block(const float* x, Word* positive) {
  return join(pack_half(x), pack_half(x + 32), positive);
}

inline __m256 momentum_eighth(float* m, const float* g, float beta, int eighth) {
  const __m256 kept = _mm256_mul_ps(_mm256_set1_ps(beta), load8(m, eighth));
  const __m256 added = _mm256_mul_ps(_mm256_set1_ps(1.0F - beta), load8(g, eighth));
  const __m256 sum = _mm256_add_ps(kept, added);
  _mm256_storeu_ps(m + std::ptrdiff_t{8} * eighth, sum);
  return sum;
}

inline Signs32 momentum_half(float* m, const float* g, float beta) {
  const __m256 a = momentum_eighth(m, g, beta, 0), b = momentum_eighth(m, g, beta, 1);
  const __m256 c = momentum_eighth(m, g, beta, 2), d = momentum_eighth(m, g, beta, 3);
  return pack_vectors(a, b, c, d);
}

template <bool>
inline Word momentum_block(float* m, const float* g, float beta, Word* positive) {
  const Signs32 low = momentum_half(m, g, beta);
  return join(low, momentum_half(m + 32, g + 32, beta), positive);
}

// x - eta where the bit is 1, x + eta where it is 0: the bit becomes the sign of eta.
inline __m256 stepped(__m256 x, float eta, Word minus, int eighth) {
  const __m256 flip =
      _mm256_and_ps(_mm256_castsi256_ps(spread(minus, eighth)), _mm256_set1_ps(-0.0F));
  return _mm256_sub_ps(x, _mm256_xor_ps(_mm256_set1_ps(eta), flip));
}

inline void step_block(float* x, float eta, Word signs) {
  for (int k = 0; k < 8; ++k) _mm256_storeu_ps(x + std::ptrdiff_t{8} * k, stepped(load8(x, k), eta, ~signs, k));
}

inline void step_block_except(float* x, float eta, Word signs, Word ties) {
  for (int k = 0; k < 8; ++k) {
    const __m256 old = load8(x, k), keep = _mm256_castsi256_ps(spread(ties, k));
    _mm256_storeu_ps(x + std::ptrdiff_t{8} * k, _mm256_blendv_ps(stepped(old, eta, ~signs, k), old, keep));
  }
}

#include "core/kernels/floats_blocks.inc"
