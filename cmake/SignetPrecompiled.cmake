# SIGNET_PRECOMPILED: the headers of the standard library, which take gcc two seconds in each file, are compiled once.
#
# gcc takes a precompiled header only where the same macros are defined. Those that libraries want are therefore defined
# everywhere, and targets with macros of their own parse the headers themselves, as do other compilers.
# gcc optimises a file at the level of its precompiled header, whatever its own options say. Each level therefore needs a
# header of its own, and files of other levels use none.
option(SIGNET_PRECOMPILED "Let gcc parse the headers of the standard library once, in unity builds" OFF)
set(signet_precompiles OFF)
if(SIGNET_PRECOMPILED AND CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND NOT CMAKE_CROSSCOMPILING
   AND NOT SIGNET_BUNDLED)
  set(signet_precompiles ON)
endif()

# signet_precompile(TARGET OPTIONS HEADER...): a target with the standard library's headers and these. Targets with
# the same OPTIONS name it in their property SIGNET_HEADERS.
function(signet_precompile target options)
  if(NOT signet_precompiles)
    return()
  endif()
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/precompiled.cpp CONTENT "// Compiles the headers.\n")
  add_library(${target} OBJECT ${PROJECT_BINARY_DIR}/precompiled.cpp)
  target_link_libraries(${target} PRIVATE signet::options signet::warnings)
  target_compile_options(${target} PRIVATE ${options})
  target_include_directories(${target} PRIVATE ${PROJECT_SOURCE_DIR})
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  target_precompile_headers(${target} PRIVATE
    <algorithm> <array> <atomic> <charconv> <chrono> <cmath> <condition_variable> <cstddef> <cstdint> <cstdio> <cstdlib>
    <cstring> <deque> <functional> <iterator> <limits> <map> <memory> <mutex> <numeric> <optional>
    <set> <span> <sstream> <string> <string_view> <thread> <tuple> <utility> <variant> <vector> ${ARGN})
endfunction()

if(signet_precompiles)
  target_compile_definitions(signet_options INTERFACE
    $<TARGET_PROPERTY:spdlog::spdlog,INTERFACE_COMPILE_DEFINITIONS>
    $<TARGET_PROPERTY:tomlplusplus::tomlplusplus,INTERFACE_COMPILE_DEFINITIONS>)
  target_compile_options(signet_options INTERFACE
    $<TARGET_PROPERTY:tomlplusplus::tomlplusplus,INTERFACE_COMPILE_OPTIONS>)  # macros, in some releases of Debian
endif()
signet_precompile(signet_precompiled "")

# Lets a target use them.
function(signet_use_precompiled target)
  get_target_property(definitions ${target} COMPILE_DEFINITIONS)
  get_target_property(disabled ${target} DISABLE_PRECOMPILE_HEADERS)
  if(NOT signet_precompiles OR definitions OR disabled)
    return()
  endif()
  get_target_property(headers ${target} SIGNET_HEADERS)
  if(NOT headers)
    get_target_property(options ${target} COMPILE_OPTIONS)
    if(options MATCHES "-O")
      return()
    endif()
    set(headers signet_precompiled)
  endif()
  set_target_properties(${target} PROPERTIES PRECOMPILE_HEADERS_REUSE_FROM ${headers})
  get_target_property(sources ${target} SOURCES)
  get_target_property(folder ${target} SOURCE_DIR)
  foreach(source ${sources})
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder})
    get_source_file_property(own ${source} TARGET_DIRECTORY ${target} COMPILE_DEFINITIONS)
    get_source_file_property(options ${source} TARGET_DIRECTORY ${target} COMPILE_OPTIONS)
    if(own OR options)
      set_source_files_properties(${source} TARGET_DIRECTORY ${target} PROPERTIES SKIP_PRECOMPILE_HEADERS ON)
    endif()
  endforeach()
endfunction()
