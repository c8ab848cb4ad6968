#pragma once

#include <array>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "simulation/limited_link.hpp"
#include "simulation/simulation.hpp"

namespace signet {

/// Common to all simulated processes: restarts, and a separate clock.
struct Simulation::Process {
  std::uint64_t life = 0;
  Duration clock_ahead{};  // relative to the time of the simulation
  Instant still_since{}, still_until{};
  bool clock_stands = false;  // while the process is interrupted
};

/// A future event of the coordinator, or of agent `agent`.
struct Simulation::Delivery {
  enum class Kind {
    ToCoordinator,
    ToAgent,
    Loaded,
    Trained,
    Measured,
    Collected,
    AgentTick,
    CoordinatorTick,
    AgentStart,
    CoordinatorStart,
    AgentWake,
    CoordinatorWake,
    AgentResumes,
    WireUp,
    WireDown
  };
  Kind kind = Kind::CoordinatorTick;
  std::size_t agent = 0;
  std::uint64_t life = 0;  // the process that it is for; ignored after a restart
  std::uint64_t connection = 0;
  RoundId round;
  std::shared_ptr<const std::vector<Bytes>> frames;
  Measure portion = {};
  CollectTensors collect = {};
};

/// One direction of an agent's link, with the messages on their way.
struct Simulation::Wire {
  LimitedLink link;
  std::map<std::uint64_t, Delivery> under_way;  // by ticket
  Instant look_at = kNever;                     // time at which the next transfer is complete
};

/// The process of an agent and its connection.
struct Simulation::Node {
  std::string name;
  Process process;
  std::unique_ptr<AgentSession> session;  // null while the process is not running
  std::unique_ptr<Trainer> trainer;
  Learner* learner = nullptr;  // the trainer, if it is a Learner, which gets a shared workspace
  std::uint64_t connection = 0;
  bool gone = false, rogue = false, paused = false;
  bool away = false;                // see PresenceSpec
  std::optional<RoundId> returned;  // the round for which it was last started
  Instant last_arrival{};           // latest arrival of a message on its connection
  std::uint64_t cut = 0;            // disconnected directions
  Instant cut_until{};
  Instant tick_at = kNever;
  std::string status;              // the last status line that was traced
  std::unique_ptr<Wire> up, down;  // null if the bandwidth is unlimited
};

struct Simulation::Later {
  Instant at;
  std::uint64_t sequence = 0;  // order of events with the same time
  Delivery delivery;
  bool operator<(const Later& other) const {
    return at != other.at ? at > other.at : sequence > other.sequence;
  }
};

}  // namespace signet
