# The event loop without main().
add_library(signet_coordinator_daemon STATIC daemon.cpp operators.cpp quality.cpp results.cpp)
add_library(signet::coordinator_daemon ALIAS signet_coordinator_daemon)
target_link_libraries(signet_coordinator_daemon
  PUBLIC signet::console signet::control signet::enrolment signet::evaluator signet::page signet::persistence
         signet::platform signet::results signet::round signet::saved_rounds signet::store
  PRIVATE signet::warnings)
