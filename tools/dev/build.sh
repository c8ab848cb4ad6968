# shellcheck shell=bash
# ./dev build, ./dev programs, ./dev check32. Sourced by ./dev, which sets root.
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

run_build() { # [PRESET [TARGET...]]
  local preset=${1:-release}
  require_preset "$preset"
  [[ $preset =~ ^(amd64|arm64|armhf|armv6)$ ]] && {
    (($# == 1)) || fail_usage "./dev build $preset makes the packages, and takes no targets"
    run_cross "$preset" --no-tests
    return
  }
  need_packages_of_preset "$preset"
  build_preset "$preset" "${@:2}"
}

run_programs() {
  (($# == 0)) || fail_usage "./dev programs takes nothing"
  need_packages build dev
  build_preset dev signet_programs
  say "to use signet, signet-coordinator and signet-agent in this shell:"
  say "  export PATH=$(printf '%q:' "$root"/build/dev/{cli,coordinator,agent})\$PATH"
}

run_commands() {
  local page
  (($# == 0)) || fail_usage "./dev commands takes nothing"
  need_packages build dev
  build_preset dev signet_programs
  page=$("$root/tools/commands-page.sh" "$root/build/dev")
  say "$page" >"$root/docs/commands.md"
}

# The commands that compile the programs, without files to write and this processor's flags.
commands_to_check() {
  ninja -C "$root/build/release" -t commands signet-agent signet-coordinator signet |
    sed -nE '/ -c /!d
      /_?avx[0-9]*\.cpp$/d
      /cmake_pch\.hxx\.cxx$/d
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
