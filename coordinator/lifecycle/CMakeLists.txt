# The state machines that outlast a run.
add_library(signet_lifecycle STATIC connections.cpp lifecycle.cpp lifecycle_waiting.cpp offer_server.cpp sizing.cpp)
add_library(signet::lifecycle ALIAS signet_lifecycle)
target_link_libraries(signet_lifecycle PUBLIC signet::deployment signet::round PRIVATE signet::warnings)
