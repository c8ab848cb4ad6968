#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "coordinator/page/page_snapshot.hpp"
#include "core/base/time.hpp"
#include "core/mqtt/mqtt_message.hpp"

namespace signet {

/// Messages that show a run in Home Assistant, by MQTT discovery: the coordinator, each job and
/// each board are devices with entities. Each call returns what has changed since the last one:
/// about messages_per_turn() at most, and for each device at most one state in kEvery.
class HomeAssistant {
 public:
  static constexpr std::size_t kMessagesPerTurn = 200;
  /// With a call every five seconds, the six messages of each board are sent before a state
  /// expires.
  static constexpr std::size_t messages_per_turn(std::size_t boards) {
    return std::max(kMessagesPerTurn, boards / 5);
  }
  static constexpr Duration kEvery = std::chrono::seconds(10);
  /// Home Assistant shows the entities of a board as unavailable if their state is older.
  static constexpr Duration kExpires = std::chrono::minutes(3);

  struct Setup {
    std::string id;  ///< identifies this coordinator, also after a restart: letters and digits
    bool has_accuracy = true, has_loss = false;  ///< the entities for the results of evaluations
  };
  explicit HomeAssistant(Setup setup) : setup_(std::move(setup)) {}

  /// Topic for "online" or "offline".
  std::string availability_topic() const { return topic_of("availability"); }
  /// Matches the topics of the configurations of the run's entities.
  std::string configurations_filter() const {
    return "homeassistant/sensor/signet_" + setup_.id + "/+/config";
  }
  /// Takes such a topic that the broker has. It is removed if it belongs to an earlier job.
  void note_retained(const std::string& topic) { retained_.insert(topic); }

  /// The new messages. `clock`: seconds since 1970.
  std::vector<MqttMessage> new_messages(Instant now, std::int64_t clock,
                                        const PageSnapshot& snapshot);
  /// Makes the next call return all messages, because the broker may have lost them.
  void forget_sent() { sent_.clear(); }

 private:
  struct SentPayload {
    std::uint64_t payload = 0;  ///< its hash
    Instant at{};
  };
  struct Activity {
    std::uint64_t votes = 0;
    std::string last_vote;  ///< rounded to the minute; "": none yet
  };

  std::string topic_of(const std::string& what) const { return "signet/" + setup_.id + "/" + what; }
  void send_config(Instant now, std::string topic, std::string payload);
  void send_state(Instant now, MqttMessage state);
  void send(Instant now, SentPayload& sent, MqttMessage message);
  void add_run(Instant now, const PageSnapshot& snapshot);
  void add_jobs(Instant now, const StatusAnswer& status);
  void announce_board(Instant now, const std::string& name);
  void add_board(Instant now, const AgentAnswer& agent);
  void remove_board(Instant now, const std::string& name);
  void remove_former_boards(Instant now, const std::vector<AgentAnswer>& agents);
  const std::string& last_vote(const std::string& who, std::uint64_t votes);

  Setup setup_;
  std::map<std::string, SentPayload> sent_;   // by topic
  std::set<std::string> announced_;           // names of boards
  std::set<std::string> retained_;            // topics that add_run() has not checked yet
  std::string last_board_;                    // name of the board; the next call continues after it
  std::map<std::string, Activity> activity_;  // by board; "": the run
  std::string minute_;                        // the current time
  std::vector<MqttMessage> messages_;
};

}  // namespace signet
