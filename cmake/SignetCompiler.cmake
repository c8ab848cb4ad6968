# The compilers that build Signet. docs/building.md, Tools, says why code for boards has an older one.

# The library may be part of a program that is compiled on the board itself.
if(CMAKE_CROSSCOMPILING OR NOT PROJECT_IS_TOP_LEVEL)
  set(SIGNET_FOR_BOARDS ON)
else()
  option(SIGNET_FOR_BOARDS "The programs must run with the libraries of Debian 12, so its GCC 12 may compile them" OFF)
endif()

set(signet_compiler_min_GNU 16)
set(signet_compiler_min_Clang 22)
if(SIGNET_FOR_BOARDS)
  set(signet_compiler_min_GNU 12)
endif()
set(signet_compiler_min ${signet_compiler_min_${CMAKE_CXX_COMPILER_ID}})
if(NOT signet_compiler_min OR CMAKE_CXX_COMPILER_VERSION VERSION_LESS signet_compiler_min)
  message(FATAL_ERROR "Signet needs GCC ${signet_compiler_min_GNU} or Clang ${signet_compiler_min_Clang}, and "
    "${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}. docs/building.md, Tools, says where "
    "to get them. Name the compilers in CC and CXX, and configure again with --fresh.")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# Signet has no C++ modules, and the search for them would preprocess each file once more.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
