add_library(signet_agent_bench STATIC bench.cpp figures.cpp measurements.cpp models.cpp)
add_library(signet::agent_bench ALIAS signet_agent_bench)
target_link_libraries(signet_agent_bench
  PUBLIC signet::agent_config signet::core_model PRIVATE signet::optim signet::platform signet::warnings)
