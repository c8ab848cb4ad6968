add_library(signet_roster STATIC member.cpp member_statistics.cpp roster.cpp)
add_library(signet::roster ALIAS signet_roster)
target_link_libraries(signet_roster PUBLIC signet::job signet::core_vote signet::rules signet::wire PRIVATE signet::warnings)
