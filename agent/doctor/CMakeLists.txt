# Diagnosis and benchmark of a board.
add_library(signet_agent_doctor STATIC
  allow.cpp doctor.cpp finding.cpp judgements.cpp last_refusal.cpp look_at_budget.cpp look_at_data.cpp
  look_at_intervals.cpp look_at_periods.cpp look_at_storage.cpp)
add_library(signet::agent_doctor ALIAS signet_agent_doctor)
target_link_libraries(signet_agent_doctor
  PUBLIC signet::agent_config signet::core_input signet::platform
  PRIVATE signet::agent_board signet::agent_finder signet::agent_model signet::agent_privacy signet::board_data signet::kernels
          signet::agent_label signet::predict signet::warnings)
