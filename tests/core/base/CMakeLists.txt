signet_add_tests(base
  SOURCES base_test.cpp endpoint_test.cpp error_test.cpp from_text_test.cpp json_test.cpp margins_test.cpp median_test.cpp
    name_test.cpp text_test.cpp
  LINK signet::base signet::json)
