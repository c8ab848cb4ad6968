signet_add_tests(signs SOURCES noisy_signs_test.cpp past_votes_test.cpp sign_vector_test.cpp vote_limit_test.cpp
  LINK signet::signs)
