# shellcheck shell=bash
# Starts programs of other architectures like native ones while a test runs. Sourced by ./dev, which sets root.
: "${root:?}"

readonly emulator_folder=$root/build/emulator
readonly emulator_register=/proc/sys/fs/binfmt_misc

emulator_entry= # name of this test's registration; "" without one

# The kernel takes the latest registration that fits. "F": it keeps the emulator open, so that a container needs none.
# "O": it hands on the program's open file, because systemd starts its helper without a name.
register_emulator() { # ARCH
  local name=qemu-arm magic mask
  [[ $1 == arm64 ]] && name=qemu-aarch64
  need_packages emulator
  quietly "emulator for $1" "$root/build/emulator.log" on_bookworm "$root/tools/mkemulator.sh" "$emulator_folder"
  mountpoint -q "$emulator_register" || mount -t binfmt_misc binfmt_misc "$emulator_register"
  IFS=: read -r _ _ _ _ magic mask _ <"$emulator_folder/usr/share/qemu/binfmt.d/$name.conf"
  emulator_entry=signet-$name-$$
  printf ':%s:M::%s:%s:%s:OPF' "$emulator_entry" "$magic" "$mask" "$emulator_folder/usr/bin/$name" \
    >"$emulator_register/register"
  arch-test "$1" >/dev/null || fail "programs of $1 do not start here"
}

forget_emulator() {
  if [[ -n $emulator_entry && -e $emulator_register/$emulator_entry ]]; then
    printf -- -1 >"$emulator_register/$emulator_entry"
  fi
  emulator_entry=
}
