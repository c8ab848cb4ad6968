#pragma once

#include <cstdint>
#include <memory>

#include "coordinator/store/memory_store.hpp"
#include "coordinator/store/store.hpp"
#include "core/base/result.hpp"

namespace signet {

/// The disk of a simulated coordinator, which outlives its process.
class FleetDisk {
 public:
  virtual ~FleetDisk() = default;

  /// Opens the store when the coordinator starts.
  virtual Result<std::unique_ptr<Store>> open(Durability durability) = 0;
  /// Simulates a full disk, on which all changes fail with Full, or frees space again.
  virtual void set_full(bool full) = 0;
  /// Ends the process during its next call of the store, or right after it; `luck` selects the
  /// point.
  virtual void die_soon(std::uint64_t luck) = 0;
  /// The process has ended: its store cannot change the disk any more.
  virtual void kill() = 0;
  /// The store of the ended process was destroyed, and a new one may be opened. After a power cut,
  /// `luck` selects the unsynchronised data that survive.
  virtual void revive(bool power_cut, std::uint64_t luck) = 0;
};

/// The disk of a MemoryStore. Each call of the store succeeds or has no effect.
class MemoryFleetDisk final : public FleetDisk {
 public:
  Result<std::unique_ptr<Store>> open(Durability durability) override {
    return MemoryStore::open(disk_, durability);
  }
  void set_full(bool full) override {
    if (full) return disk_->full_after(0);
    disk_->full_after(std::nullopt);
  }
  void die_soon(std::uint64_t luck) override { set_full(luck % 2 == 0); }
  void kill() override {}
  void revive(bool power_cut, std::uint64_t /*luck*/) override {
    if (power_cut) disk_->lose_power();
  }

 private:
  std::shared_ptr<MemoryDisk> disk_ = std::make_shared<MemoryDisk>();
};

}  // namespace signet
