# Finds the coordinator by mDNS.
add_library(signet_agent_finder STATIC announcements.cpp finder.cpp)
add_library(signet::agent_finder ALIAS signet_agent_finder)
target_link_libraries(signet_agent_finder
  PUBLIC signet::base PRIVATE signet::config signet::platform signet::warnings)
