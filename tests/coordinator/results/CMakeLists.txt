signet_add_tests(results SOURCES export_queue_test.cpp model_file_test.cpp LINK signet::platform signet::results)
