signet_add_tests(privacy SOURCES accountant_test.cpp ledger_test.cpp secret_random_test.cpp LINK signet::privacy)
