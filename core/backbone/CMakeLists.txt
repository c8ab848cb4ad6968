add_library(signet_backbone STATIC
  backbone.cpp convolution.cpp external_weights.cpp graph.cpp loops_baseline.cpp needed_nodes.cpp onnx_file.cpp
  pixel_guess.cpp plan.cpp trimmed_file.cpp)
add_library(signet::backbone ALIAS signet_backbone)
target_link_libraries(signet_backbone PUBLIC signet::base PRIVATE signet::core_model signet::warnings)
target_compile_options(signet_backbone PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O2>)
# A user's build needs protozero only if it links signet::input (library/CMakeLists.txt).
if(PROJECT_IS_TOP_LEVEL)
  target_include_directories(signet_backbone SYSTEM PRIVATE ${PROTOZERO_INCLUDE})
endif()

# Like the kernel of core/model/products, the loops are compiled for each instruction set. Sums may be contracted:
# features need not be equal bit for bit on all boards.
set(loops $<$<NOT:$<CONFIG:Debug>>:-O3> -ffp-contract=fast -fno-trapping-math)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "armv7")
  list(APPEND loops -funsafe-math-optimizations)
endif()
set_source_files_properties(loops_baseline.cpp PROPERTIES COMPILE_OPTIONS "${loops}" SKIP_UNITY_BUILD_INCLUSION ON)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64" AND NOT SIGNET_CPU STREQUAL "host")
  target_sources(signet_backbone PRIVATE loops_avx2.cpp)
  target_compile_definitions(signet_backbone PRIVATE SIGNET_LOOP_LEVELS)
  set_source_files_properties(loops_avx2.cpp PROPERTIES
    COMPILE_OPTIONS "${loops};-mavx2;-mfma" SKIP_UNITY_BUILD_INCLUSION ON)
endif()
