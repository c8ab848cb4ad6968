# The command `signet-agent label`, what `doctor` shares with it, and the checks of the coordinator's marks.
add_library(signet_agent_label STATIC
  board_logs.cpp contrast.cpp job_alarms.cpp label.cpp log_dates.cpp log_settings.cpp mark_checks.cpp
  mark_files.cpp mark_rows.cpp marking.cpp marking_report.cpp period_list.cpp period_survey.cpp table_edit.cpp table_file.cpp
  unanswered_alarms.cpp)
add_library(signet::agent_label ALIAS signet_agent_label)
target_link_libraries(signet_agent_label
  PUBLIC signet::agent_config signet::agent_model signet::core_input signet::platform signet::wire
  PRIVATE signet::agent_board signet::board_data signet::predict signet::saved_settings signet::warnings)
