# Fleets under faults; their state files lie on a disk that breaks (tests/coordinator/store).
add_library(signet_faulty_fleet OBJECT faulty_fleet.cpp minimise.cpp)
target_link_libraries(signet_faulty_fleet PUBLIC signet::simulation PRIVATE signet::warnings)

signet_add_tests(sim SOURCES fleet_faults_test.cpp fleet_run_test.cpp learning_test.cpp rotated_fleet_test.cpp simulation_test.cpp
  slow_link_test.cpp
  LINK signet_faulty_fleet signet_crash_disk signet::simulation)

signet_add_tests(weeks SOURCES weeks_fleet.cpp weeks_history.cpp weeks_test.cpp
  LINK signet::agent_offers signet::control signet::lifecycle signet::simulation)

add_library(signet_sim_main OBJECT main.cpp)
target_link_libraries(signet_sim_main
  PUBLIC signet::simulation CLI11::CLI11 signet::json PRIVATE signet::warnings)
add_executable(signet-sim)
target_link_libraries(signet-sim PRIVATE
  signet_sim_main signet_faulty_fleet signet_crash_disk signet::simulation)

include(mutants.cmake)
