# The C++ library for programs of users (docs/library.md). Each target is one archive with all that it needs of the
# modules, so that these are neither installed nor seen.

# signet_add_library(NAME SOURCES... MODULES modules... LINK system libraries...)
function(signet_add_library name)
  cmake_parse_arguments(ARG "" "" "SOURCES;MODULES;LINK" ${ARGN})
  set(target signet_library_${name})
  add_library(${target} STATIC ${ARG_SOURCES})
  add_library(signet::${name} ALIAS ${target})
  foreach(module ${ARG_MODULES})
    target_sources(${target} PRIVATE $<TARGET_OBJECTS:signet_${module}>)
  endforeach()
  target_compile_features(${target} INTERFACE cxx_std_20)  # This is all that the public headers need.
  target_include_directories(${target}
    PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}/include> $<INSTALL_INTERFACE:include>
    PRIVATE ${PROJECT_SOURCE_DIR})
  target_include_directories(${target} SYSTEM PRIVATE $<TARGET_PROPERTY:nlohmann_json::nlohmann_json,INTERFACE_INCLUDE_DIRECTORIES>)
  # Not linked, because a static library's links are exported.
  target_compile_options(${target} PRIVATE
    $<TARGET_PROPERTY:signet_options,INTERFACE_COMPILE_OPTIONS>
    $<TARGET_PROPERTY:signet_warnings,INTERFACE_COMPILE_OPTIONS>)
  target_compile_definitions(${target} PRIVATE $<TARGET_PROPERTY:signet_options,INTERFACE_COMPILE_DEFINITIONS>)
  target_link_libraries(${target} INTERFACE ${ARG_LINK})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name} OUTPUT_NAME signet-${name})
endfunction()

# Two targets have these sources. As objects of their own, they are linked once into a program that uses both.
set(file_sources ../core/platform/files/files.cpp ../core/platform/system_error.cpp ../core/platform/${signet_system}/system_calls.cpp)
set_source_files_properties(${file_sources} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

signet_add_library(vote SOURCES vote.cpp MODULES vote signs kernels base LINK xxhash)
signet_add_library(model
  SOURCES model.cpp ../core/predict/predictor.cpp ../core/predict/readings.cpp ../core/predict/trained_inputs.cpp
  MODULES data model_file model json base LINK xxhash)
set(answer_sources answer_stream dead_column_trial alarms/alarms alarms/normal_errors forecasts/forecast_fallback
  forecasts/forecast_steps intervals/error_rows intervals/held_out_errors intervals/intervals)
list(TRANSFORM answer_sources REPLACE ".+" "../core/predict/\\0.cpp")
# Only this target needs zlib, libjpeg, libpng, libwebp, libexif, libsndfile, libsoxr, utf8proc and protozero.
signet_add_library(input
  SOURCES input.cpp predictions.cpp ${answer_sources} ../core/platform/files/data_files.cpp ../core/platform/wall_clock.cpp
          ${file_sources}
  MODULES input backbone pictures sound version
  LINK signet_library_model jpeg png webp exif sndfile soxr utf8proc z $<$<PLATFORM_ID:Darwin>:iconv>)
signet_add_library(trainer
  SOURCES trainer.cpp ../agent/external/trainer_message.cpp ../core/platform/net/control_path.cpp
          ../core/platform/net/local_socket.cpp ${file_sources}
  MODULES json base LINK xxhash)

if(NOT PROJECT_IS_TOP_LEVEL)
  return()
endif()
include(GNUInstallDirs)
include(CMakePackageConfigHelpers)
set(signet_config_dir ${CMAKE_INSTALL_LIBDIR}/cmake/signet)
string(REGEX REPLACE "[+].*" "" signet_plain_version ${SIGNET_VERSION})
write_basic_package_version_file(${PROJECT_BINARY_DIR}/signetConfigVersion.cmake
  VERSION ${signet_plain_version} COMPATIBILITY AnyNewerVersion)
configure_file(signetConfig.cmake ${PROJECT_BINARY_DIR}/signetConfig.cmake COPYONLY)
install(TARGETS signet_library_vote signet_library_model signet_library_input signet_library_trainer EXPORT signet
        ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT library)
install(DIRECTORY include/signet DESTINATION include COMPONENT library)
install(EXPORT signet NAMESPACE signet:: FILE signetTargets.cmake DESTINATION ${signet_config_dir} COMPONENT library)
install(FILES signetConfig.cmake ${PROJECT_BINARY_DIR}/signetConfigVersion.cmake DESTINATION ${signet_config_dir}
        COMPONENT library)
# find_package() also finds the build folder.
export(EXPORT signet NAMESPACE signet:: FILE ${PROJECT_BINARY_DIR}/signetTargets.cmake)
add_custom_target(signet_library DEPENDS signet_library_vote signet_library_model signet_library_input signet_library_trainer)
