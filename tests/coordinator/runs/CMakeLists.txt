signet_add_tests(runs SOURCES find_model_test.cpp saved_rounds_test.cpp LINK signet::memory_store signet::platform signet::runs)
