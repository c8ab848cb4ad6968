# shellcheck shell=bash
# ./dev build, ./dev programs, ./dev commands. Sourced by ./dev, which sets root.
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
    amd64) say build boards test ;;
    arm64 | armhf | armv6) say build boards test "$1" qemu ;;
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
