#include "agent/session/catch_up.hpp"

#include <algorithm>

#include "core/base/digest.hpp"
#include "core/wire/codec.hpp"

namespace signet {

Status PendingUpdates::keep(const Update& update, std::size_t signs_count) {
  Pending pending{update.rate,    update.digest, {},           {},
                  update.measure, update.terms,  update.merge, update.best};
  auto signs = SignVector::from_bytes(update.signs, signs_count);
  if (!signs) return signs.error();
  pending.signs = std::move(*signs);
  if (!update.ties.empty()) {
    auto ties = SignVector::from_bytes(update.ties, signs_count);
    if (!ties) return ties.error();
    pending.ties = std::move(*ties);
  }
  updates_.insert_or_assign(update.round, std::move(pending));
  if (updates_.size() > kMax) updates_.erase(std::prev(updates_.end()));
  return {};
}

std::optional<PendingUpdates::Pending> PendingUpdates::take(RoundId round) {
  auto node = updates_.extract(round);
  if (node.empty()) return std::nullopt;
  return std::move(node.mapped());
}

void PendingUpdates::drop_before(RoundId round) {
  updates_.erase(updates_.begin(), updates_.lower_bound(round));
}

std::optional<RoundId> PendingUpdates::first_after(RoundId round) const {
  const auto first = updates_.lower_bound(round);
  return first == updates_.end() ? std::nullopt : std::optional(first->first);
}

bool PendingUpdates::leads_to(RoundId round, RoundId from) const {
  const auto first = updates_.lower_bound(from), last = updates_.upper_bound(round);
  return static_cast<std::uint64_t>(std::distance(first, last)) == round.value + 1 - from.value;
}

Result<bool> SnapshotAssembly::add(const SnapshotChunk& chunk) {
  const std::size_t bytes = dimension_ * sizeof(float);
  const std::size_t chunks = std::max<std::size_t>(1, (bytes + kChunkBytes - 1) / kChunkBytes);
  const std::size_t from = std::size_t{chunk.chunk} * kChunkBytes;
  if (chunk.chunks != chunks || from > bytes ||
      chunk.data.size() != std::min(kChunkBytes, bytes - from))
    return Error{ErrorKind::Mismatch,
                 "the coordinator sent a model of the wrong size (a snapshot of " +
                     std::to_string(chunk.chunks) + " chunks); this board expects " +
                     std::to_string(dimension_) + " parameters in " + std::to_string(chunks) +
                     " chunks"};
  if (chunk.chunk == 0) {
    round_ = chunk.next_round;
    digest_ = chunk.digest;
    chunks_ = chunk.chunks;
    next_ = 0;
    parameters_.resize(dimension_);
  }
  if (chunks_ == 0 || chunk.chunk != next_ || chunk.next_round != round_ || chunk.digest != digest_)
    return false;
  std::ranges::copy(chunk.data, std::as_writable_bytes(std::span(parameters_)).begin() +
                                    static_cast<std::ptrdiff_t>(from));
  ++next_;
  return true;
}

Result<Replica> SnapshotAssembly::finish() {
  SIGNET_CHECK(complete(), "a snapshot is finished when all chunks are here");
  Replica replica(std::exchange(parameters_, {}), round_, frozen_);
  chunks_ = next_ = 0;
  if (replica.digest() != digest_)
    return Error{ErrorKind::Corrupt, "the snapshot of round " + std::to_string(round_.value) +
                                         " is damaged: it has digest " + to_hex(replica.digest()) +
                                         " instead of " + to_hex(digest_)};
  return replica;
}

}  // namespace signet
