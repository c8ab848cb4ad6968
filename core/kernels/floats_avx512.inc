// Gradients to signs and signs to parameters with AVX-512: blocks of 64 coordinates are four
// vectors, and comparisons return bits. Uses intrinsics for sums and products, which the compiler
// must not fuse (-ffp-contract=off).

// Prefetch distance in bytes for passes over one or two arrays of floats. The best of 2 to 32 KiB
// for data from memory on a Zen 5, and harmless for cached data.
constexpr std::size_t kAheadOfOne = 8192, kAheadOfTwo = 4096;
// Larger arrays of floats are assumed to come from memory.
constexpr std::size_t kFarFloats = std::size_t{1} << 20;
constexpr bool kStreams = true;

inline void stream_line(Word* to, const Word* from) {
  _mm512_stream_si512(reinterpret_cast<__m512i*>(to), _mm512_load_si512(from));
}
inline void end_streams() {
  _mm_sfence();
}

// Reads floats that come from memory as two halves: fewer vectors then straddle two cache lines.
template <bool kFar = false>
inline __m512 load16(const float* x, int quarter) {
  const float* at = x + std::ptrdiff_t{16} * quarter;
  if (!kFar) return _mm512_loadu_ps(at);
  return _mm512_insertf32x8(_mm512_castps256_ps512(_mm256_loadu_ps(at)), _mm256_loadu_ps(at + 8),
                            1);
}

inline Word join(__mmask16 a, __mmask16 b, __mmask16 c, __mmask16 d) {
  return _cvtmask64_u64(_mm512_kunpackd(_mm512_kunpackw(d, c), _mm512_kunpackw(b, a)));
}

inline __mmask16 quarter_of(Word bits, int quarter) {
  return static_cast<__mmask16>(bits >> (16 * quarter));
}

inline __mmask16 above_zero(__m512 x) {
  return _mm512_cmp_ps_mask(x, _mm512_setzero_ps(), _CMP_GT_OQ);
}

// Set for zeros and NaNs.
inline __mmask16 signless(__m512 x) {
  return _mm512_fpclass_ps_mask(x, 0x01 | 0x02 | 0x04 | 0x80);
}

inline Word pack_vectors(__m512 a, __m512 b, __m512 c, __m512 d, Word* positive) {
  *positive = join(above_zero(a), above_zero(b), above_zero(c), above_zero(d));
  return join(signless(a), signless(b), signless(c), signless(d));
}

template <bool kFar>
inline Word pack_block(const float* x, Word* positive) {
  return pack_vectors(load16<kFar>(x, 0), load16<kFar>(x, 1), load16<kFar>(x, 2),
                      load16<kFar>(x, 3), positive);
}

template <bool kFar>
inline __m512 momentum_quarter(float* m, const float* g, __m512 beta, __m512 fresh, int quarter) {
  const __m512 kept = _mm512_mul_ps(beta, load16<kFar>(m, quarter));
  const __m512 sum = _mm512_add_ps(kept, _mm512_mul_ps(fresh, load16<kFar>(g, quarter)));
  _mm512_storeu_ps(m + std::ptrdiff_t{16} * quarter, sum);
  return sum;
}

template <bool kFar>
inline Word momentum_block(float* m, const float* g, float beta, Word* positive) {
  const __m512 kept = _mm512_set1_ps(beta), fresh = _mm512_set1_ps(1.0F - beta);
  const __m512 a = momentum_quarter<kFar>(m, g, kept, fresh, 0);
  const __m512 b = momentum_quarter<kFar>(m, g, kept, fresh, 1);
  const __m512 c = momentum_quarter<kFar>(m, g, kept, fresh, 2);
  const __m512 d = momentum_quarter<kFar>(m, g, kept, fresh, 3);
  return pack_vectors(a, b, c, d, positive);
}

inline void step_block(float* x, float eta, Word signs) {
  const __m512 up = _mm512_set1_ps(eta), down = _mm512_set1_ps(-eta);
  for (int k = 0; k < 4; ++k) {
    const __m512 step = _mm512_mask_blend_ps(quarter_of(signs, k), down, up);
    _mm512_storeu_ps(x + std::ptrdiff_t{16} * k, _mm512_sub_ps(load16(x, k), step));
  }
}

inline void step_block_except(float* x, float eta, Word signs, Word ties) {
  const __m512 up = _mm512_set1_ps(eta), down = _mm512_set1_ps(-eta);
  for (int k = 0; k < 4; ++k) {
    const __m512 old = load16(x, k);
    const __m512 step = _mm512_mask_blend_ps(quarter_of(signs, k), down, up);
    _mm512_storeu_ps(x + std::ptrdiff_t{16} * k, _mm512_mask_sub_ps(old, quarter_of(~ties, k), old, step));
  }
}

#include "core/kernels/floats_blocks.inc"
