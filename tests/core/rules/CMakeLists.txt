signet_add_tests(rules SOURCES rules_test.cpp LINK signet::rules)
