#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "agent/session/agent_session.hpp"
#include "core/platform/zmq/zmq_monitor.hpp"

namespace signet::bench {

/// Settings and state that the boards of one process share.
struct BoardSite {
  std::string coordinator, server_key;
  zmq::context_t context{1, 65'535};
  int poller = -1;  ///< epoll(7); the data of an event is the number of a board
  std::vector<float> initial = {};
  /// Random votes, which the boards send in turn in place of those from gradients.
  std::vector<Contribution> votes = {};
  std::deque<std::uint32_t> unconnected = {};  ///< boards that wait for their turn to connect
  std::size_t connecting = 0, ended = 0;
  std::vector<Instant> deadlines = {};  ///< of all sessions; searching the boards is too slow
  bool holding = false;  ///< gradients do not finish, so that boards only send heartbeats
  std::uint64_t sent = 0, received = 0;  ///< messages
};

/// An agent without data and gradients: its own session, replica, key and encrypted connection.
class FleetBoard {
 public:
  FleetBoard(BoardSite& site, std::uint32_t number, const std::string& name, KeyPair keys);
  ~FleetBoard();
  FleetBoard(const FleetBoard&) = delete;
  FleetBoard& operator=(const FleetBoard&) = delete;

  void connect();
  /// Processes all messages and a deadline that has passed, and votes if it can.
  void serve();
  /// Sends heartbeats beyond those of the session.
  void send_heartbeats(int count);
  const AgentSession& session() const { return session_; }
  bool failed() const { return failed_; }

 private:
  void disconnect();
  void send(const std::vector<Bytes>& frames);
  bool take_event();
  void step(const AgentEvent& event);
  void load(const Job& job);
  void vote(const Train& train);

  BoardSite& site_;
  std::uint32_t number_;
  KeyPair keys_;
  AgentSession session_;
  zeromq::WatchedSocket dealer_;
  zeromq::ConnectionMonitor monitor_;
  std::uint64_t connections_ = 0;
  std::optional<Job> to_load_;
  std::optional<Train> to_train_;
  bool connected_ = false;
  bool failed_ = false;
};

}  // namespace signet::bench
