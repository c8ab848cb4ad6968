signet_add_tests(cli
  SOURCES fleet_options_test.cpp help_examples_test.cpp init_backbone_test.cpp man_pages_test.cpp model_options_test.cpp run_options_test.cpp simulate_options_test.cpp watch_options_test.cpp
          watch_tables_test.cpp
  LINK signet::agent_config signet::commands signet_made_networks)

if(NOT CMAKE_CROSSCOMPILING)
  find_program(SIGNET_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)
  add_test(NAME "cli: the commands of docs/model.md do what it says"
    COMMAND ${SIGNET_PYTHON} ${CMAKE_CURRENT_SOURCE_DIR}/model_page_test.py $<TARGET_FILE_DIR:signet>
            $<TARGET_FILE_DIR:signet-agent> $<TARGET_FILE_DIR:signet-coordinator>)
  set_tests_properties("cli: the commands of docs/model.md do what it says" PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 4)
  foreach(script adapt checks curve events examples forecast init init_logs init_pages init_property plot privacy simulate stability verdict)
    add_test(NAME "cli: ${script}" COMMAND ${SIGNET_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/${script}_test.py $<TARGET_FILE_DIR:signet>)
    set_tests_properties("cli: ${script}" PROPERTIES TIMEOUT 600)
  endforeach()
  add_test(NAME "cli: anomalies"
    COMMAND ${SIGNET_PYTHON} -B ${CMAKE_CURRENT_SOURCE_DIR}/anomalies_test.py $<TARGET_FILE_DIR:signet>
            $<TARGET_FILE:signet-agent> $<TARGET_FILE:signet-coordinator> $<TARGET_FILE:predict_file>)
  set_tests_properties("cli: anomalies" PROPERTIES TIMEOUT 600 SKIP_RETURN_CODE 4)
  set_tests_properties("cli: examples" "cli: privacy" PROPERTIES LABELS slow)
endif()
