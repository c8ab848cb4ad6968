#include "agent/session/catch_up.hpp"

#include <algorithm>

#include "core/base/digest.hpp"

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
  const std::uint64_t from = std::uint64_t{chunk.chunk} * kChunkBytes + chunk.skip;
  if (chunk.chunks != chunks_of(bytes) || from + chunk.data.size() > bytes)
    return Error{ErrorKind::Mismatch,
                 "the coordinator sent a model of the wrong size (a snapshot of " +
                     std::to_string(chunk.chunks) + " chunks); this board expects " +
                     std::to_string(dimension_) + " parameters in " +
                     std::to_string(chunks_of(bytes)) + " chunks"};
  if (chunk.next_round != round_ || chunk.digest != digest_) {
    if (from > 0) return false;
    round_ = chunk.next_round;
    digest_ = chunk.digest;
    received_ = 0;
  }
  if (from > received_ || from + chunk.data.size() <= received_) return false;
  parameters_.resize(dimension_);
  std::ranges::copy(chunk.data, std::as_writable_bytes(std::span(parameters_)).begin() +
                                    static_cast<std::ptrdiff_t>(from));
  received_ = static_cast<std::size_t>(from) + chunk.data.size();
  return true;
}

void SnapshotAssembly::continue_with(CatchUpRequest& request) const {
  request.snapshot_round = round_;
  request.snapshot_digest = digest_;
  request.chunk = next_chunk();
  request.skip = static_cast<std::uint32_t>(received_ % kChunkBytes);
}

Result<Replica> SnapshotAssembly::finish() {
  SIGNET_CHECK(complete(), "a snapshot is finished when all chunks are here");
  Replica replica(std::exchange(parameters_, {}), round_, frozen_);
  received_ = 0;
  if (replica.digest() != digest_)
    return Error{ErrorKind::Corrupt, "the snapshot of round " + std::to_string(round_.value) +
                                         " is damaged: it has digest " + to_hex(replica.digest()) +
                                         " instead of " + to_hex(digest_)};
  return replica;
}

}  // namespace signet
