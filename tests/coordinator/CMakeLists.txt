signet_add_tests(coordinator_config SOURCES config/config_test.cpp LINK signet::coordinator_config)
add_subdirectory(control)
add_subdirectory(enrolment)
add_subdirectory(large_fleet)
add_subdirectory(page)
add_subdirectory(results)
add_subdirectory(store)
signet_add_tests(console PROGRAM coordinator SOURCES console/console_test.cpp console/evaluator_test.cpp
  LINK signet::console signet::evaluator signet::json)
signet_add_tests(coordinator_daemon PROGRAM coordinator SOURCES daemon/last_messages_test.cpp
  LINK signet::coordinator_daemon)
signet_add_tests(given_model PROGRAM coordinator SOURCES model/given_model_test.cpp
  LINK signet::given_model)
signet_add_tests(mqtt PROGRAM coordinator SOURCES mqtt/home_assistant_test.cpp
  LINK signet::mqtt signet::platform signet::json)
signet_add_tests(runs PROGRAM coordinator SOURCES runs/find_model_test.cpp runs/saved_rounds_test.cpp
  LINK signet::memory_store signet::platform signet::runs)
signet_add_tests(life PROGRAM round SOURCES lifecycle/sizing_test.cpp LINK signet::lifecycle)
signet_add_tests(roster PROGRAM round SOURCES roster/member_statistics_test.cpp roster/roster_test.cpp LINK signet::round)
signet_add_tests(round
  SOURCES round/attendance_test.cpp round/awaited_boards_test.cpp round/catch_up_server_test.cpp round/closing_test.cpp round/data_terms_test.cpp
          round/ending_test.cpp round/expected_agents_test.cpp round/far_boards_test.cpp round/holdout_result_test.cpp
          round/early_end_test.cpp round/holdout_test.cpp round/identity_test.cpp
          round/joining_test.cpp round/publishing_test.cpp round/pausing_test.cpp round/restart_test.cpp round/returning_test.cpp round/smoothness_test.cpp
          round/member_marks_test.cpp round/round_closing_test.cpp round/trainer_smoothness_test.cpp
          round/loss_advice_test.cpp round/votes_test.cpp
          round/tensor_merger_test.cpp round/privacy_test.cpp round/weights_test.cpp
  LINK signet::round)
signet_add_tests(persistence
  SOURCES persistence_test.cpp
  LINK signet::memory_store signet::persistence signet::platform signet::store)
