signet_add_tests(signs SOURCES carry_test.cpp rotation_test.cpp
  sign_vector_test.cpp
  LINK signet::signs)
