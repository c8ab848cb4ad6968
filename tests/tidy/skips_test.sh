#!/usr/bin/env bash
# The end of ./dev test, with a real ctest and tests that only pass, fail, or print why they are skipped.
set -euo pipefail

tree=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
root=$(mktemp -d) caller_folder=$PWD
trap 'rm -rf "$root"' EXIT
# shellcheck source=tools/dev/common.sh
source "$tree/tools/dev/common.sh"
# shellcheck source=tools/dev/build.sh
source "$tree/tools/dev/build.sh"
# shellcheck source=tools/dev/test.sh
source "$tree/tools/dev/test.sh"

mkdir "$root/tests"
ln -s "$tree/tools" "$root/tools"
cp "$tree/tests/expected_skips.txt" "$root/tests"
cat >"$root/CMakePresets.json" <<'JSON'
{"version": 6, "configurePresets": [{"name": "dev", "generator": "Ninja", "binaryDir": "build/dev"}],
 "testPresets": [{"name": "dev", "configurePreset": "dev"}]}
JSON
cat >"$root/CMakeLists.txt" <<'CMAKE'
cmake_minimum_required(VERSION 4.4)
project(skips NONE)
enable_testing()
add_test(NAME passes COMMAND true)
function(add_skip name output)
  add_test(NAME "a: ${name}" COMMAND sh -c "printf '${output}'; exit 4")
  set_tests_properties("a: ${name}" PROPERTIES SKIP_RETURN_CODE 4)
endfunction()
add_skip("machine (x, y)" "warning:\\n  skipped: mounting a small\\n  disk needs a privilege\\n")
add_skip(package "skipped: No module named torch\\n")
add_skip(both "skipped: only root can do it\\nskipped: there is no MQTT broker\\n")
add_skip(silent "")
add_test(NAME boasts COMMAND sh -c "echo '100% tests passed out of 9'; exit 1")
add_test(NAME unbuilt COMMAND no_such_program)
CMAKE
run_in_root cmake --preset dev >/dev/null

expect() { # CODE LAST_LINE UNEXPECTED_SKIPS CTEST_ARGUMENT...
  local code=0 output
  output=$(run_ctest dev "${@:4}" 2>&1) || code=$?
  [[ $code == "$1" && $(tail -n 1 <<<"$output") == "$2" && $(grep -c '^unexpected skip: a: ' <<<"$output") == "$3" ]] ||
    fail "expected $*, but the exit code is $code after:"$'\n'"$output"
}

expect 0 '1 passed, 0 failed' 0 -R passes
expect 0 '1 passed, 0 failed, 4 skipped' 0 -E 'boasts|unbuilt'
expect 1 '1 passed, 2 failed, 4 skipped' 0
expect 1 '0 passed, 0 failed, 1 skipped' 0 -R machine
expect 1 '0 passed, 0 failed' 0 -R nothing
complete=yes
expect 0 '1 passed, 0 failed, 1 skipped' 0 -R 'passes|machine'
for name in package both silent; do
  expect 1 '1 passed, 0 failed, 2 skipped' 1 -R "passes|machine|$name"
done
echo "unexpected skips fail"
