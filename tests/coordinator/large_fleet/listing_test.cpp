#include <map>
#include <string>
#include <vector>

#include "coordinator/control/answer_waiting.hpp"
#include "coordinator/control/next_names.hpp"
#include "coordinator/mqtt/home_assistant.hpp"
#include "tests/support/catch.hpp"

namespace signet::listing_test {

std::vector<AgentAnswer> many_agents() {
  std::vector<AgentAnswer> agents(10'000);
  for (std::size_t i = 0; i < agents.size(); ++i) agents[i].name = std::to_string(10'000 + i);
  return agents;
}

TEST_CASE("an answer on some agents does not read the names of all", "[coordinator][fleet]") {
  std::size_t reads = 0;
  NextNames next("15000");
  next.add(many_agents(), [&reads](const AgentAnswer& agent) { return ++reads, agent.name; });
  CHECK(reads <= kAgentsPerAnswer + 1 + 14);  // and a binary search
  REQUIRE(next.names().size() == kAgentsPerAnswer + 1);
  CHECK(*next.names().begin() == "15001");
}

TEST_CASE("the answers of an idle coordinator have each agent once", "[coordinator][fleet]") {
  const std::vector<AgentAnswer> agents = many_agents();
  std::vector<AgentAnswer> connected, earlier;
  for (std::size_t i = 0; i < agents.size(); ++i) {
    if (i % 3 != 0) connected.push_back(agents[i]);
    if (i % 3 != 1) earlier.push_back(agents[i]);
  }
  const auto all = all_agents([&](std::string_view after) {
    return answer_waiting_agents(connected, earlier, nullptr, after);
  });
  CHECK(std::ranges::equal(all, agents, {}, &AgentAnswer::name, &AgentAnswer::name));
}

TEST_CASE("each of 10,000 boards has a new MQTT state before the last one expires",
          "[coordinator][fleet][slow]") {
  PageSnapshot snapshot;
  snapshot.agents = many_agents();
  HomeAssistant home({"5ca1ab1e"});
  std::map<std::string, Instant> last;
  Duration longest{};
  Instant now{};
  for (; now <= Instant(HomeAssistant::kExpires * 2); now += std::chrono::seconds(5))
    for (const MqttMessage& message : home.new_messages(now, 0, snapshot))
      if (message.topic.starts_with("signet/5ca1ab1e/board/"))
        longest = std::max(longest, now - std::exchange(last[message.topic], now));
  CHECK(last.size() == snapshot.agents.size());
  for (const auto& [topic, sent] : last) longest = std::max(longest, now - sent);
  CHECK(longest < HomeAssistant::kExpires);
}

}  // namespace signet::listing_test
