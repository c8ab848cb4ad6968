signet_add_tests(runs SOURCES saved_rounds_test.cpp LINK signet::memory_store signet::platform signet::runs)
