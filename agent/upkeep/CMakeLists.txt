# The owner's upgrades and settings from the laptop.
add_library(signet_saved_settings STATIC saved_settings.cpp)
add_library(signet::saved_settings ALIAS signet_saved_settings)
target_link_libraries(signet_saved_settings
  PUBLIC signet::agent_config signet::wire PRIVATE signet::platform signet::warnings)

add_library(signet_agent_upkeep STATIC upgrade_client.cpp upgrade_folder.cpp upkeep_taker.cpp)
add_library(signet::agent_upkeep ALIAS signet_agent_upkeep)
target_link_libraries(signet_agent_upkeep PUBLIC signet::platform signet::saved_settings PRIVATE signet::warnings)
