signet_add_tests(simulation
  SOURCES carry_test.cpp comparison_test.cpp faults_test.cpp pool_test.cpp presence_test.cpp referee_test.cpp limited_link_test.cpp simulate_test.cpp split_test.cpp baselines/centralised_test.cpp baselines/changes_test.cpp baselines/coding_test.cpp baselines/cohort_test.cpp
          baselines/methods_test.cpp baselines/train_test.cpp
  LINK signet::baselines signet::simulation signet::simulation_parts signet::agent_trainer)
