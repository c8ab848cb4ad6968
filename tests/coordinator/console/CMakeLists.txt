signet_add_tests(console SOURCES console_test.cpp evaluator_test.cpp
                 LINK signet::console signet::evaluator signet::json)
