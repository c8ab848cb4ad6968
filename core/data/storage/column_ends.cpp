#include "core/data/storage/column_ends.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <cstdint>

namespace signet {
namespace {

constexpr std::uint32_t kSignBit = 1U << 31U, kHalfKeys = 1U << 16U;

/// Keys have the order of their values.
std::uint32_t order_key(float value) {
  const auto bits = std::bit_cast<std::uint32_t>(value);
  return bits >= kSignBit ? ~bits : bits + kSignBit;
}

float value_of_key(std::uint32_t key) {
  return std::bit_cast<float>(key >= kSignBit ? key - kSignBit : ~key);
}

template <typename Visit>
Status visit_column(const FloatPass& pass, const PassedColumn& column, const Visit& visit) {
  return pass([&](std::span<float> values) {
    for (std::size_t at = column.place; at < values.size(); at += column.width)
      if (!std::isnan(values[at])) visit(values[at]);
    return false;
  });
}

/// Keeps the `most` first values of an order in a heap.
template <typename Order>
void keep_first(std::vector<float>& heap, std::size_t most, float value, Order order) {
  if (heap.size() == most) {
    if (!order(value, heap.front())) return;
    std::ranges::pop_heap(heap, order);
    heap.pop_back();
  }
  heap.push_back(value);
  std::ranges::push_heap(heap, order);
}

/// Returns the bin that has this rank, and leaves the rank within that bin.
std::uint32_t find_bin(const std::vector<std::size_t>& counts, std::size_t& rank) {
  std::uint32_t bin = 0;
  while (bin + 1 < counts.size() && rank >= counts[bin]) rank -= counts[bin++];
  return bin;
}

Result<std::vector<float>> find_by_sorting(const FloatPass& pass, const PassedColumn& column,
                                           std::ptrdiff_t each) {
  std::vector<float> all;
  if (auto done = visit_column(pass, column, [&](float value) { all.push_back(value); }); !done)
    return done.error();
  std::ranges::sort(all);
  all.begin()[each] = all[all.size() / 2];
  all.erase(all.begin() + each + 1, all.end() - each);
  return all;
}

}  // namespace

// The first pass finds the upper half of the median's key, and the second the lower half.
Result<std::vector<float>> find_ends_and_median(const FloatPass& pass, const PassedColumn& column,
                                                std::size_t each) {
  if (column.count <= kHalfKeys)
    return find_by_sorting(pass, column, static_cast<std::ptrdiff_t>(each));
  std::vector<float> ends, highest;
  std::vector<std::size_t> counts(kHalfKeys);
  Status done = visit_column(pass, column, [&](float value) {
    ++counts[order_key(value) / kHalfKeys];
    keep_first(ends, each, value, std::less());
    keep_first(highest, each, value, std::greater());
  });
  if (!done) return done.error();
  std::size_t rank = column.count / 2;
  const std::uint32_t upper = find_bin(counts, rank);
  std::ranges::fill(counts, 0);
  done = visit_column(pass, column, [&](float value) {
    if (order_key(value) / kHalfKeys == upper) ++counts[order_key(value) % kHalfKeys];
  });
  if (!done) return done.error();
  ends.push_back(value_of_key(upper * kHalfKeys + find_bin(counts, rank)));
  ends.insert(ends.end(), highest.begin(), highest.end());
  std::ranges::sort(ends);
  return ends;
}

}  // namespace signet
