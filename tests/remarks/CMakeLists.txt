# How often the coordinator's remarks on agents are right.
add_library(signet_remark_trials OBJECT boards.cpp trial.cpp)
target_link_libraries(signet_remark_trials
  PUBLIC signet::control signet::simulation signet::round signet::agent_trainer PRIVATE signet::warnings)

signet_add_tests(remarks SLOW SOURCES remarks_rates_test.cpp
  LINK signet_remark_trials signet::control signet::simulation signet::agent_trainer)

add_executable(signet-remarks EXCLUDE_FROM_ALL main.cpp)
target_link_libraries(signet-remarks PRIVATE signet_remark_trials signet::control signet::simulation
  signet::platform signet::agent_trainer signet::warnings CLI11::CLI11 signet::json)
