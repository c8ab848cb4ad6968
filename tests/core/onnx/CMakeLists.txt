signet_add_tests(onnx SOURCES onnx_test.cpp statistics_test.cpp LINK signet::core_input signet::onnx signet::predict)

if(NOT CMAKE_CROSSCOMPILING)
  signet_add_script("onnx: other programs read exported models and agree"
    readers_test.py $<TARGET_FILE:test_onnx> SLOW)
  set_tests_properties("onnx: other programs read exported models and agree" PROPERTIES SKIP_RETURN_CODE 77)
  signet_add_script("onnx: exported models compute the statistics of raw windows"
    statistics_test.py $<TARGET_FILE:test_onnx> SLOW)
  set_tests_properties("onnx: exported models compute the statistics of raw windows" PROPERTIES SKIP_RETURN_CODE 77)
endif()
