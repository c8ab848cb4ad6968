# shellcheck shell=bash disable=SC2016  # dpkg-query expands these
# Steps of ./dev device-test that install packages: from a repository as ./dev cross makes it, upgrades, and those that
# fail. Sourced by ./dev, which sets root.
: "${coordinator_unit:?}" "${root:?}" "${device_arch?}" "${device_work?}" "${device_disk?}" "${device_leader?}" "${device_installed?}" \
  "${device_archive?}"

# This machine's apt, with the container's packages and cache: the container has no network.
apt_for_device() { # APT_ARGUMENT...
  apt-get -q -y -o APT::Architecture="$device_arch" -o APT::Architectures="$device_arch" -o Dir="$device_disk" \
    -o Dir::State::status="$device_disk/var/lib/dpkg/status" -o Dir::Etc::SourceParts=/dev/null \
    -o APT::Install-Recommends=false -o APT::Sandbox::User=root -o APT::Get::List-Cleanup=false \
    -o Acquire::Languages=none "$@"
}

# Packages of Debian, fetched into the container, where `apt-get --no-download` finds them.
fetch_from_debian() { # RELEASE APT_ARGUMENT...
  "$root/tools/debian-sources.sh" "$1" >"$device_disk/etc/apt/sources.list"
  shift
  { apt_for_device update && apt_for_device --download-only "$@"; } >"$device_work/fetch.log" 2>&1 || {
    cat "$device_work/fetch.log" >&2
    fail "Debian's packages could not be fetched"
  }
}

install_from_debian() { # PACKAGE...
  fetch_from_debian "$device_installed" install "$@"
  inside apt-get install -y --no-download --no-install-recommends "$@" >"$device_work/fetch.log" 2>&1 </dev/null || {
    cat "$device_work/fetch.log" >&2
    device_fail "Debian's packages could not be installed"
  }
  rm -f "$device_disk"/var/cache/apt/archives/*.deb "$device_disk/etc/apt/sources.list"
}

log_repository() { # COMMAND...
  "$@" >"$device_work/repository.log" 2>&1 || {
    cat "$device_work/repository.log" >&2
    fail "no repository could be made"
  }
}

# An APT repository of the packages that exist, signed with a key that is created for this test.
make_repository() { # FOLDER KEYS
  XDG_DATA_HOME=$2 log_repository add_to_repository "$device_arch" "$1" ""
}

device_server=
# This machine's Python, in the container's network.
serve_repository() { # FOLDER
  [[ -z $device_archive ]] || return 0
  stop_serving
  nsenter -t "$device_leader" -n bash -c "exec $(repository_line 2 "$1")" >"$device_work/server.log" 2>&1 &
  device_server=$!
  expect_soon "the repository is not served" 20 \
    nsenter -t "$device_leader" -n bash -c 'exec 3<>/dev/tcp/127.0.0.1/8000' 2>/dev/null
}
stop_serving() {
  [[ -n $device_server ]] || return 0
  kill "$device_server" 2>/dev/null || true
  wait "$device_server" 2>/dev/null || true
  device_server=
}

# The same package with another version and default configuration. Not compressed, which is quicker.
make_other_version() { # NAME VERSION FOLDER_OR_FILE [ARCHITECTURE]
  local unpacked=$device_work/next/$1
  if [[ ! -d $unpacked ]]; then
    mkdir -p "$device_work/next"
    dpkg-deb -R "$(package_file "$device_arch" "$1")" "$unpacked"
    cp "$unpacked/DEBIAN/control" "$unpacked.control"
    printf '# A comment of the next version.\n' >>"$unpacked/usr/share/$1/${1#signet-}.toml"
  fi
  sed "s/^Version: .*/Version: $2/; s/^Architecture: .*/Architecture: ${4:-$device_arch}/" "$unpacked.control" \
    >"$unpacked/DEBIAN/control"
  dpkg-deb -Znone -b --root-owner-group "$unpacked" "$3" >/dev/null
}

make_next_version() { # NAME SUFFIX FOLDER_OR_FILE [ARCHITECTURE]
  make_other_version "$1" "$(dpkg-deb -f "$(package_file "$device_arch" "$1")" Version)+$2" "${@:3}"
}

installed_version() { inside dpkg-query -W -f '${Version}' "$1"; } # PACKAGE
version_is() { [[ $(installed_version "$1") == *"$2" ]]; }         # PACKAGE SUFFIX

# Runs a command that must fail with the given message.
expect_refusal() { # TEXT PATTERN COMMAND...
  local text=$1 pattern=$2 said
  shift 2
  # Not in a file, because the disk may be full.
  if said=$(inside "$@" 2>&1 </dev/null); then device_fail "$text: it did not fail"; fi
  grep -qE "$pattern" <<<"$said" || {
    say "$said" >&2
    device_fail "$text: no clear message"
  }
}

expect_undisturbed() { # TEXT PID
  expect "$1: the agent was disturbed" [ "$(property signet-agent MainPID)" = "$2" ]
  expect "$1: dpkg is left with work to do" [ -z "$(inside dpkg --audit)" ]
}

# Serves the current packages as described in the guide.
offer_packages() {
  make_repository "$device_work/repository" "$XDG_DATA_HOME"
  cp "$device_work/repository/signet.asc" "$device_disk/root/"
  serve_repository "$device_work/repository"
}

offer_next_version() { # SUFFIX
  make_next_version signet-agent "$1" "$device_work/repository/pool"
  make_next_version signet-coordinator "$1" "$device_work/repository/pool"
  offer_packages
}

step_upgrade() {
  local agent
  begin_step "upgrade: only what ran is restarted, the configuration is kept"
  inside systemctl stop "$coordinator_unit"
  offer_next_version next
  cp "$device_disk/etc/signet/agent.toml" "$device_work/agent.toml"
  agent=$(property signet-agent MainPID)
  run_guide rebuild "$root" docs/upgrading.md
  run_guide upgrade "$root" docs/upgrading.md
  run_guide fleet "$root" docs/upgrading.md
  expect "the agent was not upgraded" version_is signet-agent +next
  expect "the coordinator was not upgraded" version_is signet-coordinator +next
  expect_soon "the agent was not restarted" 20 restarted_since signet-agent "$agent"
  expect "the stopped coordinator was started" state_is "$coordinator_unit" inactive
  expect "the agent's configuration was changed" cmp "$device_work/agent.toml" "$device_disk/etc/signet/agent.toml"
  expect "something lies beside it" [ "$(ls "$device_disk/etc/signet")" = $'agent.key\nagent.name\nagent.toml\ncoordinator.toml\njob.toml' ]
  inside systemctl start "$coordinator_unit"
  expect_votes "after the upgrade"
  end_step
}

# Each refused upgrade must leave the board unchanged and print the reason.
step_refused_packages() {
  local agent foreign=arm64
  begin_step "packages that do not fit, a repository with another signature"
  agent=$(property signet-agent MainPID)
  [[ $device_arch == arm64 ]] && foreign=armhf
  mkdir -p "$device_disk/srv/old-board"
  printf '#!/bin/sh\necho armv6l\n' >"$device_disk/srv/old-board/uname"
  chmod 755 "$device_disk/srv/old-board/uname"
  make_next_version signet-agent other "$device_disk/srv/other.deb"
  expect_refusal "a board with ARMv6" 'not supported on armv6l' \
    env PATH=/srv/old-board:/usr/sbin:/usr/bin:/sbin:/bin dpkg -i /srv/other.deb
  expect_undisturbed "a board with ARMv6" "$agent"
  make_next_version signet-agent other "$device_disk/srv/foreign.deb" "$foreign"
  expect_refusal "another architecture" "architecture \($foreign\) does not match" dpkg -i /srv/foreign.deb
  expect_undisturbed "another architecture" "$agent"
  make_repository "$device_work/strange" "$device_work/strange-keys"
  serve_repository "$device_work/strange"
  expect_refusal "a repository that somebody else signed" 'NO_PUBKEY|not signed|Missing key' apt-get update -o APT::Update::Error-Mode=any
  expect_undisturbed "a repository that somebody else signed" "$agent"
  serve_repository "$device_work/repository"
  end_step
}

# A running service is not stopped if it could not start again.
step_upgrade_with_wrong_configuration() {
  local agent
  begin_step "upgrade with a key in agent.toml that nobody knows: what ran goes on"
  agent=$(property signet-agent MainPID)
  cp "$device_disk/etc/signet/agent.toml" "$device_work/agent.toml"
  sed -i '1i nmae = "x"' "$device_disk/etc/signet/agent.toml"
  make_next_version signet-agent typo "$device_disk/srv/typo.deb"
  inside apt-get install -y /srv/typo.deb >"$device_work/typo.log" 2>&1 </dev/null || device_fail "the upgrade failed"
  expect "no word of the wrong key" grep -q 'did you mean name' "$device_work/typo.log"
  expect "no word of what to do" grep -q 'not restarted.*systemctl restart signet-agent' "$device_work/typo.log"
  expect_undisturbed "a wrong configuration" "$agent"
  expect_votes "with a wrong configuration"
  cp "$device_work/agent.toml" "$device_disk/etc/signet/agent.toml"
  inside systemctl restart signet-agent
  end_step
}

# A power cut between unpacking and configuring, and a disk without space for the new program.
step_broken_upgrades() {
  local agent
  begin_step "half an upgrade, a full disk"
  make_next_version signet-agent unfinished "$device_disk/srv/unfinished.deb"
  inside dpkg --unpack /srv/unfinished.deb >/dev/null
  inside systemctl daemon-reload
  inside systemctl restart signet-agent
  expect_votes "with half an upgrade"
  inside dpkg --configure -a >/dev/null 2>&1 </dev/null || device_fail "the upgrade cannot be finished"
  expect "the upgrade was not finished" version_is signet-agent +unfinished
  make_next_version signet-agent vast "$device_disk/srv/vast.deb"
  expect_soon "the agent does not run" 20 is_active signet-agent
  agent=$(property signet-agent MainPID)
  inside systemctl stop "$coordinator_unit"
  # 600 KiB are left: enough for dpkg's own files, not for a program.
  mount -o "remount,size=$(($(df --output=used -k "$device_work" | tail -n 1) + 600))k" "$device_work"
  expect_refusal "a full disk" 'No space left on device' dpkg -i /srv/vast.deb
  mount -o remount,size=2G "$device_work"
  expect_undisturbed "a full disk" "$agent"
  expect "the version before was lost" version_is signet-agent +unfinished
  inside systemctl start "$coordinator_unit"
  expect_votes "after a full disk"
  end_step
}
