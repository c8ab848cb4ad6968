signet_add_tests(onnx SOURCES onnx_test.cpp statistics_test.cpp LINK signet::core_input signet::onnx signet::predict)

# Debian's own Python, which has the readers.
find_program(SIGNET_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)
if(NOT CMAKE_CROSSCOMPILING)
  add_test(NAME "onnx: other programs read exported models and agree"
    COMMAND ${SIGNET_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/readers_test.py $<TARGET_FILE:test_onnx>)
  set_tests_properties("onnx: other programs read exported models and agree" PROPERTIES SKIP_RETURN_CODE 77)
  add_test(NAME "onnx: exported models compute the statistics of raw windows"
    COMMAND ${SIGNET_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/statistics_test.py $<TARGET_FILE:test_onnx>)
  set_tests_properties("onnx: exported models compute the statistics of raw windows" PROPERTIES SKIP_RETURN_CODE 77)
endif()
