#!/usr/bin/env bash
# A second clone takes all its compiled files from ccache, also those that use a precompiled header.
#
#     tests/tidy/shared_cache_test.sh COMPILER
set -euo pipefail

command -v ccache >/dev/null || {
  echo "skipped: ccache is not installed"
  exit 4
}
tree=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
folder=$(cd -- "$(mktemp -d)" && pwd -P)
trap 'rm -rf "$folder"' EXIT
unset CCACHE_DISABLE CMAKE_CXX_COMPILER_LAUNCHER
export CCACHE_DIR=$folder/cache

# The name of a wrapper does not tell ccache which compiler it is.
printf '#!/bin/sh\nexec "%s" "$@"\n' "$1" >"$folder/c++"
chmod +x "$folder/c++"

# Prints the number of files that were compiled, and of those that came from the cache.
build_clone() { # NAME DATE
  mkdir "$folder/$1"
  cd "$folder/$1"
  cat >CMakeLists.txt <<CMAKE
cmake_minimum_required(VERSION 4.4)
project(small CXX)
include("$tree/cmake/SignetOptions.cmake")
add_library(small small.cpp)
target_link_libraries(small PRIVATE signet::options)
target_precompile_headers(small PRIVATE <cstddef>)
CMAKE
  echo 'std::size_t one() { return 1; }' >small.cpp
  cmake -S . -B build -G Ninja -DCMAKE_CXX_COMPILER="$folder/c++" >&2
  # Clones are of different ages, and ccache stores nothing that was made from files of this very second.
  find . -name 'cmake_pch.*' -exec touch -d "$2" {} + -o -name small.cpp -exec touch -d "$2" {} +
  ccache --zero-stats >&2
  cmake --build build >&2
  ccache --print-stats | awk '$1 == "cache_miss" { missed = $2 } $1 ~ /_cache_hit$/ { found += $2 } END { print missed, found }'
}

counts="$(build_clone first '2 days ago'), $(build_clone second '1 day ago')"
[[ $counts == '2 0, 0 2' ]] || {
  echo "FAILED: the two clones compiled and found '$counts' files, and not '2 0, 0 2'" >&2
  exit 1
}
