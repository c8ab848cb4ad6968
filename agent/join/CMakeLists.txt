# Enrolment of a board.
add_library(signet_agent_join STATIC config_edit.cpp enrol.cpp join.cpp joined_config.cpp
  token_file.cpp)
add_library(signet::agent_join ALIAS signet_agent_join)
target_link_libraries(signet_agent_join
  PUBLIC signet::agent_board signet::agent_config signet::identity
  PRIVATE signet::agent_doctor signet::core_input signet::platform signet::warnings signet::wire)
