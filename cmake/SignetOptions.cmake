# Compiler options of all targets.
if(PROJECT_IS_TOP_LEVEL AND NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "Debug, Release, RelWithDebInfo or MinSizeRel" FORCE)
endif()

# The folder of core/platform for this system.
if(CMAKE_SYSTEM_NAME MATCHES "Linux|Android")
  set(signet_system linux)
elseif(APPLE)
  set(signet_system macos)
else()
  message(FATAL_ERROR "Signet is built for Linux and macOS, not for ${CMAKE_SYSTEM_NAME}. On Windows, use WSL2.")
endif()

# The presets for development use AUTO: a new warning of another compiler or processor must not stop a user's build.
set(SIGNET_WERROR OFF CACHE STRING
    "Warnings of our own code are errors: ON, OFF, or AUTO for GCC 16 and Clang 22 on x86-64")
set(signet_werror ${SIGNET_WERROR})
if(SIGNET_WERROR STREQUAL "AUTO" AND
   NOT "${CMAKE_SYSTEM_PROCESSOR} ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}" MATCHES "^x86_64 (GNU 16|Clang 22)[.]")
  set(signet_werror OFF)
endif()
set(SIGNET_CPU "baseline" CACHE STRING
    "x86-64 only: 'baseline' runs anywhere (what packages use); 'host' uses the level this machine has")

find_program(SIGNET_CCACHE ccache)
if(SIGNET_CCACHE AND NOT CMAKE_CXX_COMPILER_LAUNCHER)
  # ccache takes a wrapper named c++ for an unknown compiler, whose precompiled headers no other clone may use.
  set(signet_ccache_compiler auto)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(signet_ccache_compiler gcc)
  endif()
  # Relative paths, so that all clones share the cache. Without the sloppiness it takes no precompiled headers.
  set(CMAKE_CXX_COMPILER_LAUNCHER
      ${CMAKE_COMMAND} -E env CCACHE_BASEDIR=${PROJECT_SOURCE_DIR} CCACHE_NOHASHDIR=1
      CCACHE_COMPILERTYPE=${signet_ccache_compiler}
      LC_ALL=C.UTF-8  # as in ./dev, because ccache keeps separate results for each locale
      CCACHE_SLOPPINESS=pch_defines,time_macros ${SIGNET_CCACHE})
endif()

add_library(signet_options INTERFACE)
add_library(signet::options ALIAS signet_options)
# Contraction would let one compiler fuse a * b - c where another does not: replicas must be equal.
target_compile_options(signet_options INTERFACE -ffp-contract=off)
# Otherwise open() and stat() fail for files beyond 2 GiB, and for large inode numbers.
if(CMAKE_SIZEOF_VOID_P EQUAL 4)
  target_compile_definitions(signet_options INTERFACE _FILE_OFFSET_BITS=64)
endif()
# Debug information and __FILE__ name files from the root, wherever that is.
# The compiler cache passes the root as a path from the build folder.
cmake_path(RELATIVE_PATH PROJECT_SOURCE_DIR BASE_DIRECTORY ${CMAKE_BINARY_DIR} OUTPUT_VARIABLE signet_root_from_build)
target_compile_options(signet_options INTERFACE
  -ffile-prefix-map=${PROJECT_SOURCE_DIR}/= -ffile-prefix-map=${signet_root_from_build}/=)

option(SIGNET_SMALL "Leave out functions that nobody calls, which takes the linker longer" OFF)
if(SIGNET_SMALL)
  target_compile_options(signet_options INTERFACE -ffunction-sections -fdata-sections)
  target_link_options(signet_options INTERFACE LINKER:$<IF:$<PLATFORM_ID:Darwin>,-dead_strip,--gc-sections>)
endif()

# In unity builds gcc spends a twelfth of its time on freeing memory, of which machines with 8 GB have enough.
cmake_host_system_information(RESULT signet_host_memory QUERY TOTAL_PHYSICAL_MEMORY)
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND signet_host_memory GREATER 7500)
  target_compile_options(signet_options INTERFACE --param=ggc-min-heapsize=600000)
endif()

# signet_hot(TARGET...): modules with loops over all parameters or samples, which gcc vectorises fully at -O3 only.
function(signet_hot)
  foreach(target ${ARGN})
    target_compile_options(${target} PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O3>)
  endforeach()
endfunction()

# signet_neon_floats(SOURCE...): 32-bit NEON flushes denormals to 0, so gcc uses it for floats only on request. Not for
# code that affects replicas. The order of sums and the exact division stay.
function(signet_neon_floats)
  if(CMAKE_SYSTEM_PROCESSOR MATCHES "armv7" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set_property(SOURCE ${ARGN} APPEND PROPERTY COMPILE_OPTIONS
      -funsafe-math-optimizations -fno-associative-math -fno-reciprocal-math -fsigned-zeros)
  endif()
endfunction()

# gcc 12 reports undefined registers of its own AVX-512 intrinsics as uninitialised (gcc bug 105593).
set(signet_old_gcc $<AND:$<CXX_COMPILER_ID:GNU>,$<VERSION_LESS:$<CXX_COMPILER_VERSION>,13>>)
set(signet_avx512_warnings $<${signet_old_gcc}:-Wno-uninitialized> $<${signet_old_gcc}:-Wno-maybe-uninitialized>)

# A named level and not -march=native, so that a compiler cache never serves another machine's code.
if(SIGNET_CPU STREQUAL "host" AND CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64" AND LINUX AND NOT CMAKE_CROSSCOMPILING)
  file(STRINGS /proc/cpuinfo signet_cpu_flags REGEX "^flags" LIMIT_COUNT 1)
  if(signet_cpu_flags MATCHES " avx2 " AND signet_cpu_flags MATCHES " fma " AND signet_cpu_flags MATCHES " bmi2 ")
    target_compile_options(signet_options INTERFACE -march=x86-64-v3)
    set(signet_has_avx2 ON)
    if(signet_cpu_flags MATCHES " avx512f " AND signet_cpu_flags MATCHES " avx512bw " AND
       signet_cpu_flags MATCHES " avx512cd " AND signet_cpu_flags MATCHES " avx512dq " AND
       signet_cpu_flags MATCHES " avx512vl ")
      # Not -march=x86-64-v4: of two levels the later one counts.
      if(signet_cpu_flags MATCHES " avx512_vpopcntdq ")
        set(signet_has_avx512 ON)
      endif()
      # For core/model/products/kernel.inc, which calls nothing that other files would share.
      set(signet_matrix_options -mavx512f -mavx512bw -mavx512cd -mavx512dq -mavx512vl)
    endif()
  endif()
elseif(NOT SIGNET_CPU MATCHES "^(baseline|host)$")
  message(FATAL_ERROR "SIGNET_CPU is '${SIGNET_CPU}'; it must be 'baseline' or 'host'")
endif()

add_library(signet_warnings INTERFACE)
add_library(signet::warnings ALIAS signet_warnings)
target_compile_options(signet_warnings INTERFACE
  -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wold-style-cast -Wnon-virtual-dtor
  # gcc 12 sees overlaps that are not there in "text" + std::string at -O3 (gcc bug 105651).
  $<${signet_old_gcc}:-Wno-restrict>
  # gcc 14 takes what another alternative of a variant holds for uninitialised.
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<VERSION_GREATER_EQUAL:$<CXX_COMPILER_VERSION>,13>>:-Wno-maybe-uninitialized>
  $<$<BOOL:${signet_werror}>:-Werror>)
