#!/usr/bin/env bash
# enter-rootfs.sh DIR USER:GROUP FOLDER... -- [NAME=VALUE...] COMMAND...
#
# Runs a command in the system in DIR (mkrootfs.sh), as the user and group with these numbers, with the variables given
# and this machine's network. Each FOLDER of this machine has the same path there, and the command starts in the first.
# Needs root. The mounts are in a namespace of their own, and end with the command.
set -euo pipefail

if (($# < 5)); then
  echo "usage: $0 DIR USER:GROUP FOLDER... -- [NAME=VALUE...] COMMAND..." >&2
  exit 2
fi
if [[ -z ${SIGNET_OWN_MOUNTS:-} ]]; then SIGNET_OWN_MOUNTS=1 exec unshare --mount "$0" "$@"; fi
umask_of_caller=$(umask)
umask 022
dir=$1 user=${2%:*} group=${2#*:} start=$3
shift 2

# Some programs refuse to run for a user without a name.
if ! cut -d : -f 3 "$dir/etc/passwd" | grep -x "$user" >/dev/null; then
  echo "user$user:*:$user:$group::/tmp:/bin/sh" >>"$dir/etc/passwd"
fi
# Packages that are installed there start no services.
printf '#!/bin/sh\nexit 101\n' >"$dir/usr/sbin/policy-rc.d"
chmod 755 "$dir/usr/sbin/policy-rc.d"
# systemd-analyze needs this folder, and an ordinary user cannot create it.
mkdir -p "$dir/run/systemd"

mount --bind "$dir" "$dir"
mount -t tmpfs tmpfs "$dir/tmp"
for folder in /dev /proc /sys; do mount --rbind "$folder" "$dir$folder"; done
# A laptop's name servers change with its network.
for file in /etc/hosts /etc/resolv.conf; do
  [[ -e $file ]] || continue
  if [[ -L $dir$file ]]; then rm -f "$dir$file"; fi
  touch "$dir$file"
  mount --bind -o ro "$file" "$dir$file"
done
while [[ $1 != -- ]]; do
  mkdir -p "$dir$1"
  mount --bind "$1" "$dir$1"
  shift
done
shift

# Not chroot, in which the kernel refuses the user namespaces that some tests make.
mkdir -p "$dir/.host"
pivot_root "$dir" "$dir/.host"
hash -r
umount --lazy /.host
cd "$start"
umask "$umask_of_caller"
exec env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin setpriv --reuid "$user" --regid "$group" --clear-groups \
  env LC_ALL=C.UTF-8 HOME=/tmp "$@"
