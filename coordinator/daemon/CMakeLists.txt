# The event loops without main().
add_library(signet_coordinator_daemon STATIC answers.cpp daemon.cpp idle_daemon.cpp loop_parts.cpp model_server.cpp
  operators.cpp results.cpp)
add_library(signet::coordinator_daemon ALIAS signet_coordinator_daemon)
target_link_libraries(signet_coordinator_daemon
  PUBLIC signet::console signet::control signet::enrolment signet::evaluator signet::page signet::persistence
         signet::platform signet::results signet::round signet::run_model_file signet::runs
  PRIVATE signet::warnings)
