# Files for data that exceed the memory; `signet init` needs them too.
add_library(signet_data_file STATIC data_file.cpp)
add_library(signet::data_file ALIAS signet_data_file)
target_link_libraries(signet_data_file PUBLIC signet::data signet::platform PRIVATE signet::warnings)

# The board's data, kept between runs.
add_library(signet_board_data STATIC
  backbone_store.cpp board_data.cpp data_keys.cpp data_probe.cpp fault_keeper.cpp retention.cpp
  cache/cached_clips.cpp cache/cached_rows.cpp cache/data_cache.cpp cache/record_log.cpp)
add_library(signet::board_data ALIAS signet_board_data)
target_link_libraries(signet_board_data
  PUBLIC signet::agent_config signet::core_input signet::data_file
  PRIVATE signet::agent_board signet::job signet::model_file signet::platform signet::warnings)
