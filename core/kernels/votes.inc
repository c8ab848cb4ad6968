// The voting kernels for the instruction set whose simd_*.inc was included before, and the table of
// all its kernels. Must not call std:: functions; see kernels.hpp.

// Each is written over those before it.
// clang-format off
#include "core/kernels/votes_adders.inc"
#include "core/kernels/votes_rows.inc"
#include "core/kernels/votes_counters.inc"
#include "core/kernels/votes_outcome.inc"
#include "core/kernels/votes_last.inc"
#include "core/kernels/votes_differences.inc"
#include "core/kernels/votes_means.inc"
#include "core/kernels/hadamard.inc"
// clang-format on

constexpr signet::Kernels make_table(std::string_view name, bool (*available)()) {
  return {name, available, majority, count_differences, fill, add_votes, read_counters, finish,
          foresee, conclude, follow, pack_signs, pack_momentum, apply_signs, apply_and_digest,
          hadamard};
}
