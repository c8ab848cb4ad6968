signet_add_tests(mqtt
  SOURCES home_assistant_test.cpp
  LINK signet::mqtt signet::platform signet::json)
