#pragma once

#include <functional>
#include <set>
#include <utility>

#include "coordinator/daemon/model_server.hpp"
#include "coordinator/daemon/upkeep_server.hpp"

namespace signet {

/// Turns what arrives at the agents' socket into events. Messages about models go to ModelServer,
/// and those of upkeep to UpkeepServer.
class AgentPort {
 public:
  using Handler = std::function<void(const CoordinatorEvent&)>;

  /// `fleet` is null without keys. `handler` must pass each event to Lifecycle::receive(), and then
  /// to ModelServer::note().
  AgentPort(CoordinatorTransport& transport, const Enrolment* fleet, Connections& connections,
            ModelServer& models, UpkeepServer& upkeep, Handler handler)
      : transport_(transport),
        fleet_(fleet),
        connections_(connections),
        models_(models),
        upkeep_(upkeep),
        handler_(std::move(handler)) {}

  /// Handles the messages of one turn of the loop.
  void receive();
  void send(const SendTo& action);
  /// Nothing is sent to idle agents, so that no failed message shows that one has ended. Costs a
  /// system call for each connection.
  void look_for_closed_connections();

 private:
  void handle(const Received& received);
  std::string name_of(const PeerId& peer, const std::string& key_name);

  CoordinatorTransport& transport_;
  const Enrolment* fleet_;
  Connections& connections_;
  ModelServer& models_;
  UpkeepServer& upkeep_;
  Handler handler_;
  std::set<PeerId> closed_;  // their last messages may still be unread
};

}  // namespace signet
