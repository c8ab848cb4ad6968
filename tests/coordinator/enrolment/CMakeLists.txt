signet_add_tests(enrolment
  SOURCES enrolment_test.cpp limits_test.cpp registrar_test.cpp throttle_test.cpp
  LINK signet::enrolment signet::platform signet::store)
