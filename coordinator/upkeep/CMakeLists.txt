# The state machines of `signet upgrade` and `signet set`.
add_library(signet_upkeep STATIC rollout.cpp setting_desk.cpp)
add_library(signet::upkeep ALIAS signet_upkeep)
target_link_libraries(signet_upkeep PUBLIC signet::wire PRIVATE signet::warnings)
