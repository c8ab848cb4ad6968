signet_add_tests(cli
  SOURCES fault_screens_test.cpp fleet_options_test.cpp help_examples_test.cpp init_backbone_test.cpp model_options_test.cpp run_options_test.cpp simulate_options_test.cpp watch_options_test.cpp
          text_table_test.cpp watch_tables_test.cpp
  LINK signet::agent_config signet::commands signet_made_networks)

if(NOT CMAKE_CROSSCOMPILING)
  signet_add_script("cli: the commands of docs/model.md do what it says" model_page_test.py
    $<TARGET_FILE_DIR:signet> $<TARGET_FILE_DIR:signet-agent> $<TARGET_FILE_DIR:signet-coordinator> SLOW REAL_TIME)
  function(signet_add_cli_tests speed)
    foreach(script ${ARGN})
      signet_add_script("cli: ${script}" ${script}_test.py $<TARGET_FILE_DIR:signet> ${speed} TIMEOUT 600
        NEEDS signet_programs predict_file predict_log)
    endforeach()
  endfunction()
  signet_add_cli_tests("" commands_page plot simulate)
  signet_add_cli_tests(REAL_TIME encodings made_up_rows shells)
  signet_add_cli_tests(SLOW columns faults init init_exports init_logs init_pages init_property metered outside_files readings stability
    lying_sensors time_axis verdict)
  signet_add_cli_tests("SLOW;REAL_TIME" adapt answers checks curve dead_sensors defaults events forecast wild_values)
  signet_add_script("cli: the installed programs train a fleet" install_test.py ${PROJECT_BINARY_DIR} ${CMAKE_COMMAND}
    SLOW REAL_TIME NEEDS signet_installed signet_library)
  signet_add_cli_tests(LONG examples)
  signet_add_cli_tests("LONG;REAL_TIME" privacy)
  signet_add_script("cli: periods" periods_test.py $<TARGET_FILE_DIR:signet> $<TARGET_FILE:signet-agent>
    SLOW REAL_TIME TIMEOUT 600)
  signet_add_script("cli: marks" marks_test.py $<TARGET_FILE_DIR:signet> $<TARGET_FILE:signet-agent> SLOW TIMEOUT 600)
  signet_add_script("cli: alarms" alarms_test.py $<TARGET_FILE_DIR:signet> $<TARGET_FILE:signet-agent> SLOW TIMEOUT 600)
  signet_add_script("cli: anomalies" anomalies_test.py $<TARGET_FILE_DIR:signet>
    $<TARGET_FILE:signet-agent> $<TARGET_FILE:signet-coordinator> $<TARGET_FILE:predict_file> SLOW REAL_TIME TIMEOUT 600)
endif()
