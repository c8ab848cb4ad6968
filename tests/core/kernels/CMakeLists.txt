signet_add_tests(kernels
  SOURCES kernels_test.cpp votes_test.cpp counters_test.cpp differences_test.cpp memory_test.cpp
          last_test.cpp means_test.cpp floats_test.cpp
  LINK signet::kernels)
