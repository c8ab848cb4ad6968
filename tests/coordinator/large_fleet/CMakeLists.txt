signet_add_tests(large_fleet
  SOURCES listing_test.cpp logs_test.cpp open_files_test.cpp joining_test.cpp
  LINK signet::control signet::mqtt signet::reserved_files signet::store)
