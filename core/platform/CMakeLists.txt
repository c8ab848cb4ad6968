# The only module of core/ that accesses the machine.
add_library(signet_platform STATIC
  board.cpp log.cpp system_error.cpp terminal.cpp wall_clock.cpp
  ${signet_system}/direct_connection.cpp ${signet_system}/guards.cpp ${signet_system}/socket_owner.cpp
  ${signet_system}/system_calls.cpp ${signet_system}/system_manager.cpp
  files/access.cpp files/dated_name.cpp files/disk_use.cpp files/data_files.cpp files/feature_cache.cpp files/files.cpp
  files/machine_files.cpp files/mounts.cpp files/pipe.cpp files/plain_file.cpp files/process_lock.cpp
  net/control_path.cpp net/control_sockets.cpp net/dialler.cpp net/enrolment_client.cpp net/keys.cpp net/local_socket.cpp
  net/own_addresses.cpp net/own_networks.cpp net/reach.cpp
  process/child_process.cpp process/control_group.cpp process/converters.cpp
  process/last_line.cpp process/open_files.cpp process/process.cpp process/programs.cpp process/restart_policy.cpp process/restarts.cpp
  process/out_of_memory.cpp process/service.cpp process/shell_process.cpp process/signals.cpp process/supervised_program.cpp
  threads/team.cpp threads/waker.cpp threads/worker.cpp
  zmq/zmq_agent.cpp zmq/zmq_authenticator.cpp zmq/zmq_bind.cpp zmq/zmq_connections.cpp zmq/zmq_control_client.cpp
  zmq/zmq_coordinator.cpp zmq/zmq_handshake.cpp zmq/zmq_monitor.cpp
  zmq/zmq_own_peers.cpp zmq/zmq_socket.cpp)
add_library(signet::platform ALIAS signet_platform)
target_link_libraries(signet_platform
  PUBLIC signet::base signet::spdlog Threads::Threads  # log.hpp formats with fmt, which spdlog brings.
  PRIVATE signet::warnings PkgConfig::SODIUM PkgConfig::ZMQ $<TARGET_NAME_IF_EXISTS:Iconv::Iconv>)
if(LINUX)
  target_sources(signet_platform PRIVATE linux/access_lists.cpp linux/ram_files.cpp linux/users.cpp)  # for the agent
  target_link_libraries(signet_platform PRIVATE PkgConfig::SYSTEMD)
endif()
target_include_directories(signet_platform SYSTEM PRIVATE ${CPPZMQ_INCLUDE})
if(SIGNET_ARCH STREQUAL "armv6")
  target_sources(signet_platform PRIVATE linux/futexes.cpp)
  set_source_files_properties(linux/futexes.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

# The kernel's header for TCP conflicts with that of the C library.
set_source_files_properties(${signet_system}/direct_connection.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# Separate objects, because tests replace them by a simulated disk.
if(BUILD_TESTING)
  set_source_files_properties(files/files.cpp files/plain_file.cpp system_error.cpp ${signet_system}/system_calls.cpp
                              PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()

# Code that each program needs on a 32-bit board. An object library, since no other code refers to it.
if(SIGNET_ARCH STREQUAL "armhf")
  add_library(signet_start OBJECT process/arm_start.cpp)
  target_link_libraries(signet_start PRIVATE signet::warnings)
  target_compile_options(signet_start PRIVATE ${SIGNET_START_FLAGS})
  set_target_properties(signet_start PROPERTIES UNITY_BUILD OFF)
elseif(SIGNET_ARCH STREQUAL "armv6")
  add_library(signet_start OBJECT process/hardware_floats.cpp)
  find_library(MATH_STATIC_LIBRARY libm.a REQUIRED)
  # In a folder of its own, where each -lm finds it before the shared one.
  file(COPY ${MATH_STATIC_LIBRARY} DESTINATION static_libm)
  target_link_directories(signet_start INTERFACE ${CMAKE_CURRENT_BINARY_DIR}/static_libm)
  target_link_libraries(signet_start PRIVATE signet::warnings)
else()
  add_library(signet_start INTERFACE)
endif()
add_library(signet::start ALIAS signet_start)

# Starts the programs of the archive. Only the presets for packages build it.
if(LINUX)
  add_executable(signet_launcher linux/launcher.cpp)
  target_include_directories(signet_launcher PRIVATE ${PROJECT_SOURCE_DIR})
  target_link_libraries(signet_launcher PRIVATE signet::options signet::warnings)
  target_link_options(signet_launcher PRIVATE -static -s)
  set_target_properties(signet_launcher PROPERTIES EXCLUDE_FROM_ALL $<NOT:$<BOOL:${SIGNET_BUNDLED}>>
                        UNITY_BUILD OFF DISABLE_PRECOMPILE_HEADERS ON)
endif()

# For the coordinator. An object library, because it replaces accept4().
if(LINUX)
  add_library(signet_reserved_files OBJECT linux/reserved_files.cpp)
  target_link_libraries(signet_reserved_files PUBLIC signet::platform PRIVATE signet::warnings)
  set_target_properties(signet_reserved_files PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
else()
  add_library(signet_reserved_files INTERFACE)
endif()
add_library(signet::reserved_files ALIAS signet_reserved_files)

# For programs with a replica. An object library, because it replaces operator new; sanitizers need
# their own one.
if(NOT LINUX OR CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
  add_library(signet_large_pages INTERFACE)
else()
  add_library(signet_large_pages OBJECT linux/large_pages.cpp)
  target_link_libraries(signet_large_pages PRIVATE signet::options signet::warnings)
  set_target_properties(signet_large_pages PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
endif()
add_library(signet::large_pages ALIAS signet_large_pages)
