signet_add_tests(page
  SOURCES access_test.cpp archive_test.cpp feed_test.cpp fleet_test.cpp history_test.cpp learning_test.cpp metrics_test.cpp
    server_test.cpp strips_test.cpp
  LINK signet::page signet::platform signet::json)
