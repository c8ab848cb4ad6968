# The board's ledger file, and its rules for private jobs.
add_library(signet_agent_privacy STATIC board_privacy.cpp budget_report.cpp)
add_library(signet::agent_privacy ALIAS signet_agent_privacy)
target_link_libraries(signet_agent_privacy
  PUBLIC signet::agent_config signet::agent_trainer PRIVATE signet::agent_session signet::platform signet::warnings)
