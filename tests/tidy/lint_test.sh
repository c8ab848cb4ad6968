#!/usr/bin/env bash
# The checks of ./dev lint, with the real clang-tidy and mypy, on a small repository with deliberate findings.
set -euo pipefail

for tool in clang-tidy-22 /usr/bin/mypy; do
  command -v "$tool" >/dev/null || {
    echo "skipped: $tool is not installed"
    exit 4
  }
done
tree=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export HOME=$folder XDG_CACHE_HOME=$folder/cache GIT_AUTHOR_NAME=test GIT_AUTHOR_EMAIL=test@example.org
export GIT_COMMITTER_NAME=test GIT_COMMITTER_EMAIL=test@example.org

fail_with_output() {
  printf 'FAILED: %s\n%s\n' "$1" "$output" >&2
  exit 1
}
has() { grep -qE -- "$1" <<<"$output" || fail_with_output "no '$1'"; }
lacks() { ! grep -qE -- "$1" <<<"$output" || fail_with_output "unexpected '$1'"; }
tidy() { # EXPECTED_CODE ARGUMENT...
  local code=0
  cmake -S . -B build -G Ninja -DCMAKE_EXPORT_COMPILE_COMMANDS=ON >/dev/null
  output=$(/usr/bin/python3 "$tree/tools/dev/tidy.py" --since base --build build "${@:2}" 2>&1) || code=$?
  ((code == $1)) || fail_with_output "exit code $code, expected $1"
}

mkdir -p "$folder"/first/{core,tests,tools}
cd "$folder/first"
cp "$tree"/{.clang-tidy,mypy.ini} .
echo /build/ >.gitignore
cat >CMakeLists.txt <<'CMAKE'
cmake_minimum_required(VERSION 4.4)
project(small CXX)
include_directories(${PROJECT_SOURCE_DIR})
file(GLOB core core/*.cpp)
file(GLOB tests tests/*.cpp)
add_library(core ${core})
add_library(tests ${tests})
CMAKE
echo 'int one();' >core/one.hpp
printf '#include "core/one.hpp"\nint one() { return 1; }\n' >core/one.cpp
echo 'int two() { return 2; }' >core/two.cpp
echo 'int OldName() { return 3; }  // This file is older than the check, and is only moved.' >core/old.cpp
echo 'int OldTest() { return 4; }' >tests/old_test.cpp
echo 'def old(x): return x' >tools/old.py
git init -q
git add -A
git commit -qm base
git tag base

# Findings of several commits and of new files: in a header, of the analyzer, in a test, outside the build.
git mv core/old.cpp core/moved.cpp
sed -i '1i #include "core/one.hpp"' core/moved.cpp
echo 'int more() { return 5; }' >>tests/old_test.cpp
echo 'int InHeader();' >>core/one.hpp
git commit -qam second
echo 'int share(int all) { int parts = 0; return all > 1 ? all / parts : 0; }' >>core/two.cpp
git commit -qam third
git commit -q --allow-empty -m fourth
echo 'int clean() { return 6; }' >core/clean.cpp
echo 'int NewTest() { return 7; }' >tests/new_test.cpp
echo 'int NotBuilt() { return 8; }' >tools/not_built.cpp
for passed in 0 1; do
  tidy 1
  has "on 5 files, $passed of which passed"
  has 'one.hpp:2:.*InHeader'
  has 'two.cpp:2:.*Division by zero'
  has 'new_test.cpp:1:.*NewTest'
  has 'not_built.cpp:1:.*NotBuilt'
  lacks 'OldName|OldTest'
done

sed -i 's/InHeader/in_header/; s/parts = 0/parts = 2/; s/NewTest/new_test/; s/NotBuilt/not_built/' core/* tests/* tools/*
tidy 0
git add -A
git commit -qm fifth

git clone -q . ../second
cd ../second
tidy 0
has 'on 5 files, 5 of which passed'
tidy 0 --fresh
has 'on 5 files, 0 of which passed'
tidy 1 core
has OldName

# Without a cache, the lines of a release have passed, also if the checks have changed. Its changed lines are checked.
echo 'int seven() { return 7; }' >>core/moved.cpp
echo '# changed' >>.clang-tidy
XDG_CACHE_HOME=$folder/empty tidy 0 --released HEAD
has 'on 6 files, 5 of which passed'
echo 'int NewName() { return 7; }' >>core/moved.cpp
XDG_CACHE_HOME=$folder/empty tidy 1 --released HEAD
has 'moved.cpp:4:.*NewName'
lacks OldName
git checkout -q .

# No file of a unit that does not compile has passed.
echo '#include "core/missing.hpp"' >core/a.cpp
echo 'int Unseen() { return 9; }' >core/b.cpp
tidy 1
rm core/a.cpp
tidy 1
has Unseen

# Sources with equal names of their own are checked alone.
echo 'static int own() { return 1; } int a() { return own(); }' >core/a.cpp
echo 'static int own() { return 2; } int b() { return own(); }' >core/b.cpp
tidy 0

echo '# changed' >>.clang-tidy
mkdir "$folder/bin"
# shellcheck disable=SC2016  # the text of a script
printf '#!/bin/sh\n[ "$1" = --version ] || { sleep "${FAKE_S:-0}"; exit "$FAKE_CODE"; }\n' >"$folder/bin/clang-tidy-22"
chmod +x "$folder/bin/clang-tidy-22"
FAKE_CODE=139 PATH=$folder/bin:$PATH tidy 1
has 'ended with 139'
FAKE_CODE=0 FAKE_S=2 PATH=$folder/bin:$PATH tidy 1 --seconds 1
has ' 0 of which passed'
has 'the time was up before clang-tidy checked'
tidy 0
has ' 0 of which passed'

root=$PWD caller_folder=$PWD
# shellcheck source=tools/dev/common.sh
source "$tree/tools/dev/common.sh"
# shellcheck source=tools/dev/build.sh
source "$tree/tools/dev/build.sh"
# shellcheck source=tools/dev/check.sh
source "$tree/tools/dev/check.sh"
git tag "$tidy_since" base
git tag "$types_since" base
printf 'import old\ndef new(x): return old.old(x)\n' >tools/new.py
printf 'def untyped(x): return x\ncount: int = "one"\n' >tests/new.py
if output=$(check_types 2>&1); then fail_with_output 'mypy passed'; fi
has 'tools/new.py:2: error: Function is missing a type annotation'
has 'tests/new.py:2: error: Incompatible types'
lacks 'old.py|tests/new.py:1'
echo "lint finds what is new"
