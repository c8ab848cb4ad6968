# Questions and orders of operators.
add_library(signet_control STATIC answer_agents.cpp answer_saved.cpp answer_status.cpp envelope.cpp orders.cpp
  protocol.cpp reading.cpp remarks.cpp round_rows.cpp words.cpp)
add_library(signet::control ALIAS signet_control)
target_link_libraries(signet_control
  PUBLIC signet::enrolment signet::round
  PRIVATE signet::config signet::warnings nlohmann_json::nlohmann_json)
