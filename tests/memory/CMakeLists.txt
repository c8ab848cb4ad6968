# The formulas of docs/performance.md.
signet_add_tests(memory SLOW SOURCES data_memory_test.cpp memory_test.cpp
  LINK signet::board_data signet::evaluator signet::job signet::platform signet::round signet::agent_trainer)
if(NOT CMAKE_CROSSCOMPILING AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
  signet_add_script("memory: whole runs under serve" served_memory_test.py
    $<TARGET_FILE_DIR:signet-agent> $<TARGET_FILE_DIR:signet-coordinator> $<TARGET_FILE_DIR:signet> SLOW)
endif()
