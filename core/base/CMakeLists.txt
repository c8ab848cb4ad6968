add_library(signet_base STATIC alarm_cause.cpp check.cpp digest.cpp endpoint.cpp error.cpp margins.cpp mistakes.cpp name.cpp random.cpp
  result.cpp text.cpp)
add_library(signet::base ALIAS signet_base)
target_include_directories(signet_base PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(signet_base PUBLIC signet::options PRIVATE signet::warnings PkgConfig::XXHASH)

# The version changes with each commit. A program with the property SIGNET_OWN_VERSION defines kVersion itself, and is
# not linked again.
add_library(signet_version STATIC version.cpp)
target_include_directories(signet_version PRIVATE ${PROJECT_SOURCE_DIR})
target_compile_definitions(signet_version PRIVATE SIGNET_VERSION="${SIGNET_VERSION}")
target_link_libraries(signet_version PRIVATE signet::options signet::warnings)
target_link_libraries(signet_base INTERFACE $<$<NOT:$<BOOL:$<TARGET_PROPERTY:SIGNET_OWN_VERSION>>>:signet_version>)

add_library(signet_json STATIC json.cpp)
add_library(signet::json ALIAS signet_json)
target_link_libraries(signet_json PUBLIC signet::base nlohmann_json::nlohmann_json PRIVATE signet::warnings)
