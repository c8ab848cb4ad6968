# Pictures that tests create, also for other modules.
add_library(signet_made_pictures STATIC EXCLUDE_FROM_ALL made_pictures.cpp)
target_link_libraries(signet_made_pictures
  PUBLIC signet::base PRIVATE signet::jpeg signet::warnings signet::webp ZLIB::ZLIB)

signet_add_tests(pictures
  SOURCES exif_test.cpp fit_test.cpp picture_test.cpp
  LINK signet::pictures signet_made_pictures)
