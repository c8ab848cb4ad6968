# Unoptimised code with sanitizers is twenty times as slow as the preset dev, and optimising it takes long. These builds
# therefore optimise only the code in which their tests spend their time.
option(SIGNET_DEBUG_LOOPS "Optimise the modules in which the tests of a debug build spend their time" OFF)
set(signet_busy_modules "")
if(SIGNET_DEBUG_LOOPS)
  set(signet_busy_modules agent_session backbone base baselines data init input kernels model optim paper pictures
                          predict privacy quality round rule_check rules signs simulation sound trainer vote wire)
elseif(CMAKE_CXX_FLAGS MATCHES "-fsanitize=" AND CMAKE_BUILD_TYPE STREQUAL "Debug")
  set(signet_busy_modules base input)
endif()
if(NOT signet_busy_modules)
  return()
endif()

foreach(module ${signet_busy_modules})
  target_compile_options(signet_${module} PRIVATE -O1)
endforeach()

# The linker keeps the first copy of an inline function, so that even optimised modules would call the unoptimised strings
# and vectors of main(). As an option of the linker, this object comes before all others.
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/containers.cpp CONTENT [[
#include <span>
#include <string>
#include <string_view>
#include <vector>
template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::span<const float>;
template class std::span<float>;
template class std::vector<bool>;
template class std::vector<double>;
template class std::vector<float>;
template class std::vector<std::byte>;
template class std::vector<std::size_t>;
template class std::vector<std::string>;
template class std::vector<std::string_view>;
]])
add_library(signet_containers OBJECT ${PROJECT_BINARY_DIR}/containers.cpp)
set_target_properties(signet_containers PROPERTIES UNITY_BUILD OFF)
target_compile_options(signet_containers PRIVATE -O2)
target_link_options(signet_options INTERFACE $<TARGET_OBJECTS:signet_containers>)
add_dependencies(signet_options signet_containers)
