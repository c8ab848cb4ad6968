# shellcheck shell=bash
# ./dev cross: a sysroot, a cross build, its tests under qemu-user, packages and an archive. Sourced by ./dev, which
# sets root.
: "${root:?}"

triplet_of() { # ARCH
  case $1 in
    amd64) say x86_64-linux-gnu ;;
    arm64) say aarch64-linux-gnu ;;
    armhf) say arm-linux-gnueabihf ;;
    armv6) say arm-linux-gnueabi ;;
  esac
}
debian_name_of() { say "${1/armv6/armel}"; } # ARCH

# The words before a program of ARCH that make this machine run it, one a line.
emulator_of() { # ARCH
  case $1 in
    arm64) printf '%s\n' qemu-aarch64-static ;;
    armhf) printf '%s\n' qemu-arm-static ;;
    armv6) printf '%s\n' qemu-arm-static -cpu arm1176 ;;
  esac
}

# Packages for the sysroot: the -dev packages of the table, Catch2, the C++ library of Debian 12's compiler,
# and for the archive the module that resolves names with mDNS.
sysroot_packages() {
  say libstdc++-12-dev libnss-mdns
  packages_of build test | grep -E -e '-dev$' -e '^catch2$'
}

# That of amd64 is not used for building. It has the libraries of the archive, and those that the packages may need.
make_sysroot() { # ARCH
  local packages
  read -rd '' -a packages < <(sysroot_packages) || true
  quietly "sysroot for $1" "$root/build/sysroot-$1.log" \
    "$root/tools/mksysroot.sh" "$(debian_name_of "$1")" "$root/build/sysroot-$1" "${packages[@]}"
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
    say "these programs passed their tests before ('./dev cross $1 -- -j4' runs them again)"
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

build_packages() { # ARCH all|no-tests|agent-only [CTEST ARGUMENT...]
  local arch=$1 scope=$2
  shift 2
  need_packages_of_preset "$arch"
  need_packages package
  make_sysroot "$arch"
  case $scope in
    all)
      build_preset "$arch"
      test_once "$arch" "$@"
      package "$arch"
      ;;
    no-tests)
      build_preset "$arch" signet_packages
      package "$arch"
      ;;
    agent-only)
      build_preset "$arch" signet_installed_agent
      package_agent "$arch"
      ;;
  esac
}

run_cross() { # ARCH [--no-tests | --agent-only] [--repository DIR] [--key KEY] [-- CTEST ARGUMENT...]
  local arch=${1:-} scope=all repository='' key='' has_key='' only='' options=(--laid-key)
  case $arch in
    amd64 | arm64 | armhf | armv6) ;;
    *) fail_usage "./dev cross takes amd64, arm64, armhf or armv6" ;;
  esac
  shift
  while (($# > 0)); do
    case $1 in
      --no-tests) [[ $scope == agent-only ]] || scope=no-tests ;;
      --agent-only) scope=agent-only only=signet-agent ;;
      --laid-key) has_key=yes ;; # Only for the call below, whose system does not see the owner's key.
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
  [[ $arch != armv6 || -z $repository$key ]] || fail_usage "armv6 has an archive, and no packages for a repository"
  [[ $arch != armv6 || -z $only ]] || fail_usage "armv6 has one archive with all programs; use --no-tests instead of --agent-only"
  require_packaging_system
  [[ $arch != amd64 || $(dpkg --print-architecture) == amd64 ]] || fail "packages for amd64 are built on an x86-64 machine"
  if is_bookworm; then require_tool cmake; fi
  if [[ -z $has_key ]] && wants_packages "$arch"; then lay_public_key "$arch" "$key"; fi
  if is_bookworm; then
    build_packages "$arch" "$scope" "$@"
  else
    [[ $scope == all ]] || options+=("--$scope")
    dev_in_bookworm "$(groups_of_preset "$arch") package" cross "$arch" "${options[@]}" -- "$@"
  fi
  if [[ -n $repository ]]; then add_to_repository "$arch" "$repository" "$key" "$only"; fi
}
