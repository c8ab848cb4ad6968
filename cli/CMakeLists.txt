# What the commands of `signet` share, and their reports.
add_library(signet_cli STATIC
  alarm_tables.cpp asking.cpp board_models.cpp evaluation_text.cpp job_summary.cpp mark_table.cpp orders.cpp qr_code.cpp
  repository.cpp run_waiting.cpp runs_tables.cpp saved_alarms.cpp text_table.cpp watch.cpp watch_tables.cpp wrapping.cpp)
add_library(signet::cli ALIAS signet_cli)
target_link_libraries(signet_cli
  PUBLIC signet::console signet::control signet::platform signet::predict signet::runs
  PRIVATE signet::identity signet::warnings signet::json PkgConfig::QRENCODE)

add_subdirectory(commands)
add_subdirectory(init)
add_subdirectory(plot)
add_subdirectory(simulate)

add_executable(signet main.cpp)
target_link_libraries(signet PRIVATE signet::commands signet::start signet::warnings)
