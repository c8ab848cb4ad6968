find_package(Catch2 REQUIRED)
include(Catch)

# Catch2's macros use __COUNTER__. With -Xclang, this option comes after -Wpedantic, which would undo it.
add_compile_options("$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -Wno-c2y-extensions>")

# The modules are optimised; assertions run once.
set(signet_test_options $<$<NOT:$<CONFIG:Debug>>:-Og>)

# main() and the reporters, built once and outside unity builds (the runner part of Catch is large).
add_library(signet_test_main OBJECT support/main.cpp support/source_folder.cpp support/version.cpp)
target_link_libraries(signet_test_main PUBLIC Catch2::Catch2 PRIVATE signet::options)
# It is linked first, so that all modules call its copy of std::string, which must not be unoptimised.
target_compile_options(signet_test_main PRIVATE ${signet_test_options} -g0)
target_include_directories(signet_test_main PUBLIC ${PROJECT_SOURCE_DIR})
set_target_properties(signet_test_main PROPERTIES UNITY_BUILD OFF)
set_source_files_properties(support/source_folder.cpp PROPERTIES
  COMPILE_DEFINITIONS SIGNET_SOURCE_FOLDER="${PROJECT_SOURCE_DIR}")

signet_precompile(signet_precompiled_tests ${signet_test_options} <filesystem> <fstream> <tests/support/catch.hpp>)

# An emulator takes some thirty times as long, a sanitizer five times.
if(CMAKE_CROSSCOMPILING_EMULATOR)
  set(signet_test_seconds 1800)
elseif(CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
  set(signet_test_seconds 900)
else()
  set(signet_test_seconds 300)
endif()

# The programs that test parsers of external data. The preset "parsers" builds and runs only these, with sanitizers.
set(signet_parser_tests agent_config alarms backbone broker_address config control coordinator_config external_trainer
  fuzz identity input job model_file pictures privacy sound wire)
list(TRANSFORM signet_parser_tests PREPEND test_)
add_custom_target(parser_tests)
add_dependencies(parser_tests ${signet_parser_tests})

# The programs that test threads, or start the daemons. `./dev test threads` runs them with ThreadSanitizer.
set(signet_thread_tests agent_model external_trainer page platform system)
list(TRANSFORM signet_thread_tests PREPEND test_)
add_custom_target(thread_tests)
add_dependencies(thread_tests ${signet_thread_tests} signet_programs)

# The folders whose tests wait for processes, threads or sockets. `./dev test --repeat N` runs them under load.
set(signet_real_time_folders agent/broker agent/external agent/model coordinator/daemon coordinator/page
  coordinator/store core/platform golden library lifecycle memory system)

find_program(SIGNET_PYTHON python3 PATHS /usr/bin NO_DEFAULT_PATH REQUIRED)  # Debian's, which has the packages of tests
include(suites.cmake)

foreach(module core/base core/identity core/privacy core/kernels core/rules core/signs core/vote core/pictures core/sound core/backbone core/data core/input core/model core/onnx core/optim
             core/config core/job core/predict core/wire core/platform core/export core/mqtt agent alarms upkeep coordinator simulation cli library memory paper remarks sim fuzz golden system lifecycle tidy)
  add_subdirectory(${module})
endforeach()
add_subdirectory(bench)  # built on demand: ./dev bench
add_subdirectory(faults)  # what ./dev kills and its kin start
