# Optimisation of functions with a known gradient, for figure 1 and tests/paper.
add_library(signet_paper STATIC descent.cpp figure_1.cpp problem.cpp)
add_library(signet::paper ALIAS signet_paper)
target_link_libraries(signet_paper
  PUBLIC signet::optim signet::core_vote PRIVATE signet::simulation_parts signet::warnings)

add_executable(signet-figure-1 main.cpp)
target_link_libraries(signet-figure-1
  PRIVATE signet::paper CLI11::CLI11 signet::json signet::warnings)
