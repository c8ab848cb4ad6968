#pragma once

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/base/time.hpp"

namespace signet {

/// Faults of a simulated fleet, drawn from one seed. Values are probabilities in [0, 1] for the
/// events in the comments.
struct FleetFaults {
  // Network, for each message:
  double loss = 0;       ///< it is lost
  double duplicate = 0;  ///< it arrives twice
  /// A message of a closed connection, or to an ended process, still arrives.
  double stale = 0;
  /// Its agent is disconnected in one or several directions: its messages, the answers, or the
  /// updates.
  double partition = 0;
  double partition_spread = 0;  ///< then for each other agent: it is disconnected as well
  Duration partition_max{};
  Duration delay_min = std::chrono::milliseconds(1), delay_max = std::chrono::milliseconds(1);
  /// Bandwidth of each agent's link per direction in bytes per second, shared by its connections
  /// (LimitedLink). 0: unlimited.
  double bandwidth = 0;

  // Processes:
  Duration train_min = std::chrono::milliseconds(20), train_max = std::chrono::milliseconds(20);
  /// For each action of the coordinator: it crashes before this action, for example between saving
  /// and publishing a round.
  double coordinator_crash = 0;
  double agent_crash = 0;       ///< the same for agents
  double crash_together = 0;    ///< for each agent when the coordinator crashes
  double agent_leave = 0;       ///< for each event of an agent: its user stops it
  double coordinator_stop = 0;  ///< the same for the coordinator
  /// For each event of a process: it stops for a while. Its clock continues (a stopped process), or
  /// stops as well (a suspended board).
  double freeze = 0, suspend = 0;
  /// For each event of an agent: it pauses for other work, and answers rounds without a vote
  /// meanwhile.
  double pause = 0;
  Duration still_max{};  ///< maximum duration of these interruptions
  Duration late_max{};   ///< agents start at random times up to this one
  Duration restart_after = std::chrono::seconds(3);
  bool separate_clocks = false;  ///< each process's clock has its own origin

  // Disk, for each call of the store:
  double store_crash = 0;  ///< the coordinator crashes during the call
  double disk_full = 0;    ///< the disk is full until the coordinator restarts
  /// For each crash of the coordinator: it is a power cut. With Durability::Snapshot, rounds since
  /// the last snapshot may be lost.
  double power_cut = 0;

  /// For each message of a rogue agent (one of the last agents): it sends an invalid message
  /// instead.
  double tamper = 0;
  std::size_t rogues = 0;

  /// No faults happen after this time, so that runs can end.
  Duration faults_end = Duration::max();
};

/// The probabilities of FleetFaults; Amount is for random durations.
enum class FaultKind : std::uint8_t {
  Loss,
  Duplicate,
  Stale,
  Partition,
  PartitionSpread,
  CoordinatorCrash,
  AgentCrash,
  CrashTogether,
  AgentLeave,
  CoordinatorStop,
  Freeze,
  Suspend,
  StoreCrash,
  DiskFull,
  PowerCut,
  Tamper,
  Pause,
  Amount,
};
inline constexpr std::size_t kFaultKinds = 18;
/// Name of a fault, such as "loss" or "agent-crash".
std::string_view name_of(FaultKind kind);
/// The probability of `kind` in `faults`; `kind` must not be Amount.
double& chance_of(FleetFaults& faults, FaultKind kind);

/// A fault that happened at the `count`-th opportunity (from 0) of `subject`: the number of an
/// agent, or kCoordinator.
struct Fault {
  FaultKind kind = FaultKind::Loss;
  std::uint32_t subject = 0;
  std::uint64_t count = 0;

  auto operator<=>(const Fault&) const = default;
};
inline constexpr std::uint32_t kCoordinator = 0xffffffff;

/// Such as "loss:2:17" or "store-crash:coordinator:3".
std::string to_text(const Fault& fault);
/// Parses the result of to_text(). Fails with Malformed.
Result<Fault> parse_fault(std::string_view text);

/// Decides which faults happen. Each decision is a function of seed, kind, subject and count, so
/// that removing a fault from a run does not change the others, as long as the run reaches them.
class FaultDice {
 public:
  explicit FaultDice(std::uint64_t seed) : seed_(seed) {}

  /// Restricts all further faults to these.
  void allow_only(std::set<Fault> faults);
  bool strikes(FaultKind kind, std::uint32_t subject, double probability);
  /// Uniform in [low, high].
  Duration between(std::uint32_t subject, Duration low, Duration high);
  /// A random number.
  std::uint64_t draw(std::uint32_t subject);
  /// All faults that happened, in order.
  const std::vector<Fault>& struck() const { return struck_; }

 private:
  std::uint64_t& counter(FaultKind kind, std::uint32_t subject);

  std::uint64_t seed_;
  std::array<std::vector<std::uint64_t>, kFaultKinds> counters_;  // [subject], 0: coordinator
  bool restricted_ = false;
  std::set<Fault> allowed_;
  std::vector<Fault> struck_;
};

}  // namespace signet
