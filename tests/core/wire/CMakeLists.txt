signet_add_tests(wire SOURCES codec_test.cpp enrolment_test.cpp model_messages_test.cpp LINK signet::wire)
