# shellcheck shell=bash
# ./dev build, ./dev check32, ./dev test. Sourced by ./dev, which sets root.
: "${root:?}"

readonly presets='dev release unity asan parsers tsan fuzz bench amd64 arm64 armhf armv6'

require_preset() {
  [[ " $presets " == *" $1 "* ]] || fail_usage "unknown preset '$1'; there are: $presets"
}

groups_of_preset() {
  case $1 in
    dev) say build dev test ;;
    release) say build ;;
    asan | parsers | tsan | fuzz) say build test asan ;;
    bench) say build test bench ;;
    arm64 | armhf | armv6) say build test "$1" qemu ;;
    *) say build test ;;
  esac
}

# Deletes a build folder that was configured before the tree was moved or copied.
configured_here() { # PRESET
  local folder=$root/build/$1
  [[ -f $folder/build.ninja && ! $root/CMakePresets.json -nt $folder/build.ninja ]] &&
    grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$root" "$folder/CMakeCache.txt"
}

run_in_root() { (cd "$root" && "$@"); }

configure_preset() { # PRESET
  configured_here "$1" && return
  local fresh=()
  [[ -f $root/build/$1/CMakeCache.txt ]] && fresh=(--fresh)
  quietly "configuring $1" "$root/build/$1.configure.log" \
    run_in_root cmake --preset "$1" "${fresh[@]}"
}

# The packages must be installed.
build_preset() { # PRESET [TARGET...]
  local preset=$1
  shift
  [[ $preset != parsers ]] || set -- parser_tests
  configure_preset "$preset"
  quietly "building $preset" "$root/build/$preset.build.log" \
    cmake --build "$root/build/$preset" -j "$(jobs_at_once)" ${@:+--target "$@"}
}

need_packages_of_preset() {
  local groups
  read -ra groups <<<"$(groups_of_preset "$1")"
  need_packages "${groups[@]}"
}

run_build() {
  (($# <= 1)) || fail_usage "./dev build takes one preset; there are: $presets"
  local preset=${1:-release}
  require_preset "$preset"
  [[ $preset =~ ^(amd64|arm64|armhf|armv6)$ ]] && {
    run_cross "$preset" --no-tests
    return
  }
  need_packages_of_preset "$preset"
  build_preset "$preset"
}

run_programs() {
  (($# == 0)) || fail_usage "./dev programs takes nothing"
  need_packages build dev
  build_preset dev signet_programs
  say "to use signet, signet-coordinator and signet-agent in this shell:"
  say "  export PATH=$(printf '%q:' "$root"/build/dev/{cli,coordinator,agent})\$PATH"
}

# The commands that compile the programs, without files to write and this processor's flags.
commands_to_check() {
  ninja -C "$root/build/release" -t commands signet-agent signet-coordinator signet |
    sed -nE '/ -c /!d
      /_?avx[0-9]*\.cpp$/d
      s/^.* ([^ ]*\+\+) +-/\1 -/
      s/ -Winvalid-pch -include [^ ]+//
      s/ -(MT|MF|o) [^ ]+//g
      s/ -(MD|m[^ ]+)//g
      p'
}

# Only reads the code, as -m32 needs no more than an empty file where the C library for 32 bits is not installed.
check_for_32_bits() {
  local headers=$root/build/headers32 triplet version
  triplet=$(g++ -print-multiarch)
  version=$(g++ -dumpversion)
  mkdir -p "$headers/gnu"
  : >"$headers/gnu/stubs-32.h"
  cd "$root/build/release" || return
  commands_to_check |
    xargs -d '\n' -P "$(jobs_at_once)" -I '{}' bash -c "{} -m32 -msse2 -fsyntax-only -Werror -D_FILE_OFFSET_BITS=64 \
      -isystem '$headers' -isystem '/usr/include/$triplet/c++/$version' -isystem '/usr/include/$triplet'"
}

# 32-bit boards have sizes of 32 bits, for which the compiler rejects conversions that it accepts here.
run_check32() {
  (($# == 0)) || fail_usage "./dev check32 takes nothing"
  if [[ $(dpkg --print-architecture) != amd64 ]]; then
    say "./dev check32 wants an x86-64 machine; on this one, ./dev build compiles for it"
    return
  fi
  need_packages build
  build_preset release  # for generated sources
  quietly "checking the programs for 32-bit boards" "$root/build/check32.log" check_for_32_bits
}

run_tests() {
  local preset=dev complete=''
  if (($# > 0)) && [[ $1 != -- && $1 != --complete ]]; then
    preset=$1
    shift
  fi
  if [[ ${1:-} == --complete ]]; then
    complete=yes
    shift
  fi
  if (($# > 0)); then
    [[ $1 == -- ]] || fail_usage "arguments for ctest stand after --: ./dev test $preset -- $*"
    shift
  fi
  require_preset "$preset"
  case $preset in
    release | bench | fuzz) fail_usage "the preset $preset has no tests; ./dev test uses dev" ;;
    amd64 | arm64 | armhf | armv6)
      [[ -z $complete ]] || fail_usage "--complete is not for the preset $preset"
      run_cross "$preset" "$@"
      return
      ;;
  esac
  need_packages_of_preset "$preset"
  if [[ -n $complete ]]; then need_packages demo lint pip readers torch; fi
  build_preset "$preset"
  run_ctest "$preset" "$@"
}

# The same test is among those of ./dev test, which skips it where the readers are not installed.
run_onnx() {
  (($# == 0)) || fail_usage "./dev onnx takes nothing"
  need_packages build test readers
  build_preset dev test_onnx
  /usr/bin/python3 "$root/tests/core/onnx/readers_test.py" "$root/build/dev/tests/core/onnx/test_onnx"
}

# Prints the skipped tests whose output has no reason after "skipped: ", or one that is not expected. Catch2 wraps lines.
unexpected_skips() { # EXPECTED_REASONS LOG OUTPUT_OF_TESTS
  awk '
    function judge(   count, parts, i, reason, known) {
      if (!(name in skipped)) return
      gsub(/[ \t]+/, " ", output)
      count = split(output, parts, "skipped: ")
      for (i = 2; i <= count; ++i) {
        known = 0
        for (reason in expected) if (index(parts[i], reason) == 1) known = 1
        if (!known) { skipped[name] = " (" substr(parts[i], 1, 70) ")"; return }
      }
      if (count > 1) delete skipped[name]
    }
    FILENAME == ARGV[1] { if (/^[^#]/) expected[$0] = 1; next }
    FILENAME == ARGV[2] {
      if (sub(/^[ \t]*[0-9]+ - /, "") && sub(/ \(Skipped\)$/, "")) skipped[$0] = ""
      next }
    sub(/^[0-9]+\/[0-9]+ Test: /, "") { name = $0; next }
    /^Output:$/ { output = ""; next }
    /^<end of output>$/ { judge(); next }
    name in skipped { output = output " " $0 }
    END { for (name in skipped) print "unexpected skip: " name skipped[name] }' "$@"
}

# Runs the tests of a built preset; the last line printed counts them. If the caller has set `complete`, an unexpected
# skip is a failure.
run_ctest() { # PRESET [CTEST ARGUMENT...]
  local preset=$1 started skips code=0 log=$root/build/$1.ctest.log
  shift
  started=$(now_ms)
  say "testing $preset"
  (cd "$root" && ctest --preset "$preset" --output-on-failure -j 2 "$@") 2>&1 |
    tee "$log" | show_only_failures || code=${PIPESTATUS[0]}
  say "tested in $(seconds_since "$started"); every test is in ${log#"$root"/}"
  if [[ -n ${complete:-} ]]; then
    skips=$(unexpected_skips "$root/tests/expected_skips.txt" "$log" "$root/build/$preset/Testing/Temporary/LastTest.log")
    if [[ -n $skips ]]; then
      say "$skips"
      say "add a missing package to tools/dev/packages.sh, or a limit of this machine to tests/expected_skips.txt"
      code=1
    fi
  fi
  count_tests "$log" "$code"
}

# A passing test is a line in the log and a dot here.
show_only_failures() {
  awk '
    /^ *[0-9]+\/[0-9]+ Test +#[0-9]+: .* Passed +[0-9.]+ sec$/ {
      printf "."; fflush(); if (++dots % 100 == 0) print ""; next }
    /^ *Start +[0-9]+: / || /^Test project / || /^Preset / { next }
    dots % 100 { print ""; dots = 0 }
    { print; fflush() }'
}

# ctest ends with "99% tests passed, 1 tests failed out of 200" and, below it, the names of tests
# that did not run, those skipped with "(Skipped)"; the line above counts these among the 200, not
# among the failed. A test may print such lines as well: the last ones count.
summary_of() { # LOG -> TOTAL FAILED SKIPPED
  awk '
    /^[0-9]+% tests passed, [0-9]+ tests? failed out of [0-9]+$/ {
      failed = $4; total = $NF; skipped = 0 }
    /^[ \t]*[0-9]+ - .* \(Skipped\)$/ { ++skipped }
    END { print total + 0, failed + 0, skipped + 0 }' "$1"
}

count_tests() { # LOG CODE
  local total failed skipped line
  read -r total failed skipped < <(summary_of "$1")
  line="$((total - failed - skipped)) passed, $failed failed"
  if ((skipped > 0)); then line+=", $skipped skipped"; fi
  if ((total == skipped)); then warn "no test ran"; fi
  say "$line"
  # ctest may fail for another reason as well: then its exit code counts.
  ((total > skipped && failed == 0 && $2 == 0))
}
