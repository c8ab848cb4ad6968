# The coordinator's configuration file and command line.
add_library(signet_coordinator_config STATIC announcement.cpp config.cpp options.cpp page_address.cpp)
add_library(signet::coordinator_config ALIAS signet_coordinator_config)
target_link_libraries(signet_coordinator_config
  PUBLIC signet::broker_address signet::config signet::job
  PRIVATE signet::command_parser signet::warnings)
