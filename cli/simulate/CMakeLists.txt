# `signet simulate`: its data, its report and the files that it writes.
add_library(signet_simulate STATIC
  backtest.cpp backtest_text.cpp report.cpp simulate.cpp simulate_comparison.cpp simulate_data.cpp simulate_export.cpp
  simulate_later_rows.cpp simulate_plot.cpp simulate_trainers.cpp)
add_library(signet::simulate ALIAS signet_simulate)
target_link_libraries(signet_simulate
  PUBLIC signet::console signet::simulation
  PRIVATE signet::cli signet::export signet::external_trainer signet::given_model signet::onnx signet::own_model signet::plot
          signet::run_model_file signet::runs signet::warnings signet::json)
