# The parts of the event loop that connect the state machines to sockets and files.
add_library(signet_coordinator_daemon STATIC agent_port.cpp memory_guard.cpp model_server.cpp notifier.cpp operators.cpp
  sleep_guard.cpp training.cpp training_answers.cpp training_results.cpp upkeep_server.cpp waiting_view.cpp)
add_library(signet::coordinator_daemon ALIAS signet_coordinator_daemon)
target_link_libraries(signet_coordinator_daemon
  PUBLIC signet::console signet::control signet::enrolment signet::evaluator signet::page signet::persistence
         signet::platform signet::results signet::round signet::run_model_file signet::runs
  PRIVATE signet::warnings)
