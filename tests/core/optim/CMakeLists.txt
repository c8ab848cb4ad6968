signet_add_tests(optim SOURCES rate_controller_test.cpp replica_test.cpp sign_statistics_test.cpp
                               gradient_density_test.cpp recorded_rates_test.cpp smoothness_test.cpp start_size_test.cpp
                 LINK signet::optim)
