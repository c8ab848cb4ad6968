# shellcheck shell=bash
# Packages and images are built on Debian 12 (bookworm), the oldest system that they must run on. Other systems get one
# in build/rootfs-bookworm. Sourced by ./dev, which sets root.
: "${root:?}" "${tools_folder:?}"

readonly bookworm_rootfs=$root/build/rootfs-bookworm

is_bookworm() { [[ $(system_field ID) == debian && $(system_field VERSION_CODENAME) == bookworm ]]; }

require_packaging_system() {
  has_apt || fail "packages and images are built on Debian, Ubuntu or a system derived from them, and this is" \
    "$(system_field PRETTY_NAME). Use the Containerfile; see docs/building.md, Building for boards in a container."
  [[ $(dpkg --print-architecture) =~ ^(amd64|arm64)$ ]] ||
    fail "packages and images are built on an x86-64 or arm64 machine, and this one is $(dpkg --print-architecture)." \
      "'./dev build' makes programs for this machine."
}

# Variables that sudo would drop, as NAME=VALUE, one a line. A proxy of this system's apt serves the other apt as well.
variables_for_bookworm() {
  local name http_proxy=${http_proxy:-}
  [[ -n $http_proxy ]] || eval "$(apt-config shell http_proxy Acquire::http::Proxy)"
  for name in http_proxy https_proxy no_proxy SIGNET_JOBS SIGNET_GIVES_BACK SUDO_UID CCACHE_DISABLE SOURCE_DATE_EPOCH; do
    if [[ -n ${!name:-} ]]; then say "$name=${!name}"; fi
  done
  say "CCACHE_DIR=$root/build/ccache"
}

# The tree, and its parts that may be elsewhere: build/ can be a link or a mount, and .git that of another work tree.
folders_for_bookworm() {
  say "$root"
  realpath "$root/build"
  if [[ -f $root/.git ]]; then (cd "$root" && realpath "$(git rev-parse --git-common-dir)"); fi
}

enter_bookworm() { # USER:GROUP COMMAND...
  local folders variables
  mapfile -t folders < <(folders_for_bookworm)
  mapfile -t variables < <(variables_for_bookworm)
  as_root "$root/tools/enter-rootfs.sh" "$bookworm_rootfs" "$1" "${folders[@]}" -- "${variables[@]}" "${@:2}"
}

# Signet's packages quote the copyright files of the libraries that they contain.
bookworm_has_notices() { [[ -e $bookworm_rootfs/usr/share/doc/dpkg/copyright ]]; }

make_bookworm() {
  local variables
  need_packages bookworm
  mapfile -t variables < <(variables_for_bookworm)
  quietly "Debian 12 for building packages, in build/rootfs-bookworm" "$bookworm_rootfs.log" \
    as_root "${variables[@]}" SIGNET_SECURITY=yes "$root/tools/mkrootfs.sh" "$(dpkg --print-architecture)" \
    "$bookworm_rootfs" git ca-certificates
}

install_in_bookworm() { # PACKAGE...
  enter_bookworm 0:0 apt-get -q update || say "the package lists did not load; trying with those that are here"
  enter_bookworm 0:0 dpkg --configure -a && # after an installation that was interrupted
    enter_bookworm 0:0 DEBIAN_FRONTEND=noninteractive apt-get -q -y install "$@" &&
    enter_bookworm 0:0 apt-get clean
}

# Like need_packages(), for the commands of on_bookworm().
need_packages_on_bookworm() { # GROUP...
  local packages missing
  if is_bookworm; then
    need_packages "$@"
    return
  fi
  require_packaging_system
  require_sudo "packages are built in a Debian 12 in build/rootfs-bookworm, and only root can enter it"
  # The CMake of this system may need its newer libraries. ./dev finds this one there, too.
  install_tool "$tools_folder" cmake
  bookworm_has_notices || make_bookworm
  mapfile -t packages < <(packages_of "$@" | sort -u)
  mapfile -t missing < <(DPKG_ADMINDIR=$bookworm_rootfs/var/lib/dpkg missing_of "${packages[@]}")
  ((${#missing[@]} > 0)) || return 0
  quietly "installing ${#missing[@]} of Debian's packages in build/rootfs-bookworm" "$root/build/packages.log" \
    install_in_bookworm "${missing[@]}"
}

# Runs a command as the present user, on this system if it is Debian 12.
on_bookworm() { # COMMAND...
  if is_bookworm; then "$@"; else enter_bookworm "$EUID:$(id -g)" "$@"; fi
}

dev_in_bookworm() { # 'GROUP...' COMMAND [ARGUMENT...]
  local groups
  read -ra groups <<<"$1"
  need_packages_on_bookworm "${groups[@]}"
  on_bookworm ./dev "${@:2}"
}
