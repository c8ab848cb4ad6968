signet_add_tests(control
  SOURCES agents_test.cpp deployments_test.cpp fleet_test.cpp orders_test.cpp protocol_test.cpp reasons_test.cpp remarks_test.cpp
          board_state_test.cpp differing_keys_test.cpp upgrades_test.cpp
          round_rows_test.cpp
          serving_test.cpp status_test.cpp
  LINK signet::agent_session signet::control signet::json)
