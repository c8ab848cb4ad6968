# The program `signet`. Its command line and reports are a library, for tests.
add_library(signet_cli STATIC asking.cpp evaluation_text.cpp fleet_commands.cpp fleet_options.cpp model_commands.cpp model_options.cpp options.cpp qr_code.cpp report.cpp run_commands.cpp run_options.cpp runs_tables.cpp serve_commands.cpp serve_options.cpp simulate.cpp simulate_trainers.cpp watch.cpp watch_options.cpp watch_tables.cpp)
add_library(signet::cli ALIAS signet_cli)
target_link_libraries(signet_cli
  PUBLIC signet::console signet::control signet::simulation signet::predict
  PRIVATE signet::external_trainer signet::given_model signet::onnx signet::runs signet::warnings CLI11::CLI11 nlohmann_json::nlohmann_json
          PkgConfig::QRENCODE)

add_subdirectory(init)
target_sources(signet_cli PRIVATE init_options.cpp simulate_comparison.cpp simulate_data.cpp simulate_export.cpp)
target_link_libraries(signet_cli PUBLIC signet::init PRIVATE signet::export)

add_executable(signet main.cpp)
target_link_libraries(signet PRIVATE signet::cli signet::start signet::warnings)
