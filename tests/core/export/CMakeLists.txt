signet_add_tests(export SOURCES model_files_test.cpp LINK signet::export signet::platform)
