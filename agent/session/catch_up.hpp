#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "core/base/ids.hpp"
#include "core/base/result.hpp"
#include "core/optim/replica.hpp"
#include "core/wire/codec.hpp"

namespace signet {

/// Updates that cannot be applied yet, because earlier ones are missing or a gradient is being
/// computed, sorted by round. If there are too many, the latest rounds are dropped, as they can be
/// requested again.
class PendingUpdates {
 public:
  struct Pending {
    float rate = 0;
    std::uint64_t digest = 0;  ///< of the parameters before the step
    SignVector signs, ties;
    bool measure = false;  ///< the parameters after it
    VoteTerms terms = {};  ///< of the votes at them
    bool merge = false;    ///< see Update::merge
    RoundId best = {};     ///< see Update::best
  };
  static constexpr std::size_t kMax = 64;

  /// Fails with Mismatch if there are not `signs_count` signs.
  Status keep(const Update& update, std::size_t signs_count);
  bool has(RoundId round) const { return updates_.contains(round); }
  /// Removes and returns the update of `round`, if there is one.
  std::optional<Pending> take(RoundId round);
  void drop_before(RoundId round);
  /// The first round from `round` on that has an update.
  std::optional<RoundId> first_after(RoundId round) const;
  /// True if there are updates for all rounds from `from` to `round`.
  bool leads_to(RoundId round, RoundId from) const;
  void clear() { updates_.clear(); }
  std::size_t size() const { return updates_.size(); }

 private:
  std::map<RoundId, Pending> updates_;
};

/// Assembles a snapshot from chunks or their pieces, which are requested one by one.
class SnapshotAssembly {
 public:
  explicit SnapshotAssembly(std::size_t dimension, FrozenPart frozen = {})
      : dimension_(dimension), frozen_(std::move(frozen)) {}

  /// Returns true if the chunk has the next bytes, or the first ones of another snapshot. Fails
  /// with Mismatch if the snapshot does not suit the model.
  Result<bool> add(const SnapshotChunk& chunk);
  bool complete() const { return received_ == dimension_ * sizeof(float); }
  RoundId round() const { return round_; }
  std::uint32_t next_chunk() const { return static_cast<std::uint32_t>(received_ / kChunkBytes); }
  /// Makes `request` ask for the next bytes.
  void continue_with(CatchUpRequest& request) const;
  /// Returns the complete replica and resets the object. Fails with Corrupt if the digest is wrong.
  Result<Replica> finish();

 private:
  std::size_t dimension_;
  FrozenPart frozen_;
  std::vector<float> parameters_;
  RoundId round_;
  std::uint64_t digest_ = 0;
  std::size_t received_ = 0;  // bytes
};

}  // namespace signet
