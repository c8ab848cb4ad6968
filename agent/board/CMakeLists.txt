# State of the board from files of the kernel, and its name in the fleet.
add_library(signet_agent_board STATIC board_files.cpp board_watch.cpp enrolled_name.cpp saved_route.cpp)
add_library(signet::agent_board ALIAS signet_agent_board)
target_link_libraries(signet_agent_board
  PUBLIC signet::guest signet::platform PRIVATE signet::warnings)
