# Output on the terminal, and the final report.
add_library(signet_console STATIC progress.cpp report.cpp)
add_library(signet::console ALIAS signet_console)
target_link_libraries(signet_console
  PUBLIC signet::coordinator_config signet::platform signet::round
  PRIVATE signet::warnings nlohmann_json::nlohmann_json)
