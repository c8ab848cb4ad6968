# What the commands of `signet` share, and their reports.
add_library(signet_cli STATIC asking.cpp board_models.cpp orders.cpp qr_code.cpp run_waiting.cpp watch.cpp
  evaluation_text.cpp report.cpp runs_tables.cpp watch_tables.cpp
  simulate.cpp simulate_comparison.cpp simulate_data.cpp simulate_export.cpp simulate_plot.cpp simulate_trainers.cpp)
add_library(signet::cli ALIAS signet_cli)
target_link_libraries(signet_cli
  PUBLIC signet::console signet::control signet::platform signet::plot signet::predict signet::runs signet::simulation
  PRIVATE signet::export signet::external_trainer signet::given_model signet::onnx signet::own_model signet::run_model_file signet::warnings nlohmann_json::nlohmann_json
          PkgConfig::QRENCODE)

add_subdirectory(commands)
add_subdirectory(init)
add_subdirectory(plot)

add_executable(signet main.cpp)
target_link_libraries(signet PRIVATE signet::commands signet::start signet::warnings)
