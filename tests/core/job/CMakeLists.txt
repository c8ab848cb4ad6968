signet_add_tests(job
  SOURCES canonical_test.cpp data_keys_test.cpp images_test.cpp job_test.cpp layers_test.cpp open_sizes_test.cpp privacy_test.cpp
          retired_keys_test.cpp rotated_test.cpp series_test.cpp short_run_test.cpp tables_test.cpp
  LINK signet::job)
