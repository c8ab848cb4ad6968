signet_add_tests(golden
  SOURCES golden_test.cpp model_test.cpp v2_test.cpp v3_test.cpp
  LINK signet::job signet::onnx signet::platform signet::predict signet::privacy signet::store signet::wire)

if(NOT CMAKE_CROSSCOMPILING)
  foreach(version 2 3)
    set(name "golden: the runs of version ${version} continue, and its models and trainers work")
    add_test(NAME ${name}
      COMMAND ${SIGNET_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/v${version}_runs_test.py
              $<TARGET_FILE:signet-agent> $<TARGET_FILE:signet-coordinator> $<TARGET_FILE:signet>)
    set_tests_properties(${name} PROPERTIES TIMEOUT ${signet_test_seconds} SKIP_RETURN_CODE 4)
  endforeach()
endif()

add_executable(write_golden EXCLUDE_FROM_ALL write_golden.cpp)
target_link_libraries(write_golden PRIVATE signet::platform signet::store signet::wire signet::warnings)
