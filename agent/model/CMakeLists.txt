# The model files of the board.
add_library(signet_agent_model STATIC model_keeper.cpp)
add_library(signet::agent_model ALIAS signet_agent_model)
target_link_libraries(signet_agent_model
  PUBLIC signet::agent_config signet::agent_session signet::platform
  PRIVATE signet::onnx signet::predict signet::warnings)
