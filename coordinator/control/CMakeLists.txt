# Questions and orders of operators.
add_library(signet_control STATIC answer_agents.cpp answer_saved.cpp answer_status.cpp column_differences.cpp
  envelope.cpp json_fields.cpp model_answers.cpp saved_deployments.cpp
  orders.cpp protocol.cpp reading.cpp remarks.cpp round_rows.cpp run_orders.cpp run_list.cpp
  answer_waiting.cpp board_problems.cpp job_health.cpp remedies.cpp slow_boards.cpp saved_quality.cpp
  board_state.cpp differing_keys.cpp alarm_answers.cpp alarm_commands.cpp alarm_protocol.cpp alarm_silences.cpp
  alarm_words.cpp migrations.cpp notices.cpp upkeep_answers.cpp upkeep_protocol.cpp words.cpp)
add_library(signet::control ALIAS signet_control)
target_link_libraries(signet_control
  PUBLIC signet::enrolment signet::lifecycle signet::quality signet::round signet::upkeep
  PRIVATE signet::config signet::core_input signet::warnings signet::json)
