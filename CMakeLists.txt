cmake_minimum_required(VERSION 4.4)
project(signet LANGUAGES C CXX
        DESCRIPTION "Federated training for small computers, one bit at a time")

list(APPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/cmake)
include(SignetCompiler)
include(SignetVersion)
signet_find_version(${PROJECT_SOURCE_DIR} SIGNET_VERSION signet_history)
# A new commit configures again, which compiles core/base/version.cpp and nothing else.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${signet_history})
if(PROJECT_IS_TOP_LEVEL)
  option(BUILD_TESTING "Also build the tests" OFF)
  option(CMAKE_UNITY_BUILD "Compile several files at once, which is several times as fast" ON)
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 15 CACHE STRING "Number of files that are compiled at once; 0 for a whole module")
endif()
include(SignetOptions)       # signet::options, signet::warnings
if(NOT PROJECT_IS_TOP_LEVEL)
  # Part of a user's build (FetchContent): the library alone, built if something links it.
  include(SignetLibraryDependencies)
  set(CMAKE_OPTIMIZE_DEPENDENCIES ON)  # Modules that others link, but the library does not hold, are not compiled.
  add_subdirectory(core EXCLUDE_FROM_ALL)
  add_subdirectory(library EXCLUDE_FROM_ALL)
  return()
endif()
# A build folder of any name is no part of the sources, for git and for the tests that ask it.
if(NOT PROJECT_BINARY_DIR STREQUAL PROJECT_SOURCE_DIR AND NOT EXISTS ${PROJECT_BINARY_DIR}/.gitignore)
  file(WRITE ${PROJECT_BINARY_DIR}/.gitignore "*\n")
endif()
include(SignetDependencies)  # every package we link, in one place
include(SignetPrecompiled)
include(SignetUnity)

include(CTest)

add_subdirectory(schemas)
add_subdirectory(core)
set(signet_programs signet signet-coordinator)
if(LINUX)
  list(APPEND signet_programs signet-agent)
  add_subdirectory(agent)
else()
  add_subdirectory(agent EXCLUDE_FROM_ALL)  # `signet simulate` needs some of its modules.
endif()
add_subdirectory(coordinator)
add_subdirectory(simulation)
add_subdirectory(cli)
add_subdirectory(library)
add_custom_target(signet_programs DEPENDS ${signet_programs})
include(SignetColdModules)
include(SignetJoinedModules)
include(SignetSanitizers)
include(SignetInstall)
if(LINUX)
  include(SignetPackages)
endif()
if(BUILD_TESTING)
  add_subdirectory(tests)
endif()
