# The members of the fleet, independent of runs.
add_library(signet_enrolment STATIC enrolment.cpp registrar.cpp unknown_boards.cpp)
add_library(signet::enrolment ALIAS signet_enrolment)
target_link_libraries(signet_enrolment
  PUBLIC signet::identity signet::round signet::wire PRIVATE signet::warnings)
