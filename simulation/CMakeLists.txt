# Shared by the simulation and the baselines.
add_library(signet_simulation_parts STATIC liar_spec.cpp pool.cpp presence.cpp split.cpp trace.cpp)
add_library(signet::simulation_parts ALIAS signet_simulation_parts)
target_link_libraries(signet_simulation_parts
  PUBLIC signet::data signet::round Threads::Threads PRIVATE signet::config signet::warnings)

# Boards with their data, and the results of models on them.
add_library(signet_simulated_boards STATIC boards.cpp scores.cpp)
add_library(signet::simulated_boards ALIAS signet_simulated_boards)
target_link_libraries(signet_simulated_boards
  PUBLIC signet::core_model signet::results signet::round signet::simulation_parts
  PRIVATE signet::agent_trainer signet::warnings)

add_subdirectory(baselines)

# The definitions of the voting rules, which the referee applies to every round.
add_library(signet_rule_check STATIC rotated_check.cpp rule_check.cpp)
add_library(signet::rule_check ALIAS signet_rule_check)
target_link_libraries(signet_rule_check PUBLIC signet::rules PRIVATE signet::warnings)
signet_hot(signet_rule_check)

add_library(signet_simulation STATIC
  faults.cpp simulation.cpp simulation_agents.cpp simulation_coordinator.cpp simulation_network.cpp simulation_processes.cpp
  simulation_results.cpp liars.cpp referee.cpp limited_link.cpp
  comparison.cpp simulate.cpp)
add_library(signet::simulation ALIAS signet_simulation)
target_link_libraries(signet_simulation
  PUBLIC signet::agent_session signet::baselines signet::evaluator signet::simulation_parts
         signet::memory_store signet::persistence signet::round signet::rule_check
  PRIVATE signet::config signet::warnings)

add_subdirectory(paper)
