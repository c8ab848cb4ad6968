add_library(signet_base STATIC check.cpp digest.cpp endpoint.cpp error.cpp name.cpp random.cpp result.cpp text.cpp
  version.cpp)
add_library(signet::base ALIAS signet_base)
target_include_directories(signet_base PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(signet_base PUBLIC signet::options PRIVATE signet::warnings PkgConfig::XXHASH)
# Only this file depends on the version.
set_source_files_properties(version.cpp PROPERTIES
  COMPILE_DEFINITIONS SIGNET_VERSION="${SIGNET_VERSION}" SKIP_UNITY_BUILD_INCLUSION ON)

add_library(signet_json STATIC json.cpp)
add_library(signet::json ALIAS signet_json)
target_link_libraries(signet_json PUBLIC signet::base nlohmann_json::nlohmann_json PRIVATE signet::warnings)
