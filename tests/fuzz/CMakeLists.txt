# What takes bytes from outside, each a function of an input. The fuzz preset puts libFuzzer before them;
# everywhere else a test gives them their seeds and a few changes of them.
add_library(signet_fuzz_targets OBJECT
  alarms.cpp control.cpp data.cpp enrolment.cpp frames.cpp media.cpp mqtt.cpp offers.cpp round.cpp session.cpp settings.cpp
  state.cpp periods.cpp tables.cpp targets.cpp upkeep.cpp)
target_link_libraries(signet_fuzz_targets
  PUBLIC signet::agent_config signet::agent_follow signet::agent_label signet::agent_record signet::agent_session
         signet::agent_upkeep signet::control signet::coordinator_config
         signet::core_input signet::identity signet::model_file signet::pictures signet::persistence signet::round signet::store
  PRIVATE signet_made_networks signet_made_pictures signet::warnings signet::json)

# GCC 12 takes what a moved-from alternative of a variant holds for uninitialised, at -O3 and in one file.
target_compile_options(signet_fuzz_targets PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)

signet_add_tests(fuzz SLOW SOURCES fuzz_test.cpp LINK signet_fuzz_targets signet_crash_disk)

option(SIGNET_FUZZ "libFuzzer's program; needs clang++" OFF)
if(SIGNET_FUZZ)
  add_executable(signet-fuzz EXCLUDE_FROM_ALL libfuzzer.cpp)
  target_link_libraries(signet-fuzz PRIVATE signet_fuzz_targets signet_crash_disk signet::warnings)
  target_link_options(signet-fuzz PRIVATE -fsanitize=fuzzer)
  # Their loops would take minutes each to compile, and what comes from outside does not steer them.
  target_compile_options(signet_kernels PRIVATE -fno-sanitize=fuzzer-no-link,address,undefined)
  # Tracing the comparisons of the sanitizers' own checks takes a third of the table reader's time. libFuzzer still
  # learns its words from memcmp. These objects come first, so that the linker takes their copies of inline functions.
  foreach(module base input)
    target_compile_options(signet_${module} PRIVATE -fno-sanitize-coverage=trace-cmp)
    target_sources(signet-fuzz PRIVATE $<TARGET_OBJECTS:signet_${module}>)
  endforeach()
endif()
