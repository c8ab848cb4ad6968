# shellcheck shell=bash
# ./dev device-test: from packages to voting on a board, in a container that really boots systemd.
# This file makes the container; what is done in it is in device_steps.sh, device_upgrade.sh, device_earlier.sh,
# device_readme.sh, device_daily.sh, device_archive.sh and device_remote.sh.
# Sourced by ./dev, which sets root.
: "${root:?}" "${package_names:?}"

device_work=    # scratch folder of one test: a tmpfs
device_disk=    # the container's root: the rootfs below, this test's changes above
device_arch=    # Debian's name
device_release= # of Debian: bookworm, trixie
device_installed= # the release of Debian that it begins with
device_from=    # revision whose packages are installed first; "" for the present ones alone
device_daily=   # "yes": only the test of daily use
device_readme=  # "yes": only the test of the README
device_archive= # architecture of the archive that is installed; "" for the packages
device_empty=   # "yes": only the test of the archive in an empty root
device_rootfs=  # the system that is booted, never changed
device_nspawn=  # process that holds the container, as long as it runs
device_leader=  # the container's first process
device_name=    # of the container and of its control groups
device_network= # the network namespace that it shares; "" for one of its own
device_slow=1   # how much longer waits may be than natively

device_foreign() { [[ $device_arch != "$(dpkg --print-architecture)" ]]; }

# Runs a command in the container.
inside() { # COMMAND...
  nsenter -t "$device_leader" -m -u -i -n -p -C -r -w -- env -i LC_ALL=C.UTF-8 \
    DEBIAN_FRONTEND=noninteractive PATH=/usr/local/bin:/usr/bin:/usr/sbin:/bin:/sbin "$@"
}

# Dependencies of our packages, without versions and without our own packages. Of alternatives, the first.
dependencies_of_packages() { # DEB...
  local deb
  for deb in "$@"; do dpkg-deb -f "$deb" Depends; done |
    tr ',' '\n' | sed -E 's/^ *//; s/[ (|].*//' | grep -v '^signet' | sort -u
}

# Installs only the libraries that the packages depend on. The archive needs none.
make_rootfs() {
  local packages=()
  device_rootfs=$root/build/rootfs-$device_installed-$device_arch
  [[ -n $device_archive ]] || mapfile -t packages < <(dependencies_of_packages "$root/build/packages/$device_arch"/*.deb)
  SIGNET_SUITE=$device_installed quietly "Debian $device_installed for $device_arch" "$device_rootfs.log" \
    "$root/tools/mkrootfs.sh" "$device_arch" "$device_rootfs" "${packages[@]}"
}

mount_device() {
  device_work=$(mktemp -d /tmp/signet-device.XXXXXX)
  device_name=$(basename "$device_work" | tr '.' '-')
  device_disk=$device_work/disk
  mount -t tmpfs -o size=2G,mode=755 "$device_name" "$device_work"
  mkdir "$device_work/above" "$device_work/work" "$device_disk"
  mount -t overlay "$device_name" "$device_disk" -o \
    "lowerdir=$device_rootfs,upperdir=$device_work/above,workdir=$device_work/work"
}

unmount_device() {
  local hierarchy
  [[ -n $device_work ]] || return 0
  # Processes that were just killed may still hold it.
  umount "$device_disk" "$device_work" 2>/dev/null || umount -l "$device_work" 2>/dev/null || true
  rmdir "$device_work" 2>/dev/null || true
  for hierarchy in $(device_hierarchies); do
    find "$hierarchy/$device_name" -depth -type d -exec rmdir {} + 2>/dev/null || true
  done
  device_work=
}

# Control groups of version 1 beside an own one of version 2, or version 2 alone.
device_hierarchies() {
  local folder
  for folder in /sys/fs/cgroup/systemd /sys/fs/cgroup/unified; do
    if [[ -d $folder ]]; then say "$folder"; fi
  done
}

# Runs in separate control groups, because systemd-nspawn would change those of this shell.
hold_container() {
  local hierarchy network=(--private-network)
  if [[ -n $device_network ]]; then network=("--network-namespace-path=$device_network"); fi
  for hierarchy in $(device_hierarchies); do
    mkdir -p "$hierarchy/$device_name"
    printf '%s' "$BASHPID" >"$hierarchy/$device_name/cgroup.procs"
  done
  # systemd 256 and later boot with control groups of version 2 alone.
  if [[ $device_release != bookworm ]]; then export SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1; fi
  exec systemd-nspawn -q -D "$device_disk" --boot --register=no --keep-unit \
    --machine="$device_name" --hostname=board "${network[@]}" --resolv-conf=off --timezone=off \
    --console=pipe </dev/null >>"$root/build/device-$device_arch.console.log" 2>&1
}

boot_device() {
  local started
  started=$(now_ms)
  hold_container &
  device_nspawn=$!
  # "degraded" under qemu: some units of systemd itself do not work there.
  if ! eventually 120 boot_is_over || container_ended; then
    fail "systemd did not come up in the container; it said: $(tail -n 5 "$root/build/device-$device_arch.console.log")"
  fi
  say "  systemd is up after $(seconds_since "$started")"
}

# systemd-nspawn's only child, in the end: the first one makes the container and leaves.
find_leader() {
  device_leader=$(awk '{ print $1 }' "/proc/$device_nspawn/task/$device_nspawn/children" 2>/dev/null)
  [[ -n $device_leader ]]
}

boot_is_over() { container_ended || system_is_up; }

system_is_up() {
  local state
  find_leader || return
  state=$(inside systemctl is-system-running 2>/dev/null || true)
  [[ $state == running || $state == degraded ]]
}

# Ends the container with poweroff or reboot. Its disk remains.
leave_device() { # COMMAND
  inside systemctl "$1" >/dev/null 2>&1 || true
  eventually 90 container_ended || fail "the container did not end ($1)"
  wait "$device_nspawn" 2>/dev/null || true
  device_nspawn=
}

container_ended() { ! kill -0 "$device_nspawn" 2>/dev/null; }

# Removes the container in any case.
end_device() {
  trap - EXIT INT TERM
  stop_serving
  if [[ -n $device_nspawn ]]; then
    # The container's first process takes all others with it.
    if find_leader; then kill -KILL "$device_leader" 2>/dev/null || true; fi
    kill -TERM "$device_nspawn" 2>/dev/null || true
    wait "$device_nspawn" 2>/dev/null || true
    device_nspawn=
  fi
  unmount_device
  forget_emulator
}

# Repeats a command until it succeeds or the time is up.
eventually() { # SECONDS COMMAND...
  local end=$(($(now_ms) + $1 * device_slow * 1000))
  shift
  until "$@"; do
    (($(now_ms) < end)) || return 1
    sleep 0.1
  done
}

read_device_options() { # [ARCH] [--release RELEASE] [--from REVISION] [--readme] [--daily] [--archive] [--empty-root]
  local archive=''
  device_arch=amd64
  device_release=bookworm
  while (($# > 0)); do
    case $1 in
      amd64 | arm64 | armhf | armv6) device_arch=$1 ;;
      --archive) archive=yes ;;
      --empty-root) archive=yes device_empty=yes ;;
      --readme) device_readme=yes ;;
      --daily) device_daily=yes ;;
      --release | --from)
        [[ -n ${2:-} ]] || fail_usage "$1 needs a value"
        if [[ $1 == --from ]]; then device_from=$2; else device_release=$2; fi
        shift
        ;;
      *) fail_usage "./dev device-test takes amd64, arm64, armhf or armv6, --release, --from, --readme, --daily, --archive and" \
        "--empty-root, not '$1'" ;;
    esac
    shift
  done
  [[ $device_release =~ ^(bookworm|trixie)$ ]] || fail_usage "--release is bookworm or trixie, not '$device_release'"
  [[ $device_from =~ ^[A-Za-z0-9._-]*$ ]] || fail_usage "--from takes the name of a revision, not '$device_from'"
  if [[ -n $archive || $device_arch == armv6 ]]; then device_archive=$device_arch; fi
  # Like Raspberry Pi OS on these boards, the container has the libraries of armhf.
  device_arch=${device_arch/armv6/armhf}
  [[ -z $device_archive || -z $device_from$device_readme ]] || fail_usage "--from and --readme are for packages, not for the archive"
}

# Makes the packages and the container's disk. An archive is first tested without a container.
prepare_device() {
  require_packaging_system
  [[ $(system_field ID) == debian ]] ||
    fail "./dev device-test takes the container's packages from this system's sources, which must be Debian's"
  ((EUID == 0)) || fail "./dev device-test boots a container, which needs root: sudo ./dev device-test"
  need_packages device
  # The owner's own key must not sign the packages of a test.
  export XDG_DATA_HOME=$root/build/device-keys
  run_cross "${device_archive:-$device_arch}" --no-tests
  trap end_device EXIT
  trap 'exit 130' INT
  trap 'exit 143' TERM
  if device_foreign; then
    device_slow=4
    register_emulator "$device_arch"
  fi
  if [[ -n $device_archive && -z $device_daily ]]; then test_empty_root; fi
  [[ -z $device_empty ]] || return 0
  device_installed=$device_release
  if [[ -n $device_from ]]; then
    make_earlier_packages
    device_installed=$(release_of_earlier)
  fi
  make_rootfs
  : >"$root/build/device-$device_arch.console.log"
  mount_device
}

renew_device() {
  stop_serving
  unmount_device
  mount_device
}

run_device_test() { # see read_device_options()
  read_device_options "$@"
  prepare_device
  if [[ -n $device_from ]]; then
    test_upgrade_from
  elif [[ -n $device_readme ]]; then
    test_readme
  elif [[ -z $device_empty ]]; then
    if [[ -z $device_daily ]]; then
      if [[ -n $device_archive ]]; then
        test_archive
      else
        test_device
        renew_device
        test_readme
      fi
      renew_device
    fi
    test_daily_use
  fi
  end_device
}
