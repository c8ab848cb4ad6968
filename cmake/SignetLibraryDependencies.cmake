# External packages of the modules in the C++ library (docs/library.md).
find_package(PkgConfig REQUIRED)
find_package(nlohmann_json REQUIRED)
pkg_check_modules(XXHASH REQUIRED IMPORTED_TARGET libxxhash)

# signet::eigen, which modules link privately. Its namespace is renamed, so that the linker never takes the functions of
# a user's Eigen, which may have another version, alignment or instruction set, for ours.
find_package(Eigen3 REQUIRED NO_MODULE)  # Without a version, because Eigen 5 refuses a request for 3.4.
if(Eigen3_VERSION VERSION_LESS 3.4)
  message(FATAL_ERROR "Signet needs Eigen 3.4 or later, and ${Eigen3_DIR} has ${Eigen3_VERSION}")
endif()
add_library(signet_eigen INTERFACE)
add_library(signet::eigen ALIAS signet_eigen)
target_link_libraries(signet_eigen INTERFACE Eigen3::Eigen)
target_compile_definitions(signet_eigen INTERFACE Eigen=SignetEigen EIGEN_MPL2_ONLY EIGEN_DONT_PARALLELIZE
  # The order of sums must not depend on the caches of the core that the program starts on.
  EIGEN_NO_CPUID
  # Enough for the blocks of core/model/products/products.cpp.
  EIGEN_STACK_ALLOCATION_LIMIT=300000)
if(CMAKE_SYSTEM_PROCESSOR MATCHES "^arm" AND CMAKE_SIZEOF_VOID_P EQUAL 4)
  # 32-bit NEON flushes denormals and only estimates quotients: a value would depend on the alignment of its address.
  target_compile_definitions(signet_eigen INTERFACE EIGEN_DONT_VECTORIZE)
endif()
