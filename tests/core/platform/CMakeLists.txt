signet_add_tests(platform
  SOURCES board_test.cpp byte_comparison_test.cpp zmq/connections_test.cpp net/control_test.cpp net/dialler_test.cpp files/dated_name_test.cpp files/disk_use_test.cpp zmq/encrypted_test.cpp files/files_test.cpp net/keys_test.cpp log_test.cpp
          machine_test.cpp system_manager_test.cpp net/private_socket_test.cpp net/reach_test.cpp net/socket_owner_test.cpp
          process/child_process_test.cpp process/restarts_test.cpp process/service_test.cpp process/signals_test.cpp process/supervised_test.cpp threads/team_test.cpp
          files/process_lock_test.cpp process/control_group_test.cpp process/out_of_memory_test.cpp zmq/transport_faults_test.cpp
          zmq/transport_test.cpp threads/worker_test.cpp
  LINK signet::platform PkgConfig::SYSTEMD Threads::Threads)

# A program of its own: it replaces operator new, where no sanitizer does.
if(NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
  signet_add_tests(large_pages SOURCES process/large_pages_test.cpp LINK signet::large_pages)
  set_target_properties(test_large_pages PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endif()

if(SIGNET_ARCH STREQUAL "armv6")
  signet_add_tests(armv6 SOURCES process/hardware_floats_test.cpp threads/futexes_test.cpp LINK signet::start signet::platform)
endif()

if(SIGNET_ARCH STREQUAL "armhf" AND SIGNET_QEMU_BIN)
  add_executable(arm_start_probe arm_start_main.cpp $<TARGET_OBJECTS:signet_start>)
  target_compile_options(arm_start_probe PRIVATE ${SIGNET_START_FLAGS})
  target_link_options(arm_start_probe PRIVATE -nostdlib -static)
  foreach(model arm1176 cortex-a8)
    add_test(NAME "platform: a program says that ${model} is not supported"
             COMMAND ${SIGNET_QEMU_BIN} -cpu ${model} $<TARGET_FILE:arm_start_probe>)
    set_tests_properties("platform: a program says that ${model} is not supported"
                         PROPERTIES PASS_REGULAR_EXPRESSION "not supported.*NEON and VFPv4")
  endforeach()
  add_test(NAME "platform: a program begins on a cortex-a7"
           COMMAND ${SIGNET_QEMU_BIN} -cpu cortex-a7 $<TARGET_FILE:arm_start_probe>)
endif()
