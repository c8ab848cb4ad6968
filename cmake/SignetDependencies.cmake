# All external packages. docs/building.md lists their names in Debian.
include(SignetLibraryDependencies)
find_package(ZLIB REQUIRED)
pkg_check_modules(JPEG REQUIRED IMPORTED_TARGET libjpeg)
find_package(Threads REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(tomlplusplus REQUIRED)
pkg_check_modules(SYSTEMD REQUIRED IMPORTED_TARGET libsystemd)
pkg_check_modules(ZMQ REQUIRED IMPORTED_TARGET libzmq)
pkg_check_modules(SODIUM REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(SQLITE REQUIRED IMPORTED_TARGET sqlite3)
pkg_check_modules(MOSQUITTO REQUIRED IMPORTED_TARGET libmosquitto)
pkg_check_modules(QRENCODE REQUIRED IMPORTED_TARGET libqrencode)
find_path(CPPZMQ_INCLUDE zmq.hpp REQUIRED)
find_path(PROTOZERO_INCLUDE protozero/pbf_writer.hpp REQUIRED)
find_path(CIVETWEB_INCLUDE civetweb.h REQUIRED)
find_library(CIVETWEB_LIBRARY civetweb REQUIRED)

# signet::jpeg and signet::png. libpng is linked statically, because the package of the shared library has a different
# name in each release.
add_library(signet_jpeg INTERFACE)
add_library(signet::jpeg ALIAS signet_jpeg)
target_link_libraries(signet_jpeg INTERFACE PkgConfig::JPEG)
find_path(PNG_INCLUDE png.h REQUIRED)
find_library(PNG_STATIC_LIBRARY libpng16.a REQUIRED)
add_library(signet_png INTERFACE)
add_library(signet::png ALIAS signet_png)
target_include_directories(signet_png SYSTEM INTERFACE ${PNG_INCLUDE})
target_link_libraries(signet_png INTERFACE ${PNG_STATIC_LIBRARY} ZLIB::ZLIB m)

# signet::sndfile and signet::soxr.
foreach(name sndfile soxr)
  find_path(${name}_INCLUDE ${name}.h REQUIRED)
  find_library(${name}_LIBRARY ${name} REQUIRED)
  add_library(signet_${name} INTERFACE)
  add_library(signet::${name} ALIAS signet_${name})
  target_include_directories(signet_${name} SYSTEM INTERFACE ${${name}_INCLUDE})
  target_link_libraries(signet_${name} INTERFACE ${${name}_LIBRARY})
endforeach()

# FlatBuffers: headers of the target, compiler of the host (its CMake config fails in a sysroot).
find_path(FLATBUFFERS_INCLUDE flatbuffers/flatbuffers.h REQUIRED)
find_program(FLATC flatc REQUIRED)

# signet::spdlog (with fmt) and signet::toml. Debian renames these shared libraries from release to release, so
# that a package which links them can be installed on one release alone.
option(SIGNET_BUNDLED "Compile spdlog, fmt and toml++ into the programs, as packages for several releases need" OFF)
add_library(signet_spdlog INTERFACE)
add_library(signet::spdlog ALIAS signet_spdlog)
add_library(signet_toml INTERFACE)
add_library(signet::toml ALIAS signet_toml)
if(SIGNET_BUNDLED)
  get_target_property(signet_spdlog_include spdlog::spdlog_header_only INTERFACE_INCLUDE_DIRECTORIES)
  # Not spdlog::spdlog_header_only, which Debian lets link the shared fmt.
  target_include_directories(signet_spdlog SYSTEM INTERFACE ${signet_spdlog_include})
  target_compile_definitions(signet_spdlog INTERFACE SPDLOG_FMT_EXTERNAL)
  target_link_libraries(signet_spdlog INTERFACE fmt::fmt-header-only Threads::Threads)
  get_target_property(signet_toml_include tomlplusplus::tomlplusplus INTERFACE_INCLUDE_DIRECTORIES)
  target_include_directories(signet_toml SYSTEM INTERFACE ${signet_toml_include})
else()
  target_link_libraries(signet_spdlog INTERFACE spdlog::spdlog)
  target_link_libraries(signet_toml INTERFACE tomlplusplus::tomlplusplus)
endif()
