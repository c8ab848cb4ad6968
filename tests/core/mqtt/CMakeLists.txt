signet_add_tests(broker_address SOURCES broker_address_test.cpp keep_alive_test.cpp
  LINK signet::broker_address signet::coordinator_config)
