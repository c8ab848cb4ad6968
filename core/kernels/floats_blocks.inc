// Shared by the hand-written float kernels: the loop over blocks of 64 coordinates, and the tail,
// which is processed in a copy. The including file defines pack_block, momentum_block, step_block
// and step_block_except for exactly 64 coordinates. The first two may have a variant
// <true> for data from memory.

// Floats that apply_and_digest() updates and then hashes at a time: 4 KiB, which stay in the
// first-level cache together with the prefetched data. 16 KiB and more are up to a third slower.
constexpr std::size_t kDigestBlock = 1024;

// Prefetches one block, `ahead` bytes before it is needed. The hardware prefetcher stops at the end
// of each 4 KiB page, and its restart costs a third of the speed.
[[gnu::always_inline]] inline void fetch_ahead(const float* x, std::size_t ahead) {
  if (ahead == 0) return;
  const char* at = reinterpret_cast<const char*>(x) + ahead;
  for (int line = 0; line < 4; ++line) __builtin_prefetch(at + std::ptrdiff_t{64} * line);
}

struct Tail {
  float values[64];
};

inline Tail copy_tail(const float* from, std::size_t count) {
  Tail tail{};
  __builtin_memcpy(tail.values, from, count * sizeof *from);
  return tail;
}

inline void copy_back(float* to, const Tail& tail, std::size_t count) {
  __builtin_memcpy(to, tail.values, count * sizeof *to);
}

// Writes words to a plane at any address; complete cache lines bypass the caches.
struct LineWriter {
  alignas(64) Word line[8];
  Word* begin;
  Word* at;
};

inline std::size_t slot_of(const Word* at) {
  return reinterpret_cast<std::uintptr_t>(at) / sizeof(Word) % 8;
}

// Stores the words of the current line that belong to the plane.
inline void store_part(const LineWriter& writer, std::size_t slot) {
  const auto written = static_cast<std::size_t>(writer.at - writer.begin);
  const std::size_t n = written < slot ? written : slot;
  for (std::size_t i = 1; i <= n; ++i)
    writer.at[-static_cast<std::ptrdiff_t>(i)] = writer.line[slot - i];
}

inline void put(LineWriter& writer, Word word) {
  const std::size_t slot = slot_of(writer.at++);
  writer.line[slot] = word;
  if (slot != 7) return;
  if (writer.at - writer.begin >= 8) {
    stream_line(writer.at - 8, writer.line);
  } else {
    store_part(writer, 8);
  }
}

// Packs `blocks` blocks. near(b, up) and far(b, up) pack block b and return its zeros. If the
// floats come from memory, the planes bypass the caches; otherwise each of their lines would be
// read first, which adds an eighth to the traffic.
template <typename Near, typename Far>
inline Word pack_blocks(std::size_t blocks, Word* positive, Word* zero, Near near, Far far) {
  Word any = 0;
  if (!kStreams || blocks <= kFarFloats / 64) {
    for (std::size_t b = 0; b < blocks; ++b) any |= zero[b] = near(b, positive + b);
    return any;
  }
  LineWriter ups{{}, positive, positive}, nones{{}, zero, zero};
  for (std::size_t b = 0; b < blocks; ++b) {
    Word up = 0;
    const Word none = far(b, &up);
    any |= none;
    put(ups, up);
    put(nones, none);
  }
  store_part(ups, slot_of(ups.at));
  store_part(nones, slot_of(nones.at));
  end_streams();
  return any;
}

#define SIGNET_INLINE_LAMBDA __attribute__((always_inline))

bool pack_signs(const float* x, std::size_t count, Word* positive, Word* zero) {
  const std::size_t blocks = count / 64, whole = 64 * blocks;
  const Word any = pack_blocks(
      blocks, positive, zero,
      [x](std::size_t b, Word* up) SIGNET_INLINE_LAMBDA {
        fetch_ahead(x + 64 * b, kAheadOfOne);
        return pack_block<false>(x + 64 * b, up);
      },
      [x](std::size_t b, Word* up) SIGNET_INLINE_LAMBDA {
        fetch_ahead(x + 64 * b, kAheadOfOne);
        return pack_block<true>(x + 64 * b, up);
      });
  if (count == whole) return any != 0;
  const Tail tail = copy_tail(x + whole, count - whole);
  zero[blocks] =
      pack_block<false>(tail.values, positive + blocks) & ((Word{1} << (count - whole)) - 1);
  return (any | zero[blocks]) != 0;
}

bool pack_momentum(float* momentum, const float* gradient, float beta, std::size_t count,
                   Word* positive, Word* zero) {
  const std::size_t blocks = count / 64, whole = 64 * blocks;
  const Word any = pack_blocks(
      blocks, positive, zero,
      [=](std::size_t b, Word* up) SIGNET_INLINE_LAMBDA {
        fetch_ahead(momentum + 64 * b, kAheadOfTwo);
        fetch_ahead(gradient + 64 * b, kAheadOfTwo);
        return momentum_block<false>(momentum + 64 * b, gradient + 64 * b, beta, up);
      },
      [=](std::size_t b, Word* up) SIGNET_INLINE_LAMBDA {
        return momentum_block<true>(momentum + 64 * b, gradient + 64 * b, beta, up);
      });
  if (count == whole) return any != 0;
  Tail m = copy_tail(momentum + whole, count - whole);
  const Tail g = copy_tail(gradient + whole, count - whole);
  zero[blocks] = momentum_block<false>(m.values, g.values, beta, positive + blocks) &
                 ((Word{1} << (count - whole)) - 1);
  copy_back(momentum + whole, m, count - whole);
  return (any | zero[blocks]) != 0;
}

void apply_signs(float* x, float eta, const Word* signs, const Word* ties, std::size_t count) {
  if (ties == nullptr) {
    for (; count >= 64; count -= 64, x += 64) {
      fetch_ahead(x, kAheadOfOne);
      step_block(x, eta, *signs++);
    }
  } else {
    for (; count >= 64; count -= 64, x += 64) {
      fetch_ahead(x, kAheadOfOne);
      step_block_except(x, eta, *signs++, *ties++);
    }
  }
  if (count == 0) return;
  Tail tail = copy_tail(x, count);
  step_block_except(tail.values, eta, *signs, ties != nullptr ? *ties : 0);
  copy_back(x, tail, count);
}

std::uint64_t apply_and_digest(float* x, float eta, const Word* signs, const Word* ties,
                               std::size_t count) {
  XXH3_state_t state;
  XXH3_64bits_reset(&state);
  for (std::size_t at = 0; at < count; at += kDigestBlock) {
    const std::size_t n = count - at < kDigestBlock ? count - at : kDigestBlock;
    apply_signs(x + at, eta, signs + at / 64, ties != nullptr ? ties + at / 64 : nullptr, n);
    XXH3_64bits_update(&state, x + at, n * sizeof *x);
  }
  return XXH3_64bits_digest(&state);
}
