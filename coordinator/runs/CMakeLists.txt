# The saved runs in a coordinator's folder.
add_library(signet_runs STATIC alarm_folder.cpp find_model.cpp run_folders.cpp run_history.cpp run_offer.cpp run_origin.cpp
  saved_rounds.cpp saved_runs.cpp)
add_library(signet::runs ALIAS signet_runs)
target_link_libraries(signet_runs
  PUBLIC signet::control signet::store PRIVATE signet::export signet::json signet::platform signet::warnings)
