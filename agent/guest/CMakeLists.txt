# Rules for pausing the training.
add_library(signet_guest STATIC guest.cpp hours.cpp)
add_library(signet::guest ALIAS signet_guest)
target_link_libraries(signet_guest PUBLIC signet::base PRIVATE signet::warnings)
