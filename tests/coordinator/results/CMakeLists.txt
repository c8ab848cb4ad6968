signet_add_tests(results SOURCES class_findings_test.cpp export_queue_test.cpp model_file_test.cpp quality_watch_test.cpp
  round_choice_test.cpp run_results_test.cpp unit_warnings_test.cpp
  LINK signet::memory_store signet::platform signet::results signet::run_model_file)
