# The model files of the board.
add_library(signet_agent_model STATIC board_models.cpp local_layers.cpp model_keeper.cpp write_queue.cpp)
add_library(signet::agent_model ALIAS signet_agent_model)
target_link_libraries(signet_agent_model
  PUBLIC signet::agent_config signet::agent_session signet::export signet::platform
  PRIVATE signet::predict signet::warnings)
