#!/usr/bin/env bash
# What ./dev does on each system before it builds. The system's commands are replaced, so nothing is installed.
set -euo pipefail

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
root=$(mktemp -d)
caller_folder=$root
trap 'rm -rf "$root"' EXIT
unset SIGNET_PACKAGES CXX
# shellcheck source=tools/dev/common.sh
source "$tree/tools/dev/common.sh"
# shellcheck source=tools/dev/tools.sh
source "$tree/tools/dev/tools.sh"
# shellcheck source=tools/dev/packages.sh
source "$tree/tools/dev/packages.sh"
# shellcheck source=tools/dev/bookworm.sh
source "$tree/tools/dev/bookworm.sh"
# shellcheck source=tools/dev/build.sh
source "$tree/tools/dev/build.sh"
# shellcheck source=tools/dev/test.sh
source "$tree/tools/dev/test.sh"
# shellcheck source=tools/dev/cross.sh
source "$tree/tools/dev/cross.sh"

declare -A system
use_system() { # ID CODENAME GLIBC [ARCH]
  system=([ID]=$1 [VERSION_CODENAME]=$2 [PRETTY_NAME]="$1 $2" [glibc]=$3 [arch]=${4:-amd64})
}
system_field() { say "${system[$1]}"; }
has_apt() { [[ ${system[ID]} != fedora ]]; }
getconf() { say "glibc ${system[glibc]}"; }
dpkg() { if [[ $1 == --print-architecture ]]; then say "${system[arch]}"; else command dpkg "$@"; fi; }
missing_of() { printf '%s\n' "$@"; }
require_sudo() { :; }
quietly() { "${@:3}"; }

declare -A has=([gcc]=16 [clang]='' [cmake]=4.4.0 [node]=26.0.0)
c++() { printf '%s\n' "#define __GNUC__ ${has[gcc]}" ${has[clang]:+"#define __clang_major__ ${has[clang]}"}; }
cmake() { [[ -n ${has[cmake]} ]] && say "cmake version ${has[cmake]}"; }
node() { say "v${has[node]}"; }
micromamba() { mkdir -p "$4" && say "step: conda-forge ${*: -1}"; }

install_packages() { say "step: install here $*"; }
as_root() { say "step: as root $*"; }
enter_bookworm() { say "step: in bookworm as $*"; }
make_sysroot() { say "step: sysroot $*"; }
build_preset() { say "step: build $*"; }
package() { say "step: package $*"; }
wants_packages() { [[ $1 != armv6 ]]; }
lay_public_key() { say "step: key $1"; }
add_to_repository() { say "step: repository $*"; }

expect_lines() { # TEXT PATTERN...: lines match in this order
  local rest=$1 pattern line
  for pattern in "${@:2}"; do
    line=$(grep -nE -m 1 -e "$pattern" <<<"$rest") || fail "no line '$pattern' in its place: $1"
    rest=$(tail -n "+$((${line%%:*} + 1))" <<<"$rest")
  done
}
expect_refusal() { # PATTERN COMMAND...
  local said
  if said=$("${@:2}" 2>&1); then fail "'${*:2}' was not refused: $said"; fi
  expect_lines "$said" "$1"
  [[ $said != *step:* ]] || fail "'${*:2}' was refused too late: $said"
}

jobs_with() ( # FREE_KB, on eight processors
  unset SIGNET_JOBS
  say "MemAvailable: $1 kB" >"$root/meminfo"
  # shellcheck disable=SC2317  # jobs_at_once calls them
  nproc() { say 8; } && awk() { command awk "$1" "$root/meminfo"; }
  jobs_at_once
)
said=$(for free in 900000 1100000 3200000 20000000; do jobs_with $free; done)
[[ $said == 1138 ]] || fail "the numbers of compilers are $said"

use_system debian bookworm 2.36
said=$(run_cross arm64 --no-tests)
expect_lines "$said" 'install here .*g\+\+-12 .*g\+\+-aarch64' 'sysroot arm64' 'build arm64 signet_packages' 'package arm64'
[[ $said != *bookworm* ]] || fail "Debian 12 builds in another Debian 12: $said"

# A tool that is too old is named before anything is installed. Packages need no new compiler.
has[gcc]=15
expect_refusal "needs GCC 16 or Clang 22, and this machine has GCC 15. './dev tools' installs it" run_build release
expect_refusal 'has GCC 15' run_programs
expect_lines "$(run_cross amd64 --no-tests)" 'install here .*g\+\+-12' 'build amd64'
has+=([gcc]=4 [clang]=21)
expect_refusal 'has Clang 21' run_build release
has[clang]=22
expect_lines "$(run_build release)" 'build release'
has[cmake]=3.25.1
expect_refusal 'needs CMake 4.4, and this machine has CMake 3.25.1. .* https://cmake.org' run_cross arm64
has[cmake]=''
expect_refusal 'needs CMake 4.4, and this machine has none' run_build release
has+=([cmake]=4.10.1 [node]=24.9.0)
expect_lines "$(run_build release)" 'build release'
expect_refusal 'needs Node.js 26, and this machine has Node.js 24.9.0' require_tool node

# ./dev tools installs only what is too old.
# shellcheck disable=SC2119  # It takes no arguments.
said=$(run_tools 2>&1) || true
expect_lines "$said" 'Clang 22' 'CMake 4.10.1' 'conda-forge nodejs=26$'
[[ $(grep -c step: <<<"$said") == 1 && -L $tools_folder/bin/npm ]] || fail "./dev tools did not install Node.js alone: $said"

# The Debian 12 of another system gets a CMake that runs there.
use_system debian trixie 2.41
expect_lines "$(run_cross arm64)" 'conda-forge cmake=4.4$' 'in bookworm as .* ./dev cross arm64'

# Only the installation runs as root, and the repository is signed outside, where the user's keys are.
for other in 'debian trixie 2.41' 'ubuntu noble 2.39' 'raspbian bookworm 2.36'; do
  read -ra words <<<"$other"
  use_system "${words[@]}"
  said=$(run_cross armhf --no-tests --repository packages)
  expect_lines "$said" 'install here mmdebstrap debian-archive-keyring gpg$' 'as root .*mkrootfs.sh amd64 ' \
    'in bookworm as 0:0 .* install .*g\+\+-arm-linux-gnueabihf.* lintian' \
    "in bookworm as $EUID:$(id -g) ./dev cross armhf --laid-key --no-tests --\$" "repository armhf $root/packages"
  [[ $said != *'step: build'* ]] || fail "$other builds packages with its own compiler: $said"
done
expect_lines "$(run_cross arm64 --agent-only --no-tests)" ' ./dev cross arm64 --laid-key --agent-only --$'
expect_refusal 'armv6 has one archive' run_cross armv6 --agent-only
expect_lines "$(run_cross arm64 --agent-only --repository packages)" 'key arm64' ' --laid-key ' 'repository arm64 .* signet-agent$'
expect_lines "$(run_cross amd64 -- -R vote)" ' ./dev cross amd64 --laid-key -- -R vote$'

# A Debian 12 that exists is kept, unless it lacks the copyright files from which packages take their notices.
mkdir -p "$bookworm_rootfs/usr/share/doc/dpkg"
expect_lines "$(run_cross amd64 --no-tests)" 'as root .*mkrootfs.sh amd64 ' ' ./dev cross amd64 --laid-key --no-tests --$'
touch "$bookworm_rootfs/usr/share/doc/dpkg/copyright"
[[ $(run_cross amd64 --no-tests) != *mkrootfs.sh* ]] || fail "a complete Debian 12 is made again"
rm -r "$bookworm_rootfs"

# Ubuntu 26.04 has no qemu-user-static, so only the Debian 12 may install it.
use_system ubuntu resolute 2.43
uname() { say x86_64; }
for command in 'run_build arm64' 'run_tests armhf' 'run_neon'; do
  said=$($command)
  expect_lines "$said" 'in bookworm as 0:0 .* install .*qemu-user'
  if grep 'install here .*qemu' <<<"$said"; then fail "$command installs qemu on Ubuntu"; fi
done

use_system ubuntu noble 2.39
expect_lines "$(run_build release)" 'install here .* libjpeg-dev ' 'build release'
use_system ubuntu jammy 2.35
expect_refusal 'ubuntu jammy is too old .* Ubuntu 24.04 .* Containerfile' run_build release
use_system fedora 42 2.41
expect_refusal 'fedora 42 is not Debian.*SIGNET_PACKAGES=skip: libc6-dev binutils' run_build release
expect_refusal 'this is fedora 42' run_cross arm64
expect_lines "$(SIGNET_PACKAGES=skip run_build release)" 'build release'
use_system debian trixie 2.41 arm64
said=$(run_cross arm64)
expect_lines "$said" 'as root .*mkrootfs.sh arm64 ' ' ./dev cross arm64 --laid-key --$'
[[ $said != *g++-aarch64* ]] || fail "an arm64 machine installs a cross compiler for arm64: $said"
expect_lines "$(run_cross armhf)" 'install .*g\+\+-arm-linux-gnueabihf'
expect_refusal 'amd64 are built on an x86-64 machine' run_cross amd64
use_system debian trixie 2.41 armhf
expect_refusal 'x86-64 or arm64 machine, and this one is armhf' run_cross arm64

put_command() { # NAME TEXT
  mkdir -p "$root/bin"
  printf '#!/bin/sh\n%s\n' "$2" >"$root/bin/$1"
  chmod +x "$root/bin/$1"
}
put_command uname 'echo Darwin'
expect_refusal 'this is Darwin .* on macOS plain CMake' env PATH="$root/bin:$PATH" "$tree/dev" demo

# The real apt lists a repository of Debian and one of another vendor with the same code name.
codename=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
mkdir -p "$root"/apt/{lists/partial,apt.conf.d}
printf 'Dir::State "%s"; Dir::Cache "%s"; Dir::Etc "%s"; APT::Sandbox::User "root";\n' \
  "$root/apt" "$root/apt" "$root/apt" >"$root/apt.conf"
add_source() { # VENDOR
  local suite=$root/$1/dists/$codename index
  index=main/binary-$(command dpkg --print-architecture)/Packages
  mkdir -p "$(dirname "$suite/$index")"
  printf 'Package: a\nVersion: 1\nArchitecture: all\n' >"$suite/$index"
  printf 'Origin: %s\nCodename: %s\nComponents: main\nSHA256:\n %s %s %s\n' "$1" "$codename" \
    "$(sha256sum <"$suite/$index" | cut -d ' ' -f 1)" "$(stat -c %s "$suite/$index")" "$index" >"$suite/Release"
  say "deb [trusted=yes] file:$root/$1 $codename main" >>"$root/apt/sources.list"
  apt-get -qq update 2>"$root/apt.log" || fail "$(<"$root/apt.log")"
}
export APT_CONFIG=$root/apt.conf
add_source Other
expect_refusal 'apt knows no server of Debian' "$tree/tools/debian-sources.sh" sid
add_source Debian
said=$("$tree/tools/debian-sources.sh" sid)
[[ $said == "deb file:$root/Debian/ sid main" ]] || fail "the sources of sid are: $said"
