# Networks with random weights that tests create, also for other modules.
add_library(signet_made_networks STATIC EXCLUDE_FROM_ALL made_network.cpp)
target_link_libraries(signet_made_networks PUBLIC signet::base PRIVATE signet::warnings)
target_include_directories(signet_made_networks SYSTEM PRIVATE ${PROTOZERO_INCLUDE})

signet_add_tests(backbone SOURCES backbone_test.cpp refusals_test.cpp LINK signet::backbone signet_made_networks)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64" AND NOT SIGNET_CPU STREQUAL "host")
  add_test(NAME "backbone: the portable loops compute the same" COMMAND test_backbone)
  set_tests_properties("backbone: the portable loops compute the same" PROPERTIES ENVIRONMENT SIGNET_KERNELS=portable)
endif()
