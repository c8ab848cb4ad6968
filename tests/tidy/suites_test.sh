#!/usr/bin/env bash
# What ./dev test builds and runs, with a real CMake and ctest, and a project whose targets and tests write their names.
set -euo pipefail

tree=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
export SIGNET_PACKAGES=skip
unset SUDO_UID

cd "$root"
mkdir -p tools docs core/vote/inner tests/{core/vote,core/voters,system}
cp "$tree/dev" .
cp "$tree"/tests/{suites.cmake,expected_skips.txt} tests
ln -s "$tree/tools/dev" tools/dev
ln -s "$tree/tests/device" tests/device
for folder in core/vote core/voters system; do
  echo "echo \"\$1\" >>'$root/ran'; [[ \$1 != \"\${BROKEN:-}\" ]]" >"tests/$folder/test.sh"
done
cat >CMakePresets.json <<'JSON'
{"version": 6, "configurePresets": [{"name": "dev", "generator": "Ninja", "binaryDir": "build/dev"}],
 "testPresets": [{"name": "dev", "configurePreset": "dev"}]}
JSON
printf '%s\n' 'cmake_minimum_required(VERSION 4.4)' 'project(suites NONE)' 'enable_testing()' 'add_subdirectory(tests)' >CMakeLists.txt
cat >tests/CMakeLists.txt <<'CMAKE'
set(signet_test_seconds 60)
set(signet_real_time_folders system)
include(suites.cmake)
function(add name folder)
  add_custom_target(${name} ALL COMMAND echo ${name} >> ${PROJECT_SOURCE_DIR}/built)
  signet_add_script(${name} ${folder}/test.sh ${name} ${ARGN} NEEDS ${name})
endfunction()
add(a core/vote)
add(b core/vote SLOW REAL_TIME)
add(c core/voters)
add(d system LONG)
CMAKE

expect() { # CODE TESTS TEXT ARGUMENT...
  local code=0 output
  : >"$root/built" && : >"$root/ran"
  output=$("$root/dev" test "${@:4}" 2>&1) || code=$?
  [[ $code == "$1" && $(sort "$root/built" | xargs) == "$2" && $(sort "$root/ran" | xargs) == "${RAN:-$2}" && $output == *"$3"* ]] && return
  printf '%s\n' "expected $*, but the exit code is $code after:" "$output"
  head "$root/built" "$root/ran"
  exit 1
}

expect 0 'a c' $'\n  core/vote system\n2 passed, 0 failed'
BROKEN=c expect 1 'a c' '1 passed, 1 failed'
expect 0 'a b c d' '4 passed' --complete
expect 0 'a b c d' '4 passed' dev
expect 0 'a b' '2 passed' core/vote
expect 0 'a b c' '3 passed' ./tests/core/
expect 0 'a b' 'core/vote/inner is tested with tests/core/vote' core/vote/inner
(cd core/vote && expect 0 'a b' '2 passed' .)
expect 2 '' 'docs has no tests' docs
expect 2 '' "'core/veto' is no folder" core/veto
expect 2 '' 'one folder or preset' core/vote system
RAN='b b b d d d' expect 0 'b d' $'\n......\n' --repeat 3 --load 0
RAN='b b' expect 0 'b' '1 passed, 0 failed' core --repeat 2 --load 1
RAN='b d d d' BROKEN=b expect 1 'b d' '1 passed, 1 failed' --repeat 3 --load 0
expect 2 '' 'core/voters has no tests of real time' core/voters --repeat 2
expect 2 '' "--repeat is ''" --repeat
expect 2 '' 'only for the preset dev' asan --repeat 2
expect 2 '' '--load needs --repeat' --load 2
echo 'add(e system)' >>tests/CMakeLists.txt
expect 0 'd e' '2 passed' system
echo "each suite builds and runs its own tests"
