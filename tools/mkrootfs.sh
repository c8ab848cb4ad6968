#!/bin/sh
# mkrootfs.sh ARCH DIR PACKAGE...
#
# Makes a small Debian with systemd in DIR, with the packages given: what ./dev device-test boots, and ./dev cross and
# ./dev trixie build in. SIGNET_SUITE names another suite than bookworm, and SIGNET_SECURITY=yes adds its security updates.
# Needs root, mmdebstrap and, for a foreign architecture, qemu-user registered with the kernel (binfmt_misc).
#
# It takes the machine's own servers of Debian. A machine without any, such as Ubuntu, needs debian-archive-keyring for
# the default ones. Nothing outside DIR is changed.
#
# A second run finds its packages installed and does nothing. It replaces a system that lacks their copyright files, from
# which Signet's packages take their notices.
set -eu
umask 022

if [ $# -lt 2 ]; then
  echo "usage: $0 ARCH DIR PACKAGE...   (ARCH is a Debian architecture: amd64, arm64, armhf)" >&2
  exit 2
fi
arch=$1
dir=$2
shift 2
suite=${SIGNET_SUITE:-bookworm}
fresh=$dir.new

has_all() { # PACKAGE...
  [ -e "$dir/var/lib/dpkg/status" ] || return 1
  # Under their names, or as what another package provides: "libx (= 1.2), liby".
  names=$(dpkg-query --admindir="$dir/var/lib/dpkg" -W -f '${Package}, ${Provides}\n' |
    tr ',' '\n' | sed 's/^ *//; s/ .*//')
  for package in "$@"; do
    printf '%s\n' "$names" | grep -qxF "$package" || return 1
  done
}

if [ -e "$dir/usr/share/doc/dpkg/copyright" ] && has_all systemd dbus "$@"; then
  echo "mkrootfs: $arch: $dir is up to date"
  exit 0
fi
# The index of security updates may lack an architecture, and a system that is thrown away after a test needs none.
# Addresses of local files, such as a list of mirrors, would not work in the new system.
if ! list=$("$(dirname "$0")/debian-sources.sh" "$suite" ${SIGNET_SECURITY:+--security} | grep -E '^deb https?:'); then
  echo "mkrootfs: using the default servers of mmdebstrap"
  list=--keyring=/usr/share/keyrings/debian-archive-keyring.gpg
fi
packages=$(printf '%s,' systemd systemd-sysv dbus procps "$@")
rm -rf "$fresh"
IFS='
'
# shellcheck disable=SC2086  # a source for each line
set -- $list
# Nothing in a container that is thrown away must survive a power cut of this machine.
mmdebstrap --architectures="$arch" --variant=minbase --include="${packages%,}" \
  --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/locale/*' --aptopt='APT::Install-Recommends "false"' \
  "$suite" "$fresh" "$@"
rm -rf "$dir"
mv "$fresh" "$dir"
echo "mkrootfs: $arch: $(du -sh "$dir" | cut -f1) in $dir"
