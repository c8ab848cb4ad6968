include(${CMAKE_CURRENT_LIST_DIR}/config.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/store.cmake OPTIONAL)
include(${CMAKE_CURRENT_LIST_DIR}/page.cmake)
include(${CMAKE_CURRENT_LIST_DIR}/mqtt.cmake)

add_library(signet_round STATIC
  roster/roster.cpp round/agents_job.cpp round/catch_up_server.cpp round/data_comparison.cpp round/data_terms.cpp
  round/holdout_best.cpp round/holdout_result.cpp
  round/round_machine.cpp round/round_machine_end.cpp round/round_machine_holdout.cpp round/round_machine_joining.cpp round/round_machine_rounds.cpp
  round/round_machine_status.cpp round/round_machine_votes.cpp round/round_statistics.cpp round/weighted_tally.cpp)
add_library(signet::round ALIAS signet_round)
target_link_libraries(signet_round
  PUBLIC signet::job signet::optim signet::core_vote signet::wire PRIVATE signet::warnings)

# Saves the actions of the round machine in a store.
add_library(signet_persistence STATIC store/persistence.cpp)
add_library(signet::persistence ALIAS signet_persistence)
target_link_libraries(signet_persistence PUBLIC signet::round PRIVATE signet::warnings)

add_library(signet_evaluator STATIC evaluator.cpp)
add_library(signet::evaluator ALIAS signet_evaluator)
target_link_libraries(signet_evaluator PUBLIC signet::data signet::core_model PRIVATE signet::warnings)

# The model that a run starts from.
add_library(signet_given_model STATIC given_model.cpp)
add_library(signet::given_model ALIAS signet_given_model)
target_link_libraries(signet_given_model
  PUBLIC signet::job signet::core_model PRIVATE signet::config signet::warnings)

# The members of the fleet, independent of runs.
add_library(signet_enrolment STATIC enrolment/enrolment.cpp enrolment/registrar.cpp)
add_library(signet::enrolment ALIAS signet_enrolment)
target_link_libraries(signet_enrolment
  PUBLIC signet::identity signet::round signet::wire PRIVATE signet::warnings)

# Questions and orders of operators.
add_library(signet_control STATIC
  control/answer_agents.cpp control/answer_saved.cpp control/answer_status.cpp control/envelope.cpp control/orders.cpp control/protocol.cpp
  control/reading.cpp control/remarks.cpp control/round_rows.cpp control/words.cpp)
add_library(signet::control ALIAS signet_control)
target_link_libraries(signet_control
  PUBLIC signet::enrolment signet::round
  PRIVATE signet::config signet::warnings nlohmann_json::nlohmann_json)

# Output on the terminal, and the final report.
add_library(signet_console STATIC console/progress.cpp console/report.cpp)
add_library(signet::console ALIAS signet_console)
target_link_libraries(signet_console
  PUBLIC signet::coordinator_config signet::platform signet::round
  PRIVATE signet::warnings nlohmann_json::nlohmann_json)

# The exported model, and which earlier file it may replace.
add_library(signet_results STATIC results/kept_file.cpp results/model_file.cpp)
add_library(signet::results ALIAS signet_results)
target_link_libraries(signet_results
  PUBLIC signet::data signet::core_model
  PRIVATE signet::config signet::job signet::onnx signet::platform signet::predict signet::warnings)

add_executable(signet-coordinator
  main.cpp main_end.cpp main_fleet.cpp main_mqtt.cpp main_page.cpp main_setup.cpp daemon.cpp daemon_operators.cpp daemon_results.cpp)
target_link_libraries(signet-coordinator
  PRIVATE signet::control signet::coordinator_config signet::enrolment signet::evaluator signet::given_model signet::large_pages
          signet::mqtt signet::page signet::saved_rounds signet::persistence signet::platform signet::console signet::results signet::round signet::start signet::store
          signet::warnings)

signet_cold(signet-coordinator signet_console signet_control signet_coordinator_config signet_enrolment signet_given_model
  signet_mqtt signet_page signet_results)
if(NOT SIGNET_SMALL)
  set(quickly_compiled signet_round)  # Packages keep it at -O2.
endif()
signet_join(signet-coordinator signet_console signet_control signet_enrolment signet_evaluator signet_given_model signet_mqtt
  signet_page signet_persistence signet_results ${quickly_compiled} signet_saved_rounds signet_store)
