# One file per instruction set, each with its own flags; the others stay at the target's baseline.
# Debug builds (the sanitizers) keep their own level: clang needs minutes for -O3 with them.
# No unity build and no precompiled header here: flags must not meet other files' code.
add_library(signet_kernels STATIC dispatch.cpp known_answers.cpp portable.cpp)
add_library(signet::kernels ALIAS signet_kernels)
target_link_libraries(signet_kernels PUBLIC signet::base PRIVATE signet::warnings PkgConfig::XXHASH)
# xxhash.h is compiled into each file of kernels; what it hashes is in the first-level cache already.
target_compile_definitions(signet_kernels PRIVATE XXH_NO_PREFETCH)
set_target_properties(signet_kernels PROPERTIES UNITY_BUILD OFF)
signet_hot(signet_kernels)

if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  # A build for this machine alone has no kernels that it cannot run.
  if(signet_has_avx2 OR NOT SIGNET_CPU STREQUAL "host")
    target_sources(signet_kernels PRIVATE avx2.cpp)
    target_compile_definitions(signet_kernels PRIVATE SIGNET_AVX2_KERNELS)
    set_source_files_properties(avx2.cpp PROPERTIES COMPILE_OPTIONS "-mavx2;-mbmi2;-mpopcnt")
  endif()
  if(signet_has_avx512 OR NOT SIGNET_CPU STREQUAL "host")
    target_sources(signet_kernels PRIVATE avx512.cpp)
    target_compile_definitions(signet_kernels PRIVATE SIGNET_AVX512_KERNELS)
    set_source_files_properties(avx512.cpp PROPERTIES COMPILE_OPTIONS
      "-mavx512f;-mavx512bw;-mavx512dq;-mavx512vl;-mavx512vpopcntdq;-mprefer-vector-width=512;${signet_avx512_warnings}")
  endif()
elseif(CMAKE_SYSTEM_PROCESSOR MATCHES "aarch64|arm" AND NOT CMAKE_SYSTEM_PROCESSOR MATCHES "^armv[56]")
  target_sources(signet_kernels PRIVATE neon.cpp)
  target_compile_definitions(signet_kernels PRIVATE SIGNET_NEON_KERNELS)
  # Here the portable kernels only run on request or if NEON fails, which is not worth twice the size.
  set_source_files_properties(portable.cpp PROPERTIES COMPILE_OPTIONS "$<$<CONFIG:Release>:-Os>")
  if(CMAKE_SYSTEM_PROCESSOR MATCHES "armv7")
    set_source_files_properties(neon.cpp PROPERTIES COMPILE_OPTIONS "-mfpu=neon-vfpv4")
  endif()
endif()
