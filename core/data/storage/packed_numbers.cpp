#include "core/data/storage/packed_numbers.hpp"

#include <algorithm>
#include <bit>
#include <utility>

namespace signet {

std::int64_t PackedNumbers::operator[](std::size_t index) const {
  const std::size_t place = index % kBlock;
  if (index / kBlock == blocks_.size()) return tail_[place];
  const Block& block = blocks_[index / kBlock];
  std::uint64_t distance = 0;
  if (block.bits > 0) {
    const std::size_t word = place * block.bits / 64, shift = place * block.bits % 64;
    distance = block.words[word] >> shift;
    if (shift + block.bits > 64) distance |= block.words[word + 1] << 1U << (63 - shift);
    distance &= ~std::uint64_t{0} >> (64 - block.bits);
  }
  return static_cast<std::int64_t>(block.line_at(place) + distance);
}

void PackedNumbers::push_back(std::int64_t number) {
  tail_.push_back(number);
  if (tail_.size() == kBlock) pack_tail();
}

void PackedNumbers::pack_tail() {
  const auto number = [this](std::size_t i) { return static_cast<std::uint64_t>(tail_[i]); };
  Block block{.start = number(0), .rise = 2 * (number(kBlock / 2) - number(0))};
  std::int64_t low = 0, high = 0;
  for (std::size_t i = 0; i < kBlock; ++i) {
    const auto distance = static_cast<std::int64_t>(number(i) - block.line_at(i));
    low = std::min(low, distance);
    high = std::max(high, distance);
  }
  block.start += static_cast<std::uint64_t>(low);
  const std::uint64_t range = static_cast<std::uint64_t>(high) - static_cast<std::uint64_t>(low);
  block.bits = static_cast<std::size_t>(64 - std::countl_zero(range));
  block.words.resize(kBlock / 64 * block.bits);
  for (std::size_t i = 0; block.bits > 0 && i < kBlock; ++i) {
    const std::uint64_t distance = number(i) - block.line_at(i);
    const std::size_t word = i * block.bits / 64, shift = i * block.bits % 64;
    block.words[word] |= distance << shift;
    if (shift + block.bits > 64) block.words[word + 1] = distance >> 1U >> (63 - shift);
  }
  blocks_.push_back(std::move(block));
  tail_.clear();
}

}  // namespace signet
