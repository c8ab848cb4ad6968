# The event loop without main(), for the agent and the benchmark of rounds.
add_library(signet_agent_daemon STATIC agent_run.cpp daemon.cpp data_watch.cpp)
add_library(signet::agent_daemon ALIAS signet_agent_daemon)
target_link_libraries(signet_agent_daemon
  PUBLIC signet::agent_board signet::agent_config signet::agent_model signet::agent_offers
         signet::agent_session signet::agent_upkeep signet::platform
  PRIVATE signet::warnings)
