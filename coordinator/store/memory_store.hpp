#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/store/store.hpp"

namespace signet {

/// The disk of a MemoryStore, which outlives the store as a file outlives its process. Simulations
/// use it for full disks, power cuts and damaged data.
class MemoryDisk {
 public:
  /// The next `writes` changes succeed, and all later ones fail with Full. None: there is enough
  /// space again.
  void full_after(std::optional<std::uint64_t> writes) { writes_left_ = writes; }

  /// Simulates a power cut; no store may be open. With Durability::Snapshot, all changes since the
  /// last snapshot or begin_run() are lost; with Durability::Round, none.
  void lose_power();

  /// Damages the newest snapshot, so that its digest is wrong.
  void damage_newest_snapshot();

 private:
  friend class MemoryStore;
  // Written and synchronised data share rounds and snapshots.
  struct Content {
    std::optional<RunHeader> header;
    std::map<std::string, StoredAgent> agents;
    std::map<RoundId, std::shared_ptr<const StoredRound>> rounds;
    std::map<RoundId, std::shared_ptr<const StoredSnapshot>> snapshots;
    std::map<RoundId, Evaluated> evaluations;
    std::optional<StoredEnding> ending;
    std::map<Blob, Bytes> blobs;
  };

  Content written_, synchronised_;
  Durability durability_ = Durability::Round;
  bool in_use_ = false;
  std::optional<std::uint64_t> writes_left_;
};

/// A Store in memory, on a MemoryDisk, with all guarantees of Store.
class MemoryStore final : public Store {
 public:
  /// Fails with Unavailable while another store uses the disk.
  static Result<std::unique_ptr<Store>> open(std::shared_ptr<MemoryDisk> disk,
                                             Durability durability);
  ~MemoryStore() override;
  MemoryStore(const MemoryStore&) = delete;
  MemoryStore& operator=(const MemoryStore&) = delete;

  Result<std::optional<RunHeader>> header() override;
  Status begin_run(const RunHeader& header) override;
  Status save_normalisation(ByteView normalisation) override;
  Status save_job(const std::string& job_text) override;
  Status save_agent(const StoredAgent& agent) override;
  Result<std::vector<StoredAgent>> agents() override;
  Status rename_agent(const std::string& from, const std::string& to) override;
  Status save_round(const StoredRound& round) override;
  Status tidy() override { return {}; }
  Status save_snapshot(const SnapshotView& snapshot) override;
  Status save_last_snapshot(const SnapshotView& snapshot, const SharedBytes& controller) override;
  Status save_evaluation(const Evaluated& evaluation) override;
  Status save_ending(const StoredEnding& ending) override;
  Status save_blob(Blob which, ByteView content) override;
  Result<std::optional<StoredSnapshot>> latest_snapshot() override;
  Status figures_from(RoundId first,
                      const std::function<Status(const StoredRound&)>& visit) override;
  Status rounds_from(RoundId first,
                     const std::function<Status(const StoredRound&)>& visit) override;
  Result<std::vector<Evaluated>> evaluations() override;
  Result<std::optional<RoundId>> last_round() override;
  Result<std::optional<StoredEnding>> ending() override { return disk_->written_.ending; }
  Result<Bytes> blob(Blob which) override { return disk_->written_.blobs[which]; }

 private:
  explicit MemoryStore(std::shared_ptr<MemoryDisk> disk) : disk_(std::move(disk)) {}
  Status take_room();
  void synchronise();
  void prune_before(RoundId oldest);
  void add_snapshot(const SnapshotView& snapshot);

  std::shared_ptr<MemoryDisk> disk_;
};

}  // namespace signet
