#!/usr/bin/env bash
# The check of ./dev check32, with the real compiler and the project's options, on a small repository.
set -euo pipefail

command -v g++-12 >/dev/null || {
  echo "skipped: g++-12 is not installed"
  exit 4
}
tree=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export HOME=$folder GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org
export GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org

fail() {
  printf 'FAILED: %s\n%s\n' "$1" "$output" >&2
  exit 1
}
configure() { cmake -S . -G Ninja -DCMAKE_EXPORT_COMPILE_COMMANDS=ON "$@" >/dev/null; }
check() { # FILES_WITH_ERRORS ARGUMENT...
  local code=0
  configure -B build
  output=$(/usr/bin/python3 -B "$tree/tools/dev/check32.py" --build build "${@:2}" 2>&1) || code=$?
  [[ $(sed -nE 's#^(.*/)?([a-z_]+\.[ch]pp):.* error: .*#\2#p' <<<"$output" | sort -u | xargs) == "$1" ]] ||
    fail "the errors are not in '$1'"
  ((code == (${#1} > 0))) || fail "exit code $code"
}
narrowing() { echo "inline std::size_t $1(std::uint64_t line) { return line; }"; } # FUNCTION

mkdir -p "$folder"/small/{core,tests}
cd "$folder/small"
echo '/build*/' >.gitignore
cat >CMakeLists.txt <<CMAKE
cmake_minimum_required(VERSION 4.4)
project(small CXX)
if(DEFINED POINTER_BYTES)
  set(CMAKE_SIZEOF_VOID_P \${POINTER_BYTES})
endif()
include("$tree/cmake/SignetCompiler.cmake")
include("$tree/cmake/SignetOptions.cmake")
include_directories(\${PROJECT_SOURCE_DIR})
link_libraries(signet::options signet::warnings)
file(GLOB core core/*.cpp)
add_library(core \${core})
add_library(tests tests/one_test.cpp)
CMAKE
printf '#pragma once\n#include <cstddef>\n#include <cstdint>\n' >core/sizes.hpp
echo '#include "core/sizes.hpp"' | tee core/{one,two}.cpp >tests/one_test.cpp
narrowing in_old_file >>core/two.cpp
git init -q
git add -A
git commit -qm base
git tag base

check '' --since base
check two.cpp
narrowing in_test >>tests/one_test.cpp
check '' --since base
narrowing in_header >>core/sizes.hpp
check sizes.hpp --since base
git checkout -q core
narrowing in_commit >>core/one.cpp
git commit -qam second
{ echo '#include "core/sizes.hpp"' && narrowing in_new_file; } >core/new.cpp
check 'new.cpp one.cpp' --since base

# Equal names in two sources are no error.
echo 'static int same = 1; int* first = &same;' >core/one.cpp
echo 'static int same = 2; int* second = &same;' >core/new.cpp
check '' --since base

# Boards have only the part of C++23 that their compiler has.
printf '#include <expected>\nstd::expected<int, int> known;\n' >core/one.cpp
printf '#include <ranges>\n#include <vector>\nauto all = std::ranges::to<std::vector>(std::views::iota(0, 3));\n' >core/new.cpp
check new.cpp --since base

# That compiler is refused for all but boards.
output=$(CXX=g++-12 configure -B build_old 2>&1) && fail "GCC 12 is accepted"
[[ $output == *'needs GCC 16 or Clang 22'* ]] || fail "the refusal of GCC 12 does not name the remedy"
CXX=g++-12 configure -B build_old -DSIGNET_FOR_BOARDS=ON

configure -B build32 -DPOINTER_BYTES=4
output=$(grep '"command"' build32/compile_commands.json)
! grep -qv -e -D_FILE_OFFSET_BITS=64 <<<"$output" || fail "a source of a 32-bit build has 32-bit file offsets"
echo "a narrowing on 32 bits is found"
