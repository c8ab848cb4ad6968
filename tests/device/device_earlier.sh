# shellcheck shell=bash
# ./dev device-test --from REVISION: a board that joined with earlier packages is upgraded. Sourced by ./dev, which sets
# root.
: "${root:?}" "${device_arch?}" "${device_work?}" "${device_disk?}" "${device_release?}" "${device_from?}"

# Sources of the earlier revision, with their packages, made by their own ./dev.
earlier_tree() { printf '%s' "$root/build/earlier/$device_from"; }
make_earlier_packages() {
  local tree
  tree=$(earlier_tree)
  compgen -G "$tree/build/packages/$device_arch/*.deb" >/dev/null && return
  if [[ ! -e $tree/dev ]]; then
    mkdir -p "$tree"
    git -C "$root" archive "$device_from" | tar -x -C "$tree" || fail "there is no revision $device_from here"
  fi
  quietly "packages of $device_from" "$root/build/earlier/$device_from.log" \
    on_bookworm "$tree/dev" cross "$device_arch" --no-tests
}

# The release of Debian where a board has these packages: a later one may lack their libraries.
release_of_earlier() {
  local deb
  for deb in "$(earlier_tree)/build/packages/$device_arch"/*.deb; do
    if ! (check_dependencies "$deb") 2>/dev/null; then
      say bookworm
      return
    fi
  done
  say "$device_release"
}

is_present() { # PACKAGE: installed in the version of this tree
  [[ $(installed_version "$1") == "$(dpkg-deb -f "$(package_file "$device_arch" "$1")" Version)" ]]
}

# Serves the earlier packages instead of the present ones.
offer_earlier_packages() { # TREE
  package_tree=$1 make_repository "$device_work/earlier" "$XDG_DATA_HOME"
  serve_repository "$device_work/earlier"
  run_guide source "$1"
}

# A board that joined with the earlier packages, changed by hand, and a run in progress.
step_upgrade_earlier() { # TREE
  local agent round
  begin_step "upgrade from $device_from without a terminal and without options"
  inside sed -i -e 's/^too_hot_c = .*\|^# too_hot_c = .*/too_hot_c = 77  # by hand/' /etc/signet/agent.toml
  inside systemctl restart signet-agent
  expect_votes "before the upgrade"
  cp -a "$device_disk/etc/signet" "$device_work/before"
  round=$(round_now)
  agent=$(property signet-agent MainPID)
  offer_packages
  run_guide source
  run_guide rebuild "$root" docs/upgrading.md
  run_guide upgrade "$root" docs/upgrading.md
  run_guide fleet "$root" docs/upgrading.md
  expect "the agent was not upgraded" is_present signet-agent
  expect "the coordinator was not upgraded" is_present signet-coordinator
  expect "dpkg has work left" [ -z "$(inside dpkg --audit)" ]
  expect "files in /etc/signet were changed" diff -r "$device_work/before" "$device_disk/etc/signet"
  expect "a file became another user's" [ "$(stat -c '%n %u %a' "$device_work"/before/* | sed 's#.*/##')" = \
    "$(stat -c '%n %u %a' "$device_disk"/etc/signet/* | sed 's#.*/##')" ]
  expect_soon "the agent was not restarted" 20 restarted_since signet-agent "$agent"
  expect_votes "after the upgrade"
  expect "the run began anew" is_past_round "$round"
  end_step
}

# A second upgrade, and the way back: dpkg still knows the file as one that earlier packages had.
step_upgrade_again() { # TREE
  begin_step "upgrade again, go back to $device_from, forward again"
  make_next_version signet-agent next "$device_disk/srv/next.deb"
  inside apt-get install -y /srv/next.deb >"$device_work/upgrade.log" 2>&1 </dev/null ||
    device_fail "the second upgrade failed"
  cp "$(find "$1/build/packages/$device_arch" -name 'signet-agent_*.deb')" "$device_disk/srv/earlier.deb"
  inside dpkg -i /srv/earlier.deb >"$device_work/upgrade.log" 2>&1 </dev/null || {
    cat "$device_work/upgrade.log" >&2
    device_fail "there is no way back"
  }
  expect_votes "back with $device_from"
  inside apt-get install -y /srv/next.deb >"$device_work/upgrade.log" 2>&1 </dev/null ||
    device_fail "the upgrade after the way back failed"
  expect "the configuration was changed" diff -r "$device_work/before" "$device_disk/etc/signet"
  expect_votes "after the way back"
  end_step
}

# Debian's own upgrade, of a board that votes.
step_new_release() {
  begin_step "upgrade of Debian from $device_installed to $device_release"
  # The upgrade needs apt's lists of the repository.
  fetch_from_debian "$device_release" dist-upgrade
  inside apt-get dist-upgrade -y --no-download >"$device_work/release.log" 2>&1 </dev/null || {
    tail -n 60 "$device_work/release.log" >&2
    device_fail "the upgrade to $device_release failed"
  }
  rm -f "$device_disk"/var/cache/apt/archives/*.deb "$device_disk/etc/apt/sources.list"
  expect "dpkg has work left" [ -z "$(inside dpkg --audit)" ]
  expect "the agent was removed" version_is signet-agent +next
  expect "the coordinator was removed" is_present signet-coordinator
  expect "this is not $device_release" grep -q "VERSION_CODENAME=$device_release" "$device_disk/etc/os-release"
  expect "the configuration was changed" diff -r "$device_work/before" "$device_disk/etc/signet"
  device_installed=$device_release
  end_step
}

test_upgrade_from() {
  local started tree libraries
  started=$(now_ms)
  tree=$(earlier_tree)
  begin_device "$tree"
  mapfile -t libraries < <(dependencies_of_packages "$tree/build/packages/$device_arch"/*.deb)
  install_from_debian "${libraries[@]}"
  offer_earlier_packages "$tree"
  step_install "$tree"
  step_vote "$tree"
  step_upgrade_earlier
  step_upgrade_again "$tree"
  if [[ $device_installed != "$device_release" ]]; then step_new_release; fi
  step_reboot
  step_finish
  begin_step "purge"
  inside systemctl stop board-2 2>/dev/null || true
  run_guide purge
  expect "purge left configuration or keys" [ "$(ls "$device_disk/etc/signet")" = job.toml ]
  expect "purge left more than data" [ "$(ls -A "$device_disk/var/lib/signet-coordinator")" = data ]
  end_step
  leave_device poweroff
  say "upgrade of $device_arch from $device_from with $device_release: passed in $(seconds_since "$started")"
}
