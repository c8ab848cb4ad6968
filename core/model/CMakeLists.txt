add_library(signet_model STATIC
  adam.cpp external.cpp external_tensors.cpp frozen_part.cpp losses.cpp network.cpp pipeline.cpp shape.cpp
  untrained_state.cpp
  layers/activations.cpp layers/average_pool.cpp layers/conv2d.cpp layers/dense.cpp layers/dropout.cpp
  layers/flatten.cpp layers/layer.cpp layers/max_pool.cpp layers/ramps.cpp layers/window.cpp
  products/kernel.cpp products/kernel_baseline.cpp products/patches.cpp products/products.cpp
  products/sparse_convolution.cpp)
add_library(signet::core_model ALIAS signet_model)
target_link_libraries(signet_model
  PUBLIC signet::base signet::data
  PRIVATE signet::eigen signet::warnings)
# Agents spend their time here: gcc 12 vectorises the loops between the matrix products at -O3 only, and those with
# comparisons only where these need not raise exceptions.
target_compile_options(signet_model PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O3> -fno-trapping-math)
# Eigen's products take as long to compile as all the rest.
set_source_files_properties(products/products.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# The kernel is compiled for each instruction set, and the best one is chosen at the start; a build for this
# machine alone needs its own level only. Sums may be contracted: only signs of gradients leave a machine.
set(products -ffp-contract=fast)
# All sums must be contracted, or a prediction would depend on the size of its batch.
if(CMAKE_CXX_COMPILER_ID MATCHES "Clang")
  # With "fast", it depends on the optimiser which sums are contracted.
  set(products -ffp-contract=on)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
  # These versions do not contract a loop with a single sum.
  list(APPEND products --param=avoid-fma-max-bits=0)
endif()
if(CMAKE_SYSTEM_PROCESSOR MATCHES "armv7")
  # gcc takes NEON for floats only if it need not handle denormals.
  list(APPEND products -funsafe-math-optimizations)
endif()
set_source_files_properties(products/kernel_baseline.cpp PROPERTIES
  COMPILE_OPTIONS "${products};${signet_matrix_options}" SKIP_UNITY_BUILD_INCLUSION ON)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64" AND NOT SIGNET_CPU STREQUAL "host")
  target_sources(signet_model PRIVATE products/kernel_avx2.cpp products/kernel_avx512.cpp)
  target_compile_definitions(signet_model PRIVATE SIGNET_PRODUCT_LEVELS)
  set_source_files_properties(products/kernel_avx2.cpp PROPERTIES
    COMPILE_OPTIONS "${products};-mavx2;-mfma;-mbmi2" SKIP_UNITY_BUILD_INCLUSION ON)
  set_source_files_properties(products/kernel_avx512.cpp PROPERTIES
    COMPILE_OPTIONS "${products};-mavx2;-mfma;-mbmi2;-mavx512f;-mavx512bw;-mavx512cd;-mavx512dq;-mavx512vl"
    SKIP_UNITY_BUILD_INCLUSION ON)
endif()

add_subdirectory(file)
set_source_files_properties(adam.cpp PROPERTIES COMPILE_OPTIONS -fno-math-errno)
