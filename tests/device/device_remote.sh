# shellcheck shell=bash disable=SC2016  # the shell in the container expands these
# ./dev upgrade-test: `signet upgrade` with real packages. The laptop and each board are containers that boot systemd,
# and share one network. Sourced by ./dev, which sets root.
: "${root:?}" "${device_arch?}" "${device_work?}" "${device_disk?}" "${device_leader?}" "${device_installed?}" "${device_release?}" "${device_network?}"

readonly remote_boards='east:amd64 north:arm64 west:amd64'
readonly machine_variables=(device_{work,disk,arch,rootfs,nspawn,leader,name,slow,network})
declare -A machines=()
present_machine='' remote_scratch='' remote_version=''

# Makes the functions of device.sh work on this container.
use_machine() { # NAME
  [[ -z $present_machine ]] || machines[$present_machine]=$(declare -p "${machine_variables[@]}" | sed 's/^declare --/declare -g/')
  present_machine=$1
  eval "${machines[$1]:-}"
}

end_machines() {
  local name
  use_machine laptop
  for name in "${!machines[@]}"; do
    use_machine "$name"
    end_device
  done
  rm -rf "$remote_scratch"
}

start_machine() { # NAME ARCH [NETWORK]
  use_machine "$1"
  device_arch=$2 device_work='' device_nspawn='' device_network=${3:-} device_slow=1
  if device_foreign; then device_slow=4; fi
  make_rootfs
  mount_device
  furnish_device
  lay_drop_ins
  mkdir "$device_disk/etc/systemd/system/signet-upgrade.service.d"
  printf '[Service]\nEnvironment=SIGNET_TRIAL_S=%d\n' $((15 * device_slow)) >"$device_disk/etc/systemd/system/signet-upgrade.service.d/test.conf"
  boot_device
}

on_laptop() { use_machine laptop && in_home "$@"; } # TEXT COMMANDS
upgrade_says() { inside signet upgrade | grep -E "^$1 .*$2" >/dev/null; } # BOARD PATTERN

expect_upgrade() { # BOARD PATTERN
  use_machine laptop
  eventually 300 upgrade_says "$@" && return
  inside signet upgrade >&2
  use_machine "$1"
  inside journalctl -u signet-upgrade -u signet-rollback -n 60 --no-pager -o short-monotonic >&2
  device_fail "$1 does not come to '$2'"
}

# Adds the agent with a later version to a repository, after a shell command has changed its unpacked files.
add_later_agent() { # REPOSITORY ARCH SUFFIX [COMMAND]
  local tree=$remote_scratch/tree package_tree=$remote_scratch/later deb
  rm -rf "$tree" "$package_tree"
  deb=$(package_tree='' package_file "$2" signet-agent)
  dpkg-deb -R "$deb" "$tree"
  sed -i "s/^Version: .*/Version: $remote_version+$3/" "$tree/DEBIAN/control"
  run_in "$tree" bash -euc "${4:-}"
  mkdir -p "$package_tree/build/packages/$2"
  dpkg-deb -Zgzip -z1 -b --root-owner-group "$tree" "$package_tree/build/packages/$2" >/dev/null
  log_repository add_to_repository "$2" "$1" '' signet-agent
}

laptop_folder() { use_machine laptop && folder=$device_disk/root/$1; } # NAME; sets folder

# The board has its first version, a sound dpkg, and an agent that waits for a run.
expect_unharmed() { # BOARD
  use_machine "$1"
  expect "$1 has another version" [ "$(installed_version signet-agent)" = "$(dpkg-deb -f "$(package_file "$device_arch" signet-agent)" Version)" ]
  expect "dpkg has work left on $1" [ -z "$(inside dpkg --audit)" ]
  expect "files of $1 differ from its package" [ -z "$(inside dpkg -V signet-agent | grep -v ' /usr/share/')" ]
  expect_soon "the agent of $1 does not work" 60 status_says signet-agent 'waiting for a run'
}

step_remote_fleet() {
  local board network token
  begin_step "a laptop and three boards, which get their packages as in the README"
  start_machine laptop amd64
  cp "$(package_file amd64 signet)" "$(package_file amd64 signet-coordinator)" "$device_disk/srv/"
  run_in "$remote_scratch" /usr/bin/python3 "$root/examples/pumps/make_data.py"
  cp -r "$remote_scratch/logs" "$device_disk/root/"
  in_home "the coordinator does not start" "apt-get install -y /srv/*.deb; $(commands_of docs/boards.md coordinator | tail -n +2)"
  network=/proc/$device_leader/ns/net
  for board in $remote_boards; do
    on_laptop "there is no token" "signet token --address tcp://laptop.local:7300 --name ${board%:*}"
    token=$(grep -oE 'signet1[a-z2-7]+' "$device_work/guide.log" | head -n 1)
    start_machine "${board%:*}" "${board#*:}" "$network"
    cp "$(package_file "$device_arch" signet-agent)" "$device_disk/root/signet-agent.deb"
    cp "$remote_scratch/logs/${board%:*}.csv" "$device_disk/srv/log.csv"
    cp "$remote_scratch/logs/${board%:*}.labels" "$device_disk/srv/log.labels"
    in_home "the board cannot join" "token=$token; $(readme_line board 1); $(readme_line board 2)"
  done
  for board in $remote_boards; do expect_upgrade "${board%:*}" 'no upgrade is ordered'; done
  end_step
}

step_remote_signatures() {
  local folder
  begin_step "another key is refused by the command, and by the board if the laptop lies about it"
  laptop_folder strange
  XDG_DATA_HOME=$remote_scratch/strange-keys add_later_agent "$folder" amd64 1strange
  expect_refusal "another key" 'nothing was sent.*another key' sh -c 'signet upgrade ~root/strange east'
  cp "$root/build/amd64/signet.asc" "$folder/"
  on_laptop "the forged folder is not sent" 'signet upgrade strange east'
  expect_upgrade east 'refused: the repository is not signed'
  expect_unharmed east
  end_step
}

step_remote_rollback() {
  local folder
  begin_step "an agent that never connects is rolled back, and no other board gets it"
  laptop_folder deaf
  add_later_agent "$folder" amd64 2deaf "sed -i 's#^ExecStart=.*#& --coordinator tcp://127.0.0.1:9#' usr/lib/systemd/system/signet-agent.service"
  on_laptop "the upgrade is not ordered" 'signet upgrade deaf east west'
  expect_upgrade east 'rolled back: the new agent did not reach the coordinator'
  expect_upgrade west 'stopped, because another board has failed'
  expect_unharmed east
  end_step

  begin_step "a package without the installer, the key and a working postinst is rolled back"
  laptop_folder broken
  add_later_agent "$folder" amd64 3broken 'rm -r usr/libexec usr/share/keyrings usr/lib/systemd/system/signet-upgrade.*
    echo "exit 1" >>DEBIAN/postinst'
  on_laptop "the upgrade is not ordered" 'signet upgrade broken east'
  expect_upgrade east 'rolled back: the installation has failed'
  expect_unharmed east
  end_step
}

# The package's postinst waits, so that the interruption comes in the middle of dpkg's work.
step_remote_interruption() { # TEXT COMMAND...
  local folder
  begin_step "$1 during the installation is rolled back"
  laptop_folder slow
  [[ -e $folder ]] || add_later_agent "$folder" amd64 4slow "sed -i '2a touch /run/half-installed; sleep 600' DEBIAN/postinst"
  on_laptop "the upgrade is not ordered" 'signet upgrade slow west'
  use_machine west
  expect_soon "the installation does not begin" 120 inside rm /run/half-installed 2>/dev/null
  "${@:2}"
  expect_upgrade west 'rolled back: the installation has failed, or was interrupted'
  expect_unharmed west
  end_step
}

cut_power() {
  kill -KILL "$device_leader"
  wait "$device_nspawn" 2>/dev/null || true
  boot_device
}

step_remote_upgrade() {
  local folder board
  begin_step "the manual's command upgrades all boards, whose clocks are behind the laptop's, and they train"
  laptop_folder signet-packages
  # The lists have a date that is years ahead of the boards.
  printf 'APT::FTPArchive::Release::Date "%s";\n' "$(date -Ru -d '+3 years')" >"$remote_scratch/apt.conf"
  for board in amd64 arm64; do APT_CONFIG=$remote_scratch/apt.conf add_later_agent "$folder" $board 5next; done
  expect "the list has today's date" grep -q "^Date: .* $(date -u -d '+3 years' +%Y) " "$folder/dists/stable/InRelease"
  run_guide boards "$root" docs/upgrading.md
  expect "the command does not give the traffic" grep -qE '^north .* [0-9.]+ MB$' "$device_work/guide.log"
  for board in $remote_boards; do
    expect_upgrade "${board%:*}" '[+]5next +(- +)?done'
    use_machine "${board%:*}"
    expect "the package is not installed" version_is signet-agent +5next
    expect "the backup is left" test ! -e "$device_disk/var/lib/signet-upgrade/previous.deb"
    expect_soon "the download is left" 20 test ! -e "$device_disk/var/lib/signet-agent/upgrade/signet-agent.deb"
  done
  on_laptop "the boards do not train" 'signet init logs --boards --faults --name pumps >job.toml
    timeout 900 signet start job.toml --rounds 100 --wait
    [ "$(signet models | grep -c current)" = 3 ]'
  expect_refusal "an older package" 'nothing was sent.*older' sh -c 'signet upgrade ~root/deaf east'
  end_step
}

step_remote_setting() {
  begin_step "a setting reaches the packaged service, and purging leaves nothing of the upgrades"
  on_laptop "the setting is refused" 'signet set east training.batch 16'
  expect_soon "the setting is not applied" 60 inside sh -c 'signet set east | grep -q "16 *applied"'
  use_machine east
  in_home "the agent cannot be purged" 'apt-get purge -y signet-agent
    test ! -e /var/lib/signet-agent; test ! -e /var/lib/signet-upgrade; test -z "$(find /etc/systemd/system -name "signet*.service")"'
  end_step
}

run_upgrade_test() { # [--release RELEASE]
  local started
  [[ $# == 0 || ($# == 2 && $1 == --release) ]] || fail_usage "./dev upgrade-test takes only --release"
  read_device_options amd64 "$@"
  prepare_device
  unmount_device
  run_cross arm64 --agent-only
  register_emulator arm64
  started=$(now_ms)
  remote_scratch=$(mktemp -d)
  trap end_machines EXIT
  remote_version=$(for arch in amd64 arm64; do dpkg-deb -f "$(package_file $arch signet-agent)" Version; done | sort -V | tail -n 1)
  step_remote_fleet
  step_remote_signatures
  step_remote_rollback
  step_remote_interruption "a kill" inside systemctl kill -s KILL signet-upgrade
  step_remote_interruption "a power cut" cut_power
  step_remote_upgrade
  step_remote_setting
  end_machines
  say "upgrade of three boards with $device_release: passed in $(seconds_since "$started")"
}
