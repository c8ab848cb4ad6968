# Which models of a run are exported, and when.
add_library(signet_results STATIC export_queue.cpp model_file.cpp)
add_library(signet::results ALIAS signet_results)
target_link_libraries(signet_results
  PUBLIC signet::data signet::export signet::round
  PRIVATE signet::job signet::predict signet::warnings)
