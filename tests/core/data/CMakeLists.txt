signet_add_tests(data SOURCES
  batch_test.cpp dataset_test.cpp holdout_test.cpp names_test.cpp outlying_boards_test.cpp sampler_test.cpp
  eras_test.cpp levels_test.cpp training_draws_test.cpp
  stretches_test.cpp summary_test.cpp trivial_answer_test.cpp whitening_test.cpp bounded_test.cpp column_moments_test.cpp
  LINK signet::data ZLIB::ZLIB)
