# An agent's configuration file and command line.
add_library(signet_agent_config STATIC config.cpp config_guest.cpp config_keep.cpp config_memory.cpp config_model.cpp
  config_paths.cpp config_privacy.cpp config_tables.cpp options.cpp)
add_library(signet::agent_config ALIAS signet_agent_config)
target_link_libraries(signet_agent_config
  PUBLIC signet::config signet::guest signet::predict
  PRIVATE signet::broker_address signet::identity signet::command_parser signet::warnings)
