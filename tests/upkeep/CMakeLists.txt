# Upgrades and settings from the laptop: their messages, and the state machines of both sides.
signet_add_tests(upkeep
  SOURCES messages_test.cpp rollout_simulation_test.cpp settings_test.cpp
  LINK signet::agent_upkeep signet::control signet::upkeep signet::json)
