add_library(signet_pictures STATIC exif.cpp fit.cpp jpeg.cpp picture.cpp png.cpp webp.cpp whole_picture.cpp)
add_library(signet::pictures ALIAS signet_pictures)
target_link_libraries(signet_pictures
  PUBLIC signet::base PRIVATE signet::warnings)
# A user's build needs these packages only if it links signet::input (library/CMakeLists.txt).
if(PROJECT_IS_TOP_LEVEL)
  target_link_libraries(signet_pictures PRIVATE signet::jpeg signet::png signet::webp)
endif()
