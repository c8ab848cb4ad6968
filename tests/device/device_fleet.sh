# shellcheck shell=bash
# The commands of docs/fleets.md in the container of the device test: the first boot of a card, and ./dev ansible. Sourced by
# ./dev, which sets root.
: "${root:?}" "${device_work?}" "${device_disk?}" "${agent_data?}"

readonly fleet_guide=docs/fleets.md
readonly fleet_ledger=/var/lib/signet-agent/privacy.ledger

agent_is() { inside signet agents 2>/dev/null | grep -E "^$1 +($2)" >/dev/null; } # NAME STATE
token_is_used_by() { inside signet token --list | grep -F "used by $1 of 3000" >/dev/null; } # BOARDS

serve_fleet() {
  run_guide serve "$root" $fleet_guide
  run_guide many "$root" $fleet_guide
}

# Needs a container without Signet's packages. Another board with the same host name has joined before.
step_first_boot() {
  local card=$device_disk/boot/firmware/signet-token.txt
  begin_step "a card with a token joins at its first boot, when its coordinator is up"
  serve_repository "$device_work/repository"
  serve_fleet
  in_home "the card cannot be prepared" 'apt-get install -y signet-agent
    signet-agent join - --config /tmp/other.toml <token
    mkdir -p /boot/firmware /media
    ln -s /boot/firmware /media/bootfs
    systemctl disable signet-serve'
  in_home "the data cannot be copied" "install -D -m 644 train.csv $agent_data/train.csv"
  run_guide card "$root" $fleet_guide
  stop_serving
  leave_device reboot
  boot_device
  expect_soon "the board does not wait for its coordinator" 30 journal_says signet-join 'no answer'
  expect "the token was deleted before the board joined" test -s "$card"
  inside systemctl enable -q --now signet-serve
  expect_soon "the card does not join under a name of its own" 60 agent_is board-2 idle
  expect_soon "the token is still on the card" 10 test ! -e "$card"
  expect_soon "the service for joining has not ended well" 10 state_is signet-join inactive
  leave_device reboot
  boot_device
  expect_soon "the agent is not back after the second boot" 60 agent_is board-2 idle
  expect "the board has joined twice" token_is_used_by 2
  run_guide withdraw "$root" $fleet_guide
  end_step
}

# The container also runs Ansible, and logs in to itself as an ordinary user.
step_ansible_login() {
  begin_step "Debian's ansible-core, SSH and sudo; a coordinator and its token"
  rm "$device_disk"/usr/local/bin/{sudo,ssh}
  install_from_debian ansible-core openssh-client openssh-server python3-apt sudo
  mkdir "$device_disk/root/signet"
  cp -r "$root/deploy" "$device_disk/root/signet/"
  cp "$root/jobs/digits-boards.toml" "$device_disk/root/job.toml"
  in_home "SSH cannot be set up" 'useradd -m pi
    echo pi:raspberry | chpasswd
    echo "pi ALL=(ALL) ALL" >/etc/sudoers.d/pi
    ssh-keygen -q -t ed25519 -N "" -f .ssh/id_ed25519
    install -D -m 644 .ssh/id_ed25519.pub /home/pi/.ssh/authorized_keys
    printf "User pi\nStrictHostKeyChecking accept-new\n" >.ssh/config
    systemctl start ssh'
  run_guide source
  serve_fleet
  # The role must add the repository.
  rm "$device_disk"/etc/apt/{sources.list.d/signet.list,keyrings/signet.asc}
  run_guide playbook "$root" $fleet_guide
  end_step
}

# Runs the guide's command with all output, and fails the test if a token is in it or in the journal. Without a
# terminal, Ansible reads the password for sudo from its input.
play() { # [OPTION...]
  local code=0
  inside setsid -w bash -c "export HOME=~root; cd ~; $(commands_of $fleet_guide ansible) -vvv --diff \"\$@\"" play "$@" \
    >"$device_work/play.log" 2>&1 <<<raspberry || code=$?
  if { cat "$device_work/play.log" && inside journalctl --no-pager; } | grep -E 'signet1[a-z2-7]{40}' >/dev/null; then
    device_fail "a token is in the output of Ansible or in the journal"
  fi
  return "$code"
}
play_failed() { # TEXT
  tail -n 60 "$device_work/play.log" >&2
  device_fail "$1"
}
expect_play() { # TEXT [OPTION...]
  play "${@:2}" || play_failed "$1: the playbook failed"
}
expect_play_refused() { # PATTERN [OPTION...]
  if play "${@:2}" || ! grep -qE "$1" "$device_work/play.log"; then play_failed "the playbook did not fail with '$1'"; fi
}

step_ansible_join() {
  begin_step "--check changes nothing; an expired token is reported; the board joins and votes"
  expect_play "--check" --check
  expect "--check has installed the agent" test ! -e "$device_disk/usr/bin/signet-agent"
  in_home "no token" 'mv token token.valid; signet token --uses 5 --expires 1s --address tcp://laptop.local:7300 >token'
  expect_play_refused '"msg": ".*token 2 has expired'
  in_home "no token" 'mv token.valid token'
  in_home "the data cannot be copied" "install -D -m 644 train.csv $agent_data/train.csv"
  inside tee $fleet_ledger <"$root/tests/golden/v3/privacy.ledger" >/dev/null
  expect_play "the first run"
  expect_soon "the board is not connected" 30 agent_is board idle
  run_guide thousands "$root" $fleet_guide
  expect_votes "after the first run"
  end_step
}

step_ansible_again() {
  local pid
  begin_step "a second run changes nothing, and needs no token"
  pid=$(property signet-agent MainPID)
  in_home "no token" 'rm token'
  expect_play "the second run"
  grep -qE '^board +: ok=[0-9]+ +changed=0 ' "$device_work/play.log" || play_failed "the second run has changed something"
  expect_undisturbed "the second run" "$pid"
  end_step

  begin_step "an invalid setting is refused, and a valid one applied"
  expect_play_refused 'training.batsh' -e '{"signet_agent_config": {"training": {"batsh": 16}}}'
  in_home "no budget" 'printf "[privacy]\nepsilon_max = 4\n" >>/etc/signet/agent.toml'
  expect_play_refused '"msg": "agent.toml has privacy.epsilon_max'
  inside sed -i /epsilon_max/d /etc/signet/agent.toml
  expect_undisturbed "an invalid setting" "$pid"
  expect_play "new settings" -e '{"signet_agent_config": {"coordinator": "tcp://localhost:7300",
    "data": {"rename": {"CO₂ \"a\"": "co2", "b": "c"}}, "guest": {"load": 0.99}, "training": {"batch": 16}}}'
  expect_soon "the new settings are not used" 10 journal_says signet-agent 'coordinator at tcp://localhost:7300'
  expect_votes "new settings"
  end_step
}

step_ansible_upgrade() {
  local version identity
  begin_step "upgrade, downgrade and reinstallation keep the key, the ledger and the run"
  version=$(installed_version signet-agent)
  identity=$(inside stat -c '%i %y' /etc/signet/agent.key $fleet_ledger)
  offer_next_version next
  expect_play "the upgrade"
  expect "the package was not upgraded" version_is signet-agent +next
  expect_play "the downgrade" -e "signet_agent_version=$version"
  expect "the package was not downgraded" version_is signet-agent "$version"
  run_guide remove
  expect_play "the reinstallation"
  expect_votes "after the reinstallation"
  expect "the key or the ledger has changed" [ "$(inside stat -c '%i %y' /etc/signet/agent.key $fleet_ledger)" = "$identity" ]
  expect "the board has joined twice" token_is_used_by 1
  end_step
}

step_ansible_rejoin() {
  local budget='{signet_agent_config: {privacy: {epsilon_max: 8, delta: 1.0e-6}}}' ledger
  begin_step "a board without its key joins again, and keeps its privacy budget"
  ledger=$(inside stat -c %i $fleet_ledger)
  expect_play "a privacy budget" -e "$budget"
  inside rm /etc/signet/agent.key
  run_guide many "$root" $fleet_guide
  expect_play_refused '"msg": ".*is enrolled already' -e "$budget"
  expect "the budget is lost after a refusal" inside grep -qE '^epsilon_max = 8' /etc/signet/agent.toml
  inside signet revoke board >/dev/null
  inside signet stop >/dev/null
  expect_play "joining again" -e "$budget"
  expect_soon "the board is not connected again" 30 agent_is board idle
  expect "the budget is lost" inside grep -qx 'epsilon_max = 8' /etc/signet/agent.toml
  expect "the ledger was replaced" [ "$(inside stat -c %i $fleet_ledger)" = "$ledger" ]
  end_step
}

run_ansible() {
  local started
  (($# == 0)) || fail_usage "./dev ansible takes no arguments"
  read_device_options "$(dpkg --print-architecture)"
  prepare_device
  started=$(now_ms)
  begin_device
  step_ansible_login
  step_ansible_join
  step_ansible_again
  step_ansible_upgrade
  step_ansible_rejoin
  leave_device poweroff
  end_device
  say "Ansible role: passed in $(seconds_since "$started")"
}
