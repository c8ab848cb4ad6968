# The exported model, and which earlier file it may replace.
add_library(signet_results STATIC kept_file.cpp model_file.cpp)
add_library(signet::results ALIAS signet_results)
target_link_libraries(signet_results
  PUBLIC signet::data signet::model_file
  PRIVATE signet::config signet::job signet::onnx signet::platform signet::predict signet::warnings)
