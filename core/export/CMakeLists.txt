# Model files on the disk, and which earlier file a new one may replace.
add_library(signet_export STATIC divergence.cpp kept_file.cpp model_files.cpp model_labels.cpp)
add_library(signet::export ALIAS signet_export)
target_link_libraries(signet_export
  PUBLIC signet::model_file PRIVATE signet::config signet::onnx signet::platform signet::warnings)
