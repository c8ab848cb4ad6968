add_library(signet_sound STATIC clips.cpp log_mel.cpp resampler.cpp sound_header.cpp sound_reader.cpp)
add_library(signet::sound ALIAS signet_sound)
target_link_libraries(signet_sound PUBLIC signet::base signet::data PRIVATE signet::warnings)
target_compile_options(signet_sound PRIVATE $<$<NOT:$<CONFIG:Debug>>:-O2>)
# A user's build needs these packages only if it links signet::input (library/CMakeLists.txt).
if(PROJECT_IS_TOP_LEVEL)
  target_link_libraries(signet_sound PRIVATE signet::sndfile signet::soxr)
endif()
