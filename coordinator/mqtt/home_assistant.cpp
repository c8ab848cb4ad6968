#include "coordinator/mqtt/home_assistant.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <optional>
#include <string_view>
#include <utility>

#include "core/base/json.hpp"
#include "core/base/random.hpp"
#include "core/base/version.hpp"

namespace signet {

namespace {

// States are repeated before they expire, and rarely enough for a database that keeps each one.
constexpr Duration kRepeat = std::chrono::minutes(1);

/// Rounds to four significant digits.
Json rounded(const std::optional<double>& value, double factor = 1) {
  if (!value || !std::isfinite(*value)) return nullptr;
  std::array<char, 32> text{};
  std::snprintf(text.data(), text.size(), "%.4g", *value * factor);
  return std::strtod(text.data(), nullptr);
}

/// ISO 8601, rounded to the minute, because databases keep each change.
std::string minute_of(std::int64_t clock) {
  const auto seconds = static_cast<std::time_t>(clock);
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  std::array<char, 32> text{};
  std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:00+00:00", &parts);
  return text.data();
}

struct Entity {
  const char* component;  ///< type of the entity in Home Assistant
  const char* key;        ///< key in the device's state, a JSON object
  const char* name;
  const char* icon;
  const char* device_class = nullptr;
  const char* unit = nullptr;
  bool figure = false;  ///< recorded as statistics
};

constexpr Entity kState{"sensor", "state", "State", "mdi:vote"};
constexpr Entity kRound{"sensor", "round", "Round", "mdi:counter", nullptr, nullptr, true};
constexpr Entity kLoss{"sensor", "train_loss", "Training loss", "mdi:chart-line", nullptr,
                       nullptr,  true};
constexpr Entity kAccuracy{
    "sensor", "test_accuracy", "Test accuracy", "mdi:bullseye-arrow", nullptr, "%", true};
constexpr Entity kTestLoss{"sensor", "test_loss", "Test loss", "mdi:bullseye-arrow",
                           nullptr,  nullptr,     true};
constexpr Entity kBoards{"sensor", "boards", "Boards", "mdi:chip", nullptr, nullptr, true};
constexpr Entity kLastVote{"sensor", "last_vote", "Last vote", "mdi:clock-outline", "timestamp"};
constexpr Entity kConnected{"binary_sensor", "connected", "Connected", "mdi:lan-connect",
                            "connectivity"};
constexpr Entity kAgreement{
    "sensor", "agreement", "Agreement with the vote", "mdi:handshake", nullptr, "%", true};
constexpr Entity kHeat{"sensor",      "heat_c", "Temperature", "mdi:thermometer",
                       "temperature", "°C",     true};
constexpr Entity kHealth{"binary_sensor", "problem", "Health", "mdi:heart-pulse", "problem"};
constexpr std::array kBoardEntities{kState, kConnected, kLastVote, kAgreement, kHeat};

std::string discovery_topic(const Entity& entity, const std::string& device) {
  return std::string("homeassistant/") + entity.component + "/" + device + "/" + entity.key +
         "/config";
}

/// Configuration of an entity; see home-assistant.io/integrations/mqtt, MQTT discovery.
std::string discovery(const Entity& entity, const Json& device, const std::string& state_topic,
                      const std::string& availability_topic, bool expires) {
  const std::string id = device.at("identifiers").at(0);
  Json config = {{"name", entity.name},
                 {"unique_id", id + "_" + entity.key},
                 {"state_topic", state_topic},
                 {"value_template", "{{ value_json." + std::string(entity.key) + " }}"},
                 {"availability_topic", availability_topic},
                 {"icon", entity.icon},
                 {"device", device},
                 {"origin", {{"name", "Signet"}, {"sw_version", kVersion}}}};
  if (entity.device_class != nullptr) config["device_class"] = entity.device_class;
  if (entity.unit != nullptr) config["unit_of_measurement"] = entity.unit;
  if (entity.figure) config["state_class"] = "measurement";
  if (const std::string_view key = entity.key; key == kState.key || key == kHealth.key)
    config["json_attributes_topic"] = state_topic;
  if (expires)
    config["expire_after"] =
        std::chrono::duration_cast<std::chrono::seconds>(HomeAssistant::kExpires).count();
  return print_json(config);
}

bool is_connected(const AgentAnswer& agent) {
  return agent.state != AgentState::Lost && agent.state != AgentState::Left &&
         agent.state != AgentState::Absent;
}

}  // namespace

void HomeAssistant::send(Instant now, SentPayload& sent, MqttMessage message) {
  sent = {hash_text(message.payload), now};
  messages_.push_back(std::move(message));
}

/// For configurations of entities: sends a new or changed payload.
void HomeAssistant::send_config(Instant now, std::string topic, std::string payload) {
  const auto [sent, is_new] = sent_.try_emplace(topic);
  if (is_new || sent->second.payload != hash_text(payload))
    send(now, sent->second, {std::move(topic), std::move(payload)});
}

/// For states: sends a new or changed payload, and repeats it before it expires.
void HomeAssistant::send_state(Instant now, MqttMessage state) {
  const auto [sent, is_new] = sent_.try_emplace(state.topic);
  const Duration age = now - sent->second.at;
  const bool changed = sent->second.payload != hash_text(state.payload);
  if (is_new || (changed && age >= kEvery) || age >= kRepeat)
    send(now, sent->second, std::move(state));
}

const std::string& HomeAssistant::last_vote(const std::string& who, std::uint64_t votes) {
  Activity& activity = activity_[who];
  if (votes > activity.votes) activity.last_vote = minute_;
  activity.votes = votes;
  return activity.last_vote;
}

void HomeAssistant::add_run(Instant now, const PageSnapshot& snapshot) {
  const StatusAnswer& s = snapshot.status;
  const std::string id = "signet_" + setup_.id, state_topic = topic_of("run");
  const Json device = {{"identifiers", Json::array({id})},
                       {"name", "Signet " + s.job},
                       {"manufacturer", "Signet"},
                       {"model", "coordinator"},
                       {"sw_version", kVersion}};
  std::vector<Entity> entities{kState, kRound, kLoss, kBoards, kLastVote};
  if (setup_.has_accuracy) entities.push_back(kAccuracy);
  if (setup_.has_loss) entities.push_back(kTestLoss);
  for (const Entity& entity : entities) {
    send_config(now, discovery_topic(entity, id),
                discovery(entity, device, state_topic, availability_topic(), false));
    retained_.erase(discovery_topic(entity, id));
  }
  for (const std::string& topic : std::exchange(retained_, {})) send_config(now, topic, "");
  const std::string& voted = last_vote("", snapshot.rounds_since_start);
  send_state(
      now, {state_topic, print_json({{"state", to_string(s.state)},
                                     {"waiting", s.waiting},
                                     {"ended", s.ended},
                                     {"learning", snapshot.learning.text},
                                     {"round", s.round},
                                     {"rounds", s.rounds},
                                     {"train_loss", rounded(s.train_loss)},
                                     {"test_accuracy", rounded(s.test.accuracy, 100)},
                                     {"test_loss", rounded(s.test.loss)},
                                     {"boards", s.agents_ready},
                                     {"last_vote", voted.empty() ? Json(nullptr) : Json(voted)}})});
}

void HomeAssistant::add_jobs(Instant now, const StatusAnswer& status) {
  const auto id_of = [this](const std::string& job) {
    return "signet_job_" + setup_.id + "_" + topic_part(job);
  };
  for (const std::string& job : status.retired_jobs)
    send_config(now, discovery_topic(kHealth, id_of(job)), "");
  for (const JobHealth& job : status.jobs) {
    const std::string state_topic = topic_of("job/" + topic_part(job.name));
    const Json device = {{"identifiers", Json::array({id_of(job.name)})},
                         {"name", "Signet job " + job.name},
                         {"manufacturer", "Signet"},
                         {"model", "job"},
                         {"via_device", "signet_" + setup_.id}};
    send_config(now, discovery_topic(kHealth, id_of(job.name)),
                discovery(kHealth, device, state_topic, availability_topic(), true));
    // Not the whole health line, whose age would fill the database.
    Json causes = Json::array();
    for (const JobProblem& problem : job.problems)
      if (problem.needs_action) causes.push_back(problem.text);
    const Json state = {{"problem", job.healthy ? "OFF" : "ON"},
                        {"causes", std::move(causes)},
                        {"deployed_run", job.deployed_run}};
    send_state(now, {state_topic, print_json(state), false});
  }
}

void HomeAssistant::announce_board(Instant now, const std::string& name) {
  const std::string part = topic_part(name), id = "signet_" + setup_.id + "_" + part;
  const std::string state_topic = topic_of("board/" + part);
  const Json device = {{"identifiers", Json::array({id})},
                       {"name", "Signet board " + name},
                       {"manufacturer", "Signet"},
                       {"model", "agent"},
                       {"via_device", "signet_" + setup_.id}};
  for (const Entity& entity : kBoardEntities)
    send_config(now, discovery_topic(entity, id),
                discovery(entity, device, state_topic, availability_topic(), true));
}

void HomeAssistant::add_board(Instant now, const AgentAnswer& agent) {
  const std::string state_topic = topic_of("board/" + topic_part(agent.name));
  if (announced_.insert(agent.name).second || !sent_.contains(state_topic))
    announce_board(now, agent.name);
  const std::string& voted = last_vote(agent.name, agent.votes);
  // Home Assistant would take a retained state for a new one after it has expired.
  send_state(now, {state_topic,
                   print_json({{"state", to_string(agent.state)},
                               {"connected", is_connected(agent) ? "ON" : "OFF"},
                               {"last_vote", voted.empty() ? Json(nullptr) : Json(voted)},
                               {"agreement",
                                agent.mismatch ? rounded(1 - *agent.mismatch, 100) : Json(nullptr)},
                               {"heat_c", rounded(agent.heat_c)},
                               {"remark", agent.remark}}),
                   false});
}

/// An empty message deletes the retained one.
void HomeAssistant::remove_board(Instant now, const std::string& name) {
  const std::string part = topic_part(name), id = "signet_" + setup_.id + "_" + part;
  for (const Entity& entity : kBoardEntities) send_config(now, discovery_topic(entity, id), "");
  send_config(now, topic_of("board/" + part), "");
  announced_.erase(name);
}

/// Removes the old names of renamed boards.
void HomeAssistant::remove_former_boards(Instant now, const std::vector<AgentAnswer>& agents) {
  for (const std::string& name : std::set(announced_))
    if (messages_.size() < messages_per_turn(announced_.size()) &&
        !std::ranges::binary_search(agents, name, {}, &AgentAnswer::name))
      remove_board(now, name);
}

std::vector<MqttMessage> HomeAssistant::new_messages(Instant now, std::int64_t clock,
                                                     const PageSnapshot& snapshot) {
  minute_ = minute_of(clock);
  messages_.clear();
  add_run(now, snapshot);
  add_jobs(now, snapshot.status);
  const auto& agents = snapshot.agents;
  remove_former_boards(now, agents);
  const auto next = std::ranges::upper_bound(agents, last_board_, {}, &AgentAnswer::name);
  const auto first = static_cast<std::size_t>(next - agents.begin());
  const std::size_t most = messages_per_turn(agents.size());
  for (std::size_t i = 0; i < agents.size() && messages_.size() < most; ++i) {
    const AgentAnswer& agent = agents[(first + i) % agents.size()];
    agent.key == KeyState::Revoked ? remove_board(now, agent.name) : add_board(now, agent);
    last_board_ = agent.name;
  }
  return std::exchange(messages_, {});
}

}  // namespace signet
