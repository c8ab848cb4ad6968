signet_add_tests(given_model SOURCES given_model_test.cpp LINK signet::given_model)
