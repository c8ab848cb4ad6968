# shellcheck shell=bash
# ./dev cross: a sysroot, a cross build, its tests under qemu-user, packages. Sourced by ./dev, which sets root.
: "${root:?}"

# Packages for the sysroot: the -dev packages of the table, Catch2, and the C and C++ libraries in the version of the
# cross compiler.
sysroot_packages() { # TRIPLET
  local version
  version=$("$1-g++" -dumpversion)
  say "libc6-dev" "libstdc++-${version%%.*}-dev"
  packages_of build test | grep -E -e '-dev$' -e '^catch2$'
}

make_sysroot() { # ARCH
  local packages triplet=aarch64-linux-gnu
  [[ $1 == arm64 ]] || triplet=arm-linux-gnueabihf
  read -rd '' -a packages < <(sysroot_packages "$triplet") || true
  quietly "sysroot for $1" "$root/build/sysroot-$1.log" \
    "$root/tools/mksysroot.sh" "$1" "$root/build/sysroot-$1" "${packages[@]}"
}

# Checksum of the programs, their tests and the files that tests read, without the results of packaging.
sum_of_programs() { # ARCH
  {
    find "$root/build/$1" -name _CPack_Packages -prune -o -type f -perm -u+x \
      \( -name 'test_*' -o -name 'signet*' \) ! -name '*.*' -exec sha256sum {} +
    find "$root"/{tests,jobs,docs,schemas,tools/paper} "$root"/{agent,coordinator,cli}/deploy "$root"/*.md \
      -type f ! -name '*.pyc' -exec sha256sum {} +
  } | sort | sha256sum
}

# Skips tests that have passed with the same programs, because they take minutes under qemu.
test_once() { # ARCH [CTEST ARGUMENT...]
  local passed=$root/build/$1/passed sum
  sum=$(sum_of_programs "$1")
  if (($# == 1)) && [[ -f $passed && $(<"$passed") == "$sum" ]]; then
    say "these programs passed their tests before ('./dev cross $1 -- -j2' runs them again)"
    return
  fi
  run_ctest "$@"
  if (($# == 1)); then say "$sum" >"$passed"; fi
}

# Builds only the tests of core/kernels for a board, and runs them under qemu.
run_neon() { # [ARCH]
  local arch=${1:-arm64}
  if (($# > 1)) || [[ ! $arch =~ ^(arm64|armhf)$ ]]; then fail_usage "./dev neon takes arm64 or armhf"; fi
  if [[ $(uname -m) =~ ^(aarch64|arm) ]]; then
    arch=dev # The kernels of this machine are the NEON ones.
  elif ! is_bookworm; then
    dev_in_bookworm "$(groups_of_preset "$arch")" neon "$arch"
    return
  fi
  need_packages_of_preset "$arch"
  if [[ $arch != dev ]]; then make_sysroot "$arch"; fi
  build_preset "$arch" test_kernels
  run_ctest "$arch" -R '^kernels:'
}

build_packages() { # ARCH TESTS [CTEST ARGUMENT...]
  local arch=$1 tests=$2
  shift 2
  need_packages_of_preset "$arch"
  need_packages package
  if [[ $arch != amd64 ]]; then make_sysroot "$arch"; fi
  if [[ $tests == yes ]]; then
    build_preset "$arch"
    test_once "$arch" "$@"
  else
    build_preset "$arch" signet_packages
  fi
  package "$arch"
}

run_cross() { # ARCH [--no-tests] [--repository DIR] [--key KEY] [-- CTEST ARGUMENT...]
  local arch=${1:-} tests=yes repository='' key='' options=()
  case $arch in
    amd64 | arm64 | armhf) ;;
    *) fail_usage "./dev cross takes amd64, arm64 or armhf" ;;
  esac
  shift
  while (($# > 0)); do
    case $1 in
      --no-tests) tests=no ;;
      --repository | --key)
        [[ -n ${2:-} ]] || fail_usage "$1 needs a value"
        if [[ $1 == --key ]]; then key=$2; else repository=$(absolute_path "$2"); fi
        shift
        ;;
      --)
        shift
        break
        ;;
      *) break ;;
    esac
    shift
  done
  [[ -z $key || -n $repository ]] || fail_usage "--key is for --repository DIR"
  require_packaging_system
  if is_bookworm; then
    build_packages "$arch" "$tests" "$@"
  else
    [[ $tests == yes ]] || options=(--no-tests)
    dev_in_bookworm "$(groups_of_preset "$arch") package" cross "$arch" "${options[@]}" -- "$@"
  fi
  if [[ -n $repository ]]; then add_to_repository "$arch" "$repository" "$key"; fi
}
