signet_add_tests(predict
  SOURCES evaluation_test.cpp normal_errors_test.cpp pictures_test.cpp predict_test.cpp quality_test.cpp windows_test.cpp
  LINK signet::predict signet_made_pictures)
