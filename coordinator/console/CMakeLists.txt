# Output on the terminal, and the final report.
add_library(signet_console STATIC board_table.cpp fault_figures.cpp progress.cpp quality_rows.cpp report.cpp)
add_library(signet::console ALIAS signet_console)
target_link_libraries(signet_console
  PUBLIC signet::coordinator_config signet::platform signet::quality signet::round
  PRIVATE signet::control signet::warnings signet::json)
