add_library(signet_signs STATIC carry.cpp pattern.cpp rotation.cpp
  rotation_sample.cpp sign_vector.cpp)
add_library(signet::signs ALIAS signet_signs)
target_link_libraries(signet_signs PUBLIC signet::kernels PRIVATE signet::warnings)
# Loops over all parameters are worth the vectoriser's best effort in every build type.
target_compile_options(signet_signs PRIVATE -O3)
signet_neon_floats(carry.cpp)
