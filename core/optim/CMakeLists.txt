add_library(signet_optim STATIC gradient_density.cpp rate_controller.cpp replica.cpp sign_statistics.cpp
  smoothness.cpp start_size.cpp controllers/guarded_rate.cpp rate_parts/schedule.cpp)
add_library(signet::optim ALIAS signet_optim)
target_link_libraries(signet_optim PUBLIC signet::core_model signet::signs PRIVATE signet::warnings)
# Sums over the whole gradient are worth the vectoriser's best effort in every build type.
target_compile_options(signet_optim PRIVATE -O3)
signet_neon_floats(sign_statistics.cpp)
