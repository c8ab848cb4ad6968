signet_add_tests(system SLOW
  SOURCES run_test.cpp kill_test.cpp loss_test.cpp bad_data_test.cpp bad_setup_test.cpp
          bad_peer_test.cpp board_test.cpp command_line_test.cpp disk_test.cpp growing_test.cpp guest_test.cpp holdout_test.cpp hostile_test.cpp
          identity_test.cpp joining_test.cpp mdns_test.cpp mqtt_test.cpp ordinary_user.cpp programs.cpp progress_test.cpp service_test.cpp tables_test.cpp watch_test.cpp external_test.cpp
          follow_test.cpp many_boards_test.cpp rotated_test.cpp
  LINK signet::external_trainer signet::simulation signet::store signet::identity signet::platform signet::json PkgConfig::MOSQUITTO ZLIB::ZLIB)
target_link_libraries(test_system PRIVATE signet_made_pictures)
add_dependencies(test_system signet signet-agent signet-coordinator)
# The programs under test, and what runs them where they are foreign. Not joined with semicolons,
# which would end the definition.
list(JOIN CMAKE_CROSSCOMPILING_EMULATOR "|" signet_emulator)
set_source_files_properties(external_test.cpp follow_test.cpp many_boards_test.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
set_source_files_properties(programs.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON COMPILE_DEFINITIONS
  "SIGNET_AGENT=\"$<TARGET_FILE:signet-agent>\";SIGNET_TESTS=\"$<TARGET_FILE:test_system>\";SIGNET_CLI=\"$<TARGET_FILE:signet>\";SIGNET_COORDINATOR=\"$<TARGET_FILE:signet-coordinator>\";SIGNET_EMULATOR=\"${signet_emulator}\"")
target_compile_definitions(test_system PRIVATE SIGNET_EMULATED=$<BOOL:${signet_emulator}>)

if(NOT CMAKE_CROSSCOMPILING)
  signet_add_script("system: a board with a plain token finds its coordinator at a new address" new_address_test.py
    $<TARGET_FILE_DIR:signet> $<TARGET_FILE_DIR:signet-agent> $<TARGET_FILE_DIR:signet-coordinator> SLOW)
  signet_add_script("system: boards connect through tunnels, and again after a new join" links_test.py
    $<TARGET_FILE_DIR:signet> $<TARGET_FILE_DIR:signet-agent> $<TARGET_FILE_DIR:signet-coordinator> SLOW)
endif()
