# The results of a run: its evaluations, which models are written, and what is said about them. No I/O.
add_library(signet_results STATIC class_findings.cpp export_queue.cpp quality_watch.cpp result_store.cpp round_choice.cpp
  run_results.cpp run_results_offer.cpp unit_warnings.cpp)
add_library(signet::results ALIAS signet_results)
target_link_libraries(signet_results
  PUBLIC signet::control signet::evaluator signet::quality signet::round PRIVATE signet::warnings)

# The file of a run's model.
add_library(signet_run_model_file STATIC model_file.cpp)
add_library(signet::run_model_file ALIAS signet_run_model_file)
target_link_libraries(signet_run_model_file
  PUBLIC signet::data signet::export signet::job signet::round PRIVATE signet::predict signet::warnings)
