# The board's data, kept between runs.
add_library(signet_board_data STATIC
  backbone_store.cpp board_data.cpp data_file.cpp data_probe.cpp retention.cpp)
add_library(signet::board_data ALIAS signet_board_data)
target_link_libraries(signet_board_data
  PUBLIC signet::agent_config signet::core_input PRIVATE signet::agent_board signet::model_file signet::platform signet::warnings)
