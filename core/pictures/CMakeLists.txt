add_library(signet_pictures STATIC exif.cpp fit.cpp jpeg.cpp picture.cpp png.cpp webp.cpp whole_picture.cpp)
add_library(signet::pictures ALIAS signet_pictures)
target_link_libraries(signet_pictures
  PUBLIC signet::base PRIVATE signet::warnings)
# Scaling has loops over all pixels.
set_source_files_properties(fit.cpp PROPERTIES COMPILE_OPTIONS "$<$<NOT:$<CONFIG:Debug>>:-O3>")
signet_neon_floats(fit.cpp)
# A user's build needs these packages only if it links signet::input (library/CMakeLists.txt).
if(PROJECT_IS_TOP_LEVEL)
  target_link_libraries(signet_pictures PRIVATE signet::exif signet::jpeg signet::png signet::webp)
endif()
