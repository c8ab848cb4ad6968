# The formulas of docs/performance.md.
signet_add_tests(memory SLOW SOURCES data_memory_test.cpp memory_test.cpp
  LINK signet::board_data signet::evaluator signet::job signet::platform signet::round signet::agent_trainer)
