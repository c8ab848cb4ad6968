// Gradients to signs and signs to parameters with NEON, for 64-bit and 32-bit ARM: four floats per
// vector. 32-bit NEON flushes denormals and changes NaNs. There, floats are compared as integers
// and computed one by one in VFP registers, which follow IEEE 754.

// No software prefetch: according to models of these processors, their own prefetchers suffice. Not
// measured on a board.
constexpr std::size_t kAheadOfOne = 0, kAheadOfTwo = 0;
constexpr std::size_t kFarFloats = 4096;  // floats; 16 KiB stay in the first-level cache
// No stores that bypass the caches: on ARM they are a hint, which these boards ignore.
constexpr bool kStreams = false;
inline void stream_line(Word*, const Word*) {}
inline void end_streams() {}

inline float32x4_t load4(const float* x, int part) {
  return vld1q_f32(x + std::ptrdiff_t{4} * part);
}

#if defined(__aarch64__)

inline uint32x4_t above_zero(float32x4_t x) {
  return vcgtzq_f32(x);
}

// All ones where x is neither zero nor NaN: |x| > |0|.
inline uint32x4_t signed_lanes(float32x4_t x) {
  return vcagtq_f32(x, vdupq_n_f32(0));
}

inline float32x4_t blend(float32x4_t m, float32x4_t g, float beta, float fresh) {
  return vaddq_f32(vmulq_n_f32(m, beta), vmulq_n_f32(g, fresh));
}
inline float32x4_t add(float32x4_t a, float32x4_t b) {
  return vaddq_f32(a, b);
}
inline float32x4_t subtract(float32x4_t a, float32x4_t b) {
  return vsubq_f32(a, b);
}

inline std::uint32_t sum_of_lanes(uint32x4_t v) {
  return vaddvq_u32(v);
}

#else

// True from the smallest denormal to infinity. Subtracting one turns zero into the largest unsigned
// integer.
inline uint32x4_t above_zero(float32x4_t x) {
  const uint32x4_t bits = vreinterpretq_u32_f32(x);
  return vcltq_u32(vsubq_u32(bits, vdupq_n_u32(1)), vdupq_n_u32(0x7f800000U));
}

// The same for both signs: doubling shifts the sign bit out.
inline uint32x4_t signed_lanes(float32x4_t x) {
  const uint32x4_t bits = vshlq_n_u32(vreinterpretq_u32_f32(x), 1);
  return vcltq_u32(vsubq_u32(bits, vdupq_n_u32(1)), vdupq_n_u32(0xff000000U));
}

template <typename Work>
inline float32x4_t lane_by_lane(Work work) {
  const float lanes[4] = {work(0), work(1), work(2), work(3)};
  return vld1q_f32(lanes);
}
inline float32x4_t blend(float32x4_t m, float32x4_t g, float beta, float fresh) {
  return lane_by_lane([&](int i) {
    const float kept = beta * m[i], added = fresh * g[i];
    return kept + added;
  });
}
inline float32x4_t add(float32x4_t a, float32x4_t b) {
  return lane_by_lane([&](int i) { return a[i] + b[i]; });
}
inline float32x4_t subtract(float32x4_t a, float32x4_t b) {
  return lane_by_lane([&](int i) { return a[i] - b[i]; });
}

inline std::uint32_t sum_of_lanes(uint32x4_t v) {
  const uint32x2_t pairs = vpadd_u32(vget_low_u32(v), vget_high_u32(v));
  return vget_lane_u32(vpadd_u32(pairs, pairs), 0);
}

#endif

// Collects the bits of 32 coordinates, starting with the last four. Lane l has the bits of the
// coordinates 4 k + l in nibble k, each repeated four times; one of the four is kept at the end.
struct Gathered {
  uint32x4_t positive, nonzero;
};

inline void gather(Gathered& into, float32x4_t x) {
  into.positive = vsliq_n_u32(above_zero(x), into.positive, 4);
  into.nonzero = vsliq_n_u32(signed_lanes(x), into.nonzero, 4);
}

inline Word bits_of(uint32x4_t nibbles) {
  const std::uint32_t kept[4] = {0x11111111U, 0x22222222U, 0x44444444U, 0x88888888U};
  return sum_of_lanes(vandq_u32(nibbles, vld1q_u32(kept)));
}

inline Word join(const Gathered& low, const Gathered& high, Word* positive) {
  *positive = bits_of(low.positive) | bits_of(high.positive) << 32;
  return ~(bits_of(low.nonzero) | bits_of(high.nonzero) << 32);
}

inline Gathered pack_half(const float* x) {
  Gathered all{vdupq_n_u32(0), vdupq_n_u32(0)};
  for (int k = 8; k-- > 0;) gather(all, load4(x, k));
  return all;
}

template <bool>
inline Word pack_block(const float* x, Word* positive) {
  return join(pack_half(x), pack_half(x + 32), positive);
}

inline Gathered momentum_half(float* m, const float* g, float beta) {
  Gathered all{vdupq_n_u32(0), vdupq_n_u32(0)};
  for (int k = 8; k-- > 0;) {
    const float32x4_t sum = blend(load4(m, k), load4(g, k), beta, 1.0F - beta);
    vst1q_f32(m + std::ptrdiff_t{4} * k, sum);
    gather(all, sum);
  }
  return all;
}

template <bool>
inline Word momentum_block(float* m, const float* g, float beta, Word* positive) {
  const Gathered low = momentum_half(m, g, beta);
  return join(low, momentum_half(m + 32, g + 32, beta), positive);
}

// Moves the bits of the last four of 32 coordinates to the top of the lanes. A further shift by 4
// gives the previous four.
inline uint32x4_t last_to_top(Word bits) {
  const std::int32_t shifts[4] = {3, 2, 1, 0};
  return vshlq_u32(vdupq_n_u32(static_cast<std::uint32_t>(bits)), vld1q_s32(shifts));
}

// x - eta where the bit is 1, x + eta where it is 0: the bit becomes the sign of eta.
inline float32x4_t stepped(float32x4_t x, float32x4_t eta, uint32x4_t minus) {
  const uint32x4_t sign = vandq_u32(minus, vdupq_n_u32(0x80000000U));
  return subtract(x, vreinterpretq_f32_u32(veorq_u32(vreinterpretq_u32_f32(eta), sign)));
}

inline void step_half(float* x, float eta, Word signs) {
  uint32x4_t minus = last_to_top(~signs);
  for (int k = 8; k-- > 0; minus = vshlq_n_u32(minus, 4))
    vst1q_f32(x + std::ptrdiff_t{4} * k, stepped(load4(x, k), vdupq_n_f32(eta), minus));
}

inline void step_block(float* x, float eta, Word signs) {
  step_half(x, eta, signs);
  step_half(x + 32, eta, signs >> 32);
}

inline void step_half_except(float* x, float eta, Word signs, Word ties) {
  uint32x4_t minus = last_to_top(~signs), tied = last_to_top(ties);
  for (int k = 8; k-- > 0;) {
    const float32x4_t old = load4(x, k), moved = stepped(old, vdupq_n_f32(eta), minus);
    const int32x4_t keep = vshrq_n_s32(vreinterpretq_s32_u32(tied), 31);
    vst1q_f32(x + std::ptrdiff_t{4} * k, vbslq_f32(vreinterpretq_u32_s32(keep), old, moved));
    minus = vshlq_n_u32(minus, 4);
    tied = vshlq_n_u32(tied, 4);
  }
}

inline void step_block_except(float* x, float eta, Word signs, Word ties) {
  step_half_except(x, eta, signs, ties);
  step_half_except(x + 32, eta, signs >> 32, ties >> 32);
}

#include "core/kernels/floats_blocks.inc"
