# shellcheck shell=bash disable=SC2016,SC2119,SC2120  # the shell in the container expands these; device_earlier.sh gives TREE
# The steps of ./dev device-test in its container. Sourced by ./dev, which sets root.
: "${root:?}" "${device_arch?}" "${device_work?}" "${device_disk?}" "${device_slow?}" "${device_leader?}" \
  "${device_release?}" "${device_from?}" "${device_archive?}"

readonly agent_data=/var/lib/signet-agent/data

readonly coordinator_unit=signet-serve

device_step_started=0
begin_step() { # TEXT
  device_step_started=$(now_ms)
  say "== $*"
}
end_step() { say "   $(seconds_since "$device_step_started")"; }

# Fails with the description of the test, and shows the logs of the services.
device_fail() { # TEXT
  warn "$*"
  inside journalctl -u signet-agent -u signet-coordinator -u board-2 -u signet-trainer -u signet-serve -u signet-join -u 'signet-predict@*' \
    -u 'signet-record@*' \
    -n 40 --no-pager -o short-monotonic >&2 || true
  inside systemctl show signet-agent "$coordinator_unit" -p Id -p ActiveState -p StatusText >&2 || true
  fail "device test of $device_arch: $*"
}

expect() { # TEXT COMMAND...
  local text=$1
  shift
  "$@" || device_fail "$text"
}
expect_soon() { # TEXT SECONDS COMMAND...
  local text=$1
  shift
  eventually "$@" || device_fail "$text"
}

property() { inside systemctl show "$1" -p "$2" --value; } # UNIT PROPERTY
is_active() { state_is "$1" active; }
state_is() { [[ $(property "$1" ActiveState) == "$2" ]]; }                 # UNIT STATE
status_says() { property "$1" StatusText | grep -E "$2" >/dev/null; }      # UNIT PATTERN
restarted_since() { [[ $(property "$1" MainPID) != "$2" && $(property "$1" MainPID) != 0 ]] && is_active "$1"; }
has_restarted() { (($(property "$1" NRestarts) > 0)); }                    # UNIT
journal_says() { inside journalctl -u "$1" --no-pager | grep -E "$2" >/dev/null; } # UNIT PATTERN

# The coordinator's current round. Agents may differ.
round_now() {
  inside signet status --json 2>/dev/null | grep -oE '"round": *[0-9]+' | grep -oE '[0-9]+' || say 0
}
answers() { inside signet status >/dev/null 2>&1; }
is_past_round() { (($(round_now) > $1)); } # ROUND
expect_votes() { # TEXT: rounds close from here on
  local round
  expect_soon "$1: the coordinator does not answer" 30 answers
  round=$(round_now)
  expect_soon "$1: no round closed after round $round" 60 is_past_round $((round + 5))
}

# Replaces commands of the guide: the container is the whole fleet, and its packages exist already.
lay_stand_ins() {
  local commands=$device_disk/usr/local/bin
  printf '#!/bin/sh\nexec "$@"\n' >"$commands/sudo"
  # Raspberry Pi OS asks for the password of sudo, which needs a terminal.
  # shellcheck disable=SC2016  # the shell in the container expands it
  printf '#!/bin/sh\n[ "$1" = -t ] || exit 1\nshift 2\nexec sh -c "$*"\n' >"$commands/ssh"
  ln -s /usr/bin/true "$commands/git"
  ln -s /usr/bin/true "$device_disk/root/dev"
  printf 'board\n' >"$device_disk/root/boards"
  chmod 755 "$commands"/{sudo,ssh}
}

# Provides what the guide requires: data, sudo, host names, and packages of an earlier version.
furnish_device() { # [TREE]
  if (($# > 0)); then cp "$1/build/packages/$device_arch"/*.deb "$device_disk/root/"; fi
  # The container has no network: apt must not wait for Debian's servers.
  rm -f "$device_disk"/etc/apt/sources.list "$device_disk"/etc/apt/sources.list.d/*
  make_tables
  cp "$root"/build/digits/{train,test}.csv "$device_disk/root/"
  lay_stand_ins
  printf 'board\n' >"$device_disk/etc/hostname"
  printf '127.0.0.1 localhost board laptop.local\n' >"$device_disk/etc/hosts"
}

# Settings for the test: a shorter watchdog, and for all services none of those that qemu-user does not support: user
# and network namespaces, and credentials.
lay_drop_ins() {
  local units=$device_disk/etc/systemd/system unit
  for unit in signet-agent signet-coordinator signet-serve; do
    mkdir -p "$units/$unit.service.d"
    printf '[Service]\nWatchdogSec=%d\n' $((3 * device_slow)) >"$units/$unit.service.d/test.conf"
  done
  if device_foreign; then
    mkdir -p "$units/service.d"
    printf '[Service]\nPrivateUsers=no\nPrivateNetwork=no\nImportCredential=\nLoadCredential=\n' >"$units/service.d/qemu.conf"
  fi
}

memory_peak() { # UNIT -> "31 MB"
  inside awk '/^VmHWM:/ { printf "%.0f MB", $2 * 1024 / 1e6 }' "/proc/$(property "$1" MainPID)/status"
}

# A run without an end, whose test data are named in the service's configuration.
start_digits_job() {
  local share=${device_archive:+/opt/signet/share}
  inside bash -euo pipefail -c "cd ~
    install -D -m 644 test.csv /var/lib/signet-coordinator/data/test.csv
    install -m 644 ${share:-/usr/share}/signet-coordinator/jobs/digits-boards.toml /etc/signet/job.toml
    echo 'data.path = \"/var/lib/signet-coordinator/data\"' >>/etc/signet/coordinator.toml
    systemctl restart signet-serve
    signet start /etc/signet/job.toml" >/dev/null
}

step_install() { # [TREE]
  begin_step "install${1:+ $device_from}, configure, start (the guide's commands)"
  if (($# == 0)); then run_guide source; fi
  run_guide coordinator "$@"
  expect "the job does not start" start_digits_job
  expect "the coordinator's service is not active" is_active "$coordinator_unit"
  expect_soon "it does not say what it waits for" 10 status_says "$coordinator_unit" 'waiting for agents'
  run_guide token "$@"
  run_guide board "$@"
  expect_soon "the agent's service is not active" 10 is_active signet-agent
  expect "the agent's user is missing" inside getent passwd signet-agent >/dev/null
  end_step
}

step_vote() { # [TREE]
  begin_step "a second board joins; they vote"
  join_second_board || device_fail "the second board cannot join"
  start_second_board
  expect_votes "two boards"
  expect_soon "the agent's status tells no round and loss" 20 status_says signet-agent 'round [0-9]+, loss [0-9.e+-]+, '
  expect_soon "the coordinator's status tells no round and loss" 20 status_says "$coordinator_unit" 'round [0-9]+ of [0-9]+, loss '
  run_guide watch "$@"
  expect "signet agents does not know both boards" grep -q board-2 "$device_work/guide.log"
  mkdir -p "$device_disk/etc/avahi/services"  # avahi-daemon's
  run_guide announce
  expect "the coordinator's key is not announced" grep -q '<txt-record>key=.' "$device_disk/etc/avahi/services/signet.service"
  say "   memory, most so far (with the emulator's, where there is one): agent $(memory_peak signet-agent)," \
    "coordinator $(memory_peak "$coordinator_unit")"
  end_step
}

# doctor runs as root, and checks access as the user of the service.
step_doctor() {
  begin_step "signet-agent doctor finds that the board can vote, and what it lacks"
  run_guide doctor
  expect "the doctor does not see the service" grep -q 'service  *is running and starts' "$device_work/guide.log"
  expect "the doctor does not see the key" grep -q "accepts this board's" "$device_work/guide.log"
  # systemd has given the service all that lay in its folder.
  inside chown root: $agent_data/train.csv
  inside chmod 600 $agent_data/train.csv
  inside signet-agent doctor >"$device_work/doctor.log" 2>&1 && device_fail "data that the service may not read are fine"
  inside chmod 644 $agent_data/train.csv
  end_step
}

# systemd never calls such a service failed, because the unit restarts it without a limit.
step_crash_loop() {
  local drop_in=$device_disk/etc/systemd/system/signet-agent.service.d/crash.conf
  begin_step "signet-agent doctor reports a service that dies at each start"
  printf '[Service]\nExecStartPre=/bin/false\n' >"$drop_in"
  inside systemctl daemon-reload
  inside systemctl restart signet-agent 2>/dev/null || true
  expect_soon "the service is not restarted" 30 has_restarted signet-agent
  expect_refusal "a crash loop" 'journalctl -u signet-agent' signet-agent doctor
  rm "$drop_in"
  inside systemctl daemon-reload
  inside systemctl restart signet-agent
  expect_votes "after a crash loop"
  end_step
}

step_reload() {
  local agent
  begin_step "reload"
  agent=$(property signet-agent MainPID)
  run_guide reload
  expect_soon "the reload is not in the journal" 10 journal_says signet-agent 'was reloaded: log level debug'
  expect "the reload restarted the agent" [ "$agent" = "$(property signet-agent MainPID)" ]
  printf 'nonsense = 1\n' >>"$device_disk/etc/signet/agent.toml"
  inside systemctl reload signet-agent
  expect_soon "a wrong file was taken" 10 journal_says signet-agent 'was not reloaded'
  expect "a wrong file ended the agent" is_active signet-agent
  sed -i '/^nonsense/d' "$device_disk/etc/signet/agent.toml"
  end_step
}

# The restricted service can access the system bus, where NetworkManager is missing.
step_metered() {
  begin_step "a metered connection is asked for over D-Bus"
  inside sed -i 's/^metered = .*/metered = "pause"/' /etc/signet/agent.toml
  inside systemctl reload signet-agent
  expect_soon "the agent did not ask" 20 journal_says signet-agent \
    'guest.metered: .*: NetworkManager is not running; assuming that the connection is not metered'
  inside sed -i 's/^metered = .*/metered = "vote"/' /etc/signet/agent.toml
  inside systemctl reload signet-agent
  end_step
}

# Tests both services together, because most of the time is spent waiting.
step_signal() { # TEXT SIGNAL SECONDS
  local agent coordinator
  begin_step "$1 of both services"
  agent=$(property signet-agent MainPID)
  coordinator=$(property "$coordinator_unit" MainPID)
  inside systemctl kill -s "$2" signet-agent "$coordinator_unit"
  expect_soon "$1: the agent was not started again" "$3" restarted_since signet-agent "$agent"
  expect_soon "$1: the coordinator was not started again" "$3" restarted_since "$coordinator_unit" "$coordinator"
  expect_votes "after $1"
  end_step
}

step_hang() {
  local unit
  step_signal hang STOP 60
  for unit in signet-agent "$coordinator_unit"; do
    expect "the journal does not name the watchdog of $unit" journal_says "$unit" watchdog
  done
}

step_bad_configuration() {
  begin_step "a wrong configuration: one clear message, no restarts"
  inside systemctl stop signet-agent
  cp "$device_disk/etc/signet/agent.toml" "$device_work/agent.toml"
  printf 'nmae = "x"\n' >"$device_disk/etc/signet/agent.toml"
  inside systemctl reset-failed signet-agent 2>/dev/null || true
  inside systemctl start signet-agent 2>/dev/null || true
  expect_soon "the service did not fail" 20 state_is signet-agent failed
  expect "exit code 3 is configuration" [ "$(property signet-agent ExecMainStatus)" = 3 ]
  expect "it was restarted" [ "$(property signet-agent NRestarts)" = 0 ]
  expect "the message is not an error of the journal" \
    inside sh -c 'journalctl -u signet-agent -p err --no-pager | grep -q "did you mean name"'
  cp "$device_work/agent.toml" "$device_disk/etc/signet/agent.toml"
  inside systemctl start signet-agent
  expect_soon "the mended configuration does not start" 20 is_active signet-agent
  end_step
}

step_missing_data() {
  begin_step "missing data: the agent says so, and finds them later"
  inside mv $agent_data $agent_data.away
  inside systemctl restart signet-agent 2>/dev/null || true
  expect_soon "the agent gives no advice" 30 journal_says signet-agent 'data.path: there is no'
  inside mv $agent_data.away $agent_data
  expect_soon "data that came late were not seen" 60 status_says signet-agent 'round [0-9]+'
  end_step
}

step_reboot() {
  begin_step "reboot"
  leave_device reboot
  boot_device
  start_second_board
  expect_soon "the coordinator did not start by itself" 30 is_active "$coordinator_unit"
  expect_soon "the agent did not start by itself" 30 is_active signet-agent
  expect_votes "after the reboot"
  expect "the run did not go on" journal_says "$coordinator_unit" 'resuming run'
  end_step
}

# The run is given an end shortly after where it is: stop.rounds may change while it is stopped.
step_finish() {
  local round
  begin_step "the run ends; all replicas are equal"
  round=$(round_now)
  if [[ $coordinator_unit == signet-serve ]]; then
    in_home "the run cannot be shortened" "signet stop; signet resume --rounds $((round + 500))"
    expect_soon "the run is not done" 120 run_is '[a-z-]+' 'done'
  else
    inside sed -i "s/^rounds = .*/rounds = $((round + 500))/" /etc/signet/job.toml
    inside systemctl restart signet-coordinator
    expect_soon "the coordinator's service did not end" 120 state_is signet-coordinator inactive
  fi
  expect_soon "the replicas are not equal" 20 journal_says "$coordinator_unit" 'all replicas equal +yes'
  expect "no model was written" [ -n "$(inside find /var/lib/signet-coordinator -name '*.safetensors')" ]
  expect_soon "the agent does not wait for the next run" 30 status_says signet-agent 'looking for the coordinator|wait'
  inside journalctl -u "$coordinator_unit" --no-pager -o cat | grep -E 'test accuracy|rounds  |replicas|digest' | tail -n 4
  end_step
}

# The example of docs/trainer.md, which Debian's NumPy takes too long to be installed for under an emulator.
step_trainer() {
  local python=(env ${device_archive:+PYTHONPATH=/opt/signet/python})
  begin_step "a trainer of the user's own, as a service"
  install_from_debian python3-numpy
  inside systemctl stop board-2 2>/dev/null || true
  mkdir -p "$device_disk/opt/signet-trainer"
  {
    say 'import os, tempfile; tempfile.TemporaryFile(dir=os.environ["HOME"]).close()'
    commands_of docs/trainer.md program
  } >"$device_disk/opt/signet-trainer/train.py"
  inside sed -i '/^path = /d' /etc/signet/agent.toml
  inside systemctl restart signet-agent
  expect "a board without data fails the check" inside signet-agent serve --config /etc/signet/agent.toml --check
  commands_of docs/trainer.md run | sed -n '/^cat /,/^END$/p; /signet.save/p' >"$device_disk/root/line.sh"
  inside "${python[@]}" bash -euc 'cd /srv; . ~/line.sh; chmod 644 start.safetensors
    sed -e "s/^agents = .*/agents = 1/" -e "s#^start = .*#start = \"/srv/start.safetensors\"#" line.toml >/etc/signet/job.toml'
  run_guide trainer "$root" docs/trainer.md
  inside systemctl start signet-coordinator
  expect_soon "the run with a trainer did not end" 60 state_is signet-coordinator inactive
  expect "the trainer's model is wrong" [ "$(inside "${python[@]}" python3 -c \
    'import signet; print(*signet.load("/var/lib/signet-coordinator/line.safetensors").round(1))')" = '3.0 -2.0 1.0' ]
  expect "the trainer's service has ended" is_active signet-trainer
  end_step
}

# The services on loopback, as a package without a configuration has them.
step_other_users() {
  local config=/etc/signet/coordinator.toml link
  status_for() { # USER LINK
    inside runuser -u "$1" -- python3 -c 'import http.client, sys
connection = http.client.HTTPConnection("127.0.0.1", 7380)
connection.request("GET", sys.argv[1]); print(connection.getresponse().status)' "$2"
  }
  begin_step "on loopback, another user gets neither the page nor the port"
  inside systemctl stop signet-agent signet-trainer signet-coordinator
  inside mv "$config" "$config.kept"
  inside touch "$config"
  inside systemctl restart signet-serve
  link=$(inside signet page)
  expect "root gets the page without the key" [ "$(status_for root /metrics)" = 401 ]
  expect "another user gets the page" [ "$(status_for nobody /metrics)" = 401 ]
  expect "the key does not open the page" [ "$(status_for nobody "/metrics?${link#*\?}")" = 200 ]
  local code=0
  inside runuser -u nobody -- sh -c 'cd /tmp && timeout 20 signet-agent run --name other --data /dev/null' || code=$?
  expect "another user's agent is not refused" [ "$code" = 7 ]
  inside systemctl stop signet-serve
  inside mv "$config.kept" "$config"
  inside systemctl start signet-agent signet-trainer
  end_step
}

# The agent's folder is a mount point and the coordinator's a link, as where a board has a disk for them.
move_state_folders() {
  inside bash -euo pipefail -c '
    mkdir /srv/disk
    mv /var/lib/signet-coordinator /srv/disk/coordinator
    ln -s /srv/disk/coordinator /var/lib/signet-coordinator
    mv /var/lib/signet-agent /srv/disk/agent
    mkdir /var/lib/signet-agent
    mount --bind /srv/disk/agent /var/lib/signet-agent
    touch /srv/disk/coordinator/holiday.jpg'
}

step_remove() {
  begin_step "remove, purge, with folders that lie elsewhere"
  inside systemctl stop board-2 2>/dev/null || true
  run_guide remove
  expect "the agent still runs" [ -z "$(inside pgrep -x signet-agent || true)" ]
  expect "the trainer still runs" state_is signet-trainer inactive
  expect "remove took the configuration" test -e "$device_disk/etc/signet/agent.toml"
  move_state_folders
  run_guide purge
  expect "purge left configuration or keys" [ "$(ls "$device_disk/etc/signet")" = job.toml ]
  expect "purge left a service enabled" [ -z "$(find "$device_disk/etc/systemd/system" -name 'signet*.service')" ]
  expect "purge took the board's data" test -e "$device_disk/srv/disk/agent/data/train.csv"
  expect "purge took what is not the coordinator's" test -e "$device_disk/srv/disk/coordinator/holiday.jpg"
  expect "purge left the fleet or the run" [ -z "$(find "$device_disk/srv/disk/coordinator" -name '*.signet*' -o -name 'signet.*')" ]
  end_step
}

begin_device() { # [TREE]
  begin_step "boot"
  furnish_device "$@"
  lay_drop_ins
  boot_device
  if [[ -n $device_archive ]]; then
    offer_archive
  else
    build_repository
    offer_packages
  fi
  end_step
}

test_device() {
  local started
  started=$(now_ms)
  begin_device
  step_install
  step_vote
  step_doctor
  step_crash_loop
  step_reload
  step_metered
  step_signal "kill -9" KILL 30
  step_hang
  step_bad_configuration
  step_missing_data
  step_reboot
  step_upgrade
  step_refused_packages
  step_upgrade_with_wrong_configuration
  step_broken_upgrades
  step_finish
  if ! device_foreign; then
    step_trainer
    step_other_users
  fi
  step_remove
  leave_device poweroff
  say "device test of $device_arch with $device_release: passed in $(seconds_since "$started")"
}
