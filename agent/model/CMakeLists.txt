# The model that a board keeps, which `signet simulate` makes as well.
add_library(signet_own_model STATIC own_model.cpp)
add_library(signet::own_model ALIAS signet_own_model)
target_link_libraries(signet_own_model
  PUBLIC signet::agent_trainer signet::export PRIVATE signet::predict signet::warnings)

# The model files of the board.
add_library(signet_agent_model STATIC board_labels.cpp board_models.cpp card_fit.cpp comparison.cpp decision.cpp
  board_models_mending.cpp good_night.cpp held_model.cpp kept_start.cpp
  later_rows.cpp local_layers.cpp measurement.cpp
  model_choice.cpp model_keeper.cpp newest_rows.cpp normal_rows.cpp own_candidate.cpp private_model.cpp run_levels.cpp stored_model.cpp
  external_choice.cpp saved_first_rows.cpp saved_jobs.cpp saved_scores.cpp score_keeper.cpp
  write_queue.cpp)
add_library(signet::agent_model ALIAS signet_agent_model)
target_link_libraries(signet_agent_model
  PUBLIC signet::agent_config signet::agent_session signet::export signet::own_model signet::platform
  PRIVATE signet::json signet::predict signet::warnings)
