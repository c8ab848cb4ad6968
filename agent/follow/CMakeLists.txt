# The errors that a prediction service has saved, and the alarms of a watcher, for the agent.
add_library(signet_live_error STATIC alarm_file.cpp live_error.cpp)
add_library(signet::live_error ALIAS signet_live_error)
target_link_libraries(signet_live_error PUBLIC signet::export signet::wire
  PRIVATE signet::platform signet::warnings signet::json)

# Predictions as a service, and the agent's watcher.
add_library(signet_agent_follow STATIC
  alarm_journal.cpp alarm_record.cpp forecast_record.cpp known_file.cpp known_rows.cpp outage_watch.cpp recent_errors.cpp replay.cpp
  file_state.cpp folder_watch.cpp follow.cpp follow_files.cpp follow_log.cpp log_files.cpp
  log_reader.cpp model_watch.cpp needed_part.cpp new_files.cpp prediction_sensors.cpp prediction_service.cpp publisher.cpp)
add_library(signet::agent_follow ALIAS signet_agent_follow)
target_link_libraries(signet_agent_follow
  PUBLIC signet::mqtt_link signet::platform signet::predict signet::wire
  PRIVATE signet::agent_board signet::agent_model signet::export signet::live_error signet::warnings signet::json)
