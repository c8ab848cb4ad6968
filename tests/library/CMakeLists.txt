signet_add_tests(library SOURCES vote_test.cpp model_test.cpp trainer_test.cpp
                 LINK signet::vote signet::model signet::trainer)
set_target_properties(test_library PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)  # compiled as users do

# Projects outside of the tree, where things are built.
if(NOT CMAKE_CROSSCOMPILING AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize=")
  foreach(way installed built fetched)
    set(name "library: the examples of docs/library.md build and run with the library ${way}")
    signet_add_script(${name} library_page_test.py ${way} ${CMAKE_COMMAND}
              ${PROJECT_BINARY_DIR} $<TARGET_FILE:signet> SLOW TIMEOUT 900 NEEDS signet_library)
  endforeach()
endif()

if(NOT CMAKE_CROSSCOMPILING)
  foreach(source predict_file.cpp predict_log.cpp)
    cmake_path(GET source STEM program)
    add_executable(${program} ${source})
    target_link_libraries(${program} PRIVATE signet::input)
    set_target_properties(${program} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  endforeach()
  set(name "input: all commands, the library and ONNX get the same samples")
  signet_add_script(${name} same_samples_test.py $<TARGET_FILE:signet>
            $<TARGET_FILE:signet-agent> $<TARGET_FILE:signet-coordinator> $<TARGET_FILE:predict_file> SLOW)
  set(name "input: all commands, the library and ONNX agree on sounds and photos")
  signet_add_script(${name} same_media_test.py $<TARGET_FILE:signet>
            $<TARGET_FILE:signet-agent> $<TARGET_FILE:signet-coordinator> $<TARGET_FILE:predict_file> SLOW)
endif()
