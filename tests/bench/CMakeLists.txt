# Figures, not verdicts: built on demand (cmake --build ... --target bench_vote), never by ctest.
find_package(benchmark QUIET)
if(benchmark_FOUND)
  add_executable(bench_round_machine EXCLUDE_FROM_ALL round_machine_bench.cpp)
  target_link_libraries(bench_round_machine
    PRIVATE signet::round signet::warnings benchmark::benchmark)

  add_executable(bench_trainer EXCLUDE_FROM_ALL trainer_bench.cpp)
  target_compile_definitions(bench_trainer PRIVATE SIGNET_PYTHON_FOLDER="${PROJECT_SOURCE_DIR}/python")
  target_link_libraries(bench_trainer PRIVATE signet::external_trainer signet::warnings benchmark::benchmark)

  # Benchmarks whose arms run in turn (paired.hpp), with their main().
  add_library(signet_paired STATIC EXCLUDE_FROM_ALL paired.cpp paired_main.cpp)
  target_link_libraries(signet_paired PUBLIC signet::base benchmark::benchmark PRIVATE signet::warnings)

  # signet_add_plain_loops(NAME BYTES FEATURE FLAGS...): plain_loops.cpp with vectors of BYTES.
  function(signet_add_plain_loops name bytes feature)
    add_library(${name} OBJECT EXCLUDE_FROM_ALL plain_loops.cpp)
    target_link_libraries(${name} PRIVATE signet::base signet::warnings)
    target_compile_options(${name} PRIVATE -O3 ${ARGN})
    target_compile_definitions(${name} PRIVATE SIGNET_PLAIN=kPlain${bytes} SIGNET_PLAIN_BYTES=${bytes}
      SIGNET_PLAIN_NAME="plain${bytes}" $<$<BOOL:${feature}>:SIGNET_PLAIN_NEEDS="${feature}">)
    target_link_libraries(signet_paired PUBLIC $<TARGET_OBJECTS:${name}>)
  endfunction()
  signet_add_plain_loops(signet_plain16 16 "")
  if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
    signet_add_plain_loops(signet_plain32 32 avx2 -mavx2)
    signet_add_plain_loops(signet_plain64 64 avx512f -mavx512f)
  endif()

  add_executable(bench_closing EXCLUDE_FROM_ALL closing_bench.cpp)
  target_link_libraries(bench_closing PRIVATE signet_paired signet::round signet::warnings)

  add_executable(bench_rotated EXCLUDE_FROM_ALL rotated_bench.cpp)
  target_link_libraries(bench_rotated PRIVATE signet_paired signet::agent_bench signet::rules signet::warnings)

  add_executable(bench_floats EXCLUDE_FROM_ALL floats_bench.cpp)
  target_link_libraries(bench_floats PRIVATE signet_paired signet::kernels signet::warnings)

  # Votes, and the float kernels beside them: one report. The ways of others are compiled once for
  # each width of vectors as well.
  add_executable(bench_vote EXCLUDE_FROM_ALL vote_bench.cpp vote_memory.cpp vote_others.cpp floats_bench.cpp)
  target_link_libraries(bench_vote PRIVATE signet_paired signet::kernels signet::warnings)
  function(signet_add_vote_baselines bytes feature)
    set(name signet_vote_baselines${bytes})
    add_library(${name} OBJECT EXCLUDE_FROM_ALL vote_baselines.cpp)
    target_link_libraries(${name} PRIVATE signet::kernels signet::warnings)
    target_compile_options(${name} PRIVATE -O3 ${ARGN})
    target_compile_definitions(${name} PRIVATE SIGNET_PLAIN=kVoteBaselines${bytes}
      SIGNET_PLAIN_BYTES=${bytes} SIGNET_PLAIN_NAME="plain${bytes}"
      $<$<BOOL:${feature}>:SIGNET_PLAIN_NEEDS="${feature}">)
    target_link_libraries(bench_vote PRIVATE $<TARGET_OBJECTS:${name}>)
  endfunction()
  signet_add_vote_baselines(16 "")
  if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
    signet_add_vote_baselines(32 avx2 -mavx2)
    signet_add_vote_baselines(64 avx512bw -mavx512f -mavx512bw -mavx512vl -mavx512dq)
  endif()
endif()

# Read by ./dev mca, which compiles it by itself; a build for boards shows that it does compile.
if(CMAKE_SYSTEM_PROCESSOR MATCHES "aarch64")
  add_library(signet_mca_loops OBJECT EXCLUDE_FROM_ALL mca_loops.cpp mca_products.cpp)
  set_target_properties(signet_mca_loops PROPERTIES UNITY_BUILD OFF)
  target_link_libraries(signet_mca_loops PRIVATE signet::base signet::warnings PkgConfig::XXHASH)
endif()

# For instructions.py. The plugin's target only serves clang-tidy: ./dev compiles it for the machine of the emulator.
add_executable(counted_work EXCLUDE_FROM_ALL counted_work.cpp ${PROJECT_SOURCE_DIR}/agent/bench/models.cpp)
target_link_libraries(counted_work PRIVATE signet::agent_trainer signet::predict signet::backbone signet::pictures
  signet::sound signet_made_networks signet_made_pictures signet::warnings)
add_library(instruction_plugin MODULE EXCLUDE_FROM_ALL instruction_plugin.cpp)
target_link_libraries(instruction_plugin PRIVATE signet::warnings)

# Reads a table for table.py.
add_executable(bench_table EXCLUDE_FROM_ALL table_load.cpp)
target_link_libraries(bench_table PRIVATE signet::board_data signet::platform signet::warnings)

# The alarms of a large fleet, for feature_alarms.py.
add_executable(bench_alarm_books EXCLUDE_FROM_ALL alarm_books.cpp)
target_link_libraries(bench_alarm_books PRIVATE signet::control signet::platform signet::runs signet::warnings)

# The gradients of gradients.py.
add_executable(gradient_timer EXCLUDE_FROM_ALL gradient_timer.cpp)
target_compile_options(gradient_timer PRIVATE -O3)
set_source_files_properties(gradient_timer.cpp PROPERTIES COMPILE_OPTIONS -ffp-contract=fast)  # for the peak
target_link_libraries(gradient_timer PRIVATE signet::agent_bench signet::platform signet::agent_trainer signet::warnings)

# The times of backbone.py.
add_executable(backbone_timer EXCLUDE_FROM_ALL backbone_timer.cpp)
target_link_libraries(backbone_timer PRIVATE signet::core_input signet::platform signet::warnings)

add_executable(bench_privacy EXCLUDE_FROM_ALL privacy_bench.cpp)
target_link_libraries(bench_privacy PRIVATE signet::agent_bench signet::agent_trainer signet::warnings)

add_executable(bench_products EXCLUDE_FROM_ALL products_bench.cpp)
target_link_libraries(bench_products PRIVATE signet::core_model signet::warnings)

# The agent of rounds.py, which times rounds of real processes.
add_executable(bench_agent EXCLUDE_FROM_ALL rounds_agent.cpp)
target_link_libraries(bench_agent PRIVATE signet::agent_daemon signet::large_pages signet::warnings)

# The boards of fleet.py.
add_executable(bench_fleet EXCLUDE_FROM_ALL fleet_board.cpp fleet_boards.cpp)
target_link_libraries(bench_fleet PRIVATE signet::agent_session signet::platform signet::warnings PkgConfig::ZMQ)
target_include_directories(bench_fleet SYSTEM PRIVATE ${CPPZMQ_INCLUDE})
