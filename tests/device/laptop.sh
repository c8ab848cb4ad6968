# shellcheck shell=bash
# ./dev laptop-test: a user with sudo runs the README's commands in a new Debian 13, and repeats them after a commit.
# Sourced by ./dev, which sets root.
: "${root:?}" "${package_names:?}"

readonly laptop_system=$root/build/rootfs-laptop
readonly laptop_home=$laptop_system/home/owner
readonly laptop_logs=$root/build/laptop
# The compiler's caches of the laptop and of its Debian 12, which are all that one test leaves to the next.
readonly laptop_caches=(.cache/ccache signet/build/ccache)

in_laptop() { "$root/tools/enter-rootfs.sh" "$laptop_system" 0:0 "$laptop_logs" -- "$@"; } # COMMAND...

# A login, so that the user has no sbin in the PATH, and Debian's umask of 002. runuser would not set that umask.
as_laptop_owner() { in_laptop su --login owner -c "cd signet && $1"; } # COMMAND

laptop_step() { # ROUND COMMAND
  quietly "  $2" "$laptop_logs/$1-$(tr -cs 'a-z0-9\n' - <<<"${2#./dev }").log" as_laptop_owner "$2"
}

move_laptop_caches() { # FROM TO
  local cache
  for cache in "${laptop_caches[@]}"; do
    [[ -d $1/$cache ]] || continue
    mkdir -p "$(dirname "$2/$cache")"
    mv "$1/$cache" "$2/$cache"
  done
}

# It has only what a user needs to get the sources and to call sudo, and the tools that ./dev tools would install.
make_laptop() {
  mkdir -p "$laptop_logs"
  rm -f "$laptop_logs"/*.log
  move_laptop_caches "$laptop_home" "$laptop_logs/caches"
  rm -rf "$laptop_system"
  SIGNET_SUITE=trixie SIGNET_SECURITY=yes quietly "a new Debian 13 in ${laptop_system#"$root"/}" "$laptop_logs/system.log" \
    "$root/tools/mkrootfs.sh" amd64 "$laptop_system" sudo git ca-certificates
  in_laptop useradd --create-home --shell /bin/bash owner
  say 'owner ALL=(ALL) NOPASSWD: ALL' >"$laptop_system/etc/sudoers.d/owner"
  (umask 002 && git clone --quiet --no-local "$root" "$laptop_home/signet")
  move_laptop_caches "$laptop_logs/caches" "$laptop_home"
  install_tool "$laptop_home/signet/build/tools" compiler
  install_tool "$laptop_home/signet/build/tools" cmake
  in_laptop chown -R owner: /home/owner
}

# The README copies the package by a pattern, which must therefore match only the new one.
expect_one_package() { # ARCH NAME VERSION
  local files=("$laptop_home/signet/build/packages/$1/$2"_*.deb)
  [[ ${files[*]##*/} == "$2_$3_$1.deb" ]] || fail "the laptop has ${files[*]##*/}, and should have only $2_$3_$1.deb"
}

use_laptop() { # ROUND
  local commands command name version
  mapfile -t commands < <(sed -nE 's/^(\.\/dev [^#]*[^# ]).*/\1/p' "$laptop_home/signet/README.md")
  ((${#commands[@]} > 0)) || fail "the README has no commands of ./dev"
  for command in "${commands[@]}" './dev programs' './dev cross amd64 --no-tests --repository ~/signet-packages' \
    'sudo apt-get install -y ./build/packages/amd64/*.deb'; do
    laptop_step "$1" "$command"
  done
  version=$(as_laptop_owner './dev version')
  expect_one_package arm64 signet-agent "$version"
  for name in $package_names; do
    [[ $(as_laptop_owner "$name --version") == *"$version"* ]] || fail "the laptop's $name does not have the version $version"
  done
  [[ -z $(as_laptop_owner 'git status --porcelain') ]] || fail "the commands have changed the sources"
}

run_laptop_test() {
  local started
  (($# == 0)) || fail_usage "./dev laptop-test takes nothing"
  [[ $(dpkg --print-architecture 2>/dev/null) == amd64 ]] || fail "./dev laptop-test needs Debian or Ubuntu on an x86-64 machine"
  ((EUID == 0)) || fail "./dev laptop-test enters a system of its own, which needs root: sudo ./dev laptop-test"
  git -C "$root" diff --quiet HEAD || warn "the laptop gets a clone, which lacks the changes that are not committed"
  need_packages trixie
  started=$(now_ms)
  make_laptop
  say "the first time:"
  use_laptop first
  as_laptop_owner "git -c user.name=owner -c user.email=owner@example.org commit --quiet --allow-empty -m 'Raise the version'"
  say "after a new commit:"
  use_laptop again
  say "laptop test on Debian 13: passed in $(seconds_since "$started")"
}
