# shellcheck shell=bash disable=SC2016  # the shell in the container expands these
# The part of ./dev device-test that follows the README to a board, and then moves that fleet to the services, in a new
# container. Sourced by ./dev, which sets root.
: "${root:?}" "${device_arch?}" "${device_work?}" "${device_disk?}"

# A command of the README, for this architecture and the token in $token.
readme_line() { # NAME NUMBER
  commands_of README.md "$1" | sed -n "$2{s/ *#.*//; s/arm64/$device_arch/; s#TOKEN#\"\$token\"#; p}"
}

as_owner() { in_home "$1" "cd /home/owner; runuser -u owner -- bash -euo pipefail -c ${2@Q}"; } # TEXT COMMANDS

start_as_owner() { # UNIT FOLDER COMMAND
  inside systemd-run -q --unit="$1" --uid=owner -p "WorkingDirectory=/home/owner/$2" sh -c "exec $3"
}

idle_boards_are() { [[ $(inside sh -c "cd $1 && signet agents" 2>/dev/null | grep -c ' idle') == "$2" ]]; } # FOLDER COUNT
is_kept_awake() { inside systemd-inhibit --list --no-pager | grep -E '^Signet .* sleep .* block' >/dev/null; }
may_sleep() { ! is_kept_awake; }

copy_package_to_board() {
  run_in_root bash -euc "$(readme_line package 1); $(readme_line package 2 | sed "s#^scp#cp#; s#pi.local:#$device_disk/root/#")"
}

install_and_join() {
  as_owner "there is no token" "$(readme_line coordinator 2) >token"
  in_home "the board cannot join" "token=\$(cat /home/owner/token); $(readme_line board 1); $(readme_line board 2)"
}

step_readme() {
  local pump fault
  begin_step "the README: a coordinator in a user's folder, a board with its package, and two more pumps"
  copy_package_to_board
  cp "$(package_file "$device_arch" signet)" "$(package_file "$device_arch" signet-coordinator)" "$device_disk/srv/"
  in_home "the laptop gets no programs" 'apt-get install -y /srv/*.deb; useradd -m owner'
  run_in "$device_disk/home/owner" /usr/bin/python3 "$root/examples/pumps/make_data.py"
  cp "$device_disk/home/owner/logs/east.csv" "$device_disk/srv/log.csv"
  start_as_owner laptop '' "$(readme_line coordinator 1)"
  expect_soon "the coordinator does not answer" 30 inside test -S /home/owner/serve.signet.control
  install_and_join
  for pump in north west; do
    as_owner "$pump cannot join" "install -D -m 644 logs/$pump.csv $pump/log.csv; cp logs/$pump.labels $pump/log.labels
      signet token --name $pump | signet-agent join - --data $pump/log.csv --config $pump/agent.toml --no-start"
    start_as_owner $pump $pump 'signet-agent serve --config agent.toml'
  done
  expect_soon "the boards are not connected" 30 idle_boards_are /home/owner 3
  as_owner "the fault cannot be marked" "$(readme_line label 1)"
  as_owner "the job is not trained" "$(readme_line pumps 1); timeout 900 $(readme_line start 1)"
  in_home "the board has no model" 'signet evaluate /var/lib/signet-agent/model.safetensors /home/owner/june/east.csv'
  for fault in bearing clog leak; do
    expect "the board does not know the fault $fault" grep -m 1 -E "^ +$fault .* (9[5-9]|100)\.[0-9] %\$" "$device_work/guide.log"
  done
  end_step
}

# As text, 0.9 comes after all later versions.
step_readme_again() {
  local agent older=signet-agent_0.9.1_$device_arch.deb
  begin_step "the README's commands upgrade a board that has an older package, and its files"
  make_other_version signet-agent 0.9.1 "$device_disk/root/$older"
  cp "$device_disk/root/$older" "$device_disk/root/signet-agent.deb"
  cp "$device_disk/root/$older" "$root/build/packages/$device_arch/"
  in_home "the older package cannot be installed" "apt-get install -y --allow-downgrades ./$older"
  expect "the board does not have the older package" version_is signet-agent 0.9.1
  cp "$device_disk/var/lib/signet-agent/model.safetensors" "$device_work/model.safetensors"
  agent=$(property signet-agent MainPID)
  copy_package_to_board
  in_home "the package cannot be installed again" "$(readme_line board 1)"
  expect "the agent was not upgraded" is_present signet-agent
  expect_soon "the agent was not restarted" 20 restarted_since signet-agent "$agent"
  install_and_join
  expect_soon "the board is not connected again" 30 idle_boards_are /home/owner 3
  expect "the board has lost its model" cmp "$device_work/model.safetensors" "$device_disk/var/lib/signet-agent/model.safetensors"
  end_step
}

step_move_to_services() {
  local move
  begin_step "the fleet moves to the service without new tokens, which keeps the machine awake during a run"
  install_from_debian polkitd
  inside systemctl stop laptop
  move="cd /home/owner; $(commands_of docs/operations.md move)"
  in_home "the coordinator cannot be moved" "$move"
  expect_soon "the boards do not come back" 60 idle_boards_are / 3
  expect_refusal "a second move" 'has a fleet' bash -ec "$move"
  expect "an idle coordinator keeps the machine awake" may_sleep
  in_home "the moved fleet does not retrain" 'timeout 900 signet start /home/owner/job.toml --wait'
  expect "the retraining does not follow the moved run" inside test -e /var/lib/signet-coordinator/runs/2/offered

  inside systemctl stop north
  in_home "the board cannot be emptied" "apt-get purge -y signet-agent; $(readme_line board 1)"
  in_home "the board cannot be moved" "cd /home/owner/north; $(commands_of docs/operations.md moveboard)"
  expect_soon "the moved board does not come back" 60 inside sh -c 'signet models | grep -E " north +[12] .* connected"'
  expect_soon "the moved board has no model" 60 inside sh -c 'signet-agent doctor && ls /var/lib/signet-agent/model.*.safetensors' >/dev/null

  in_home "the third run does not start" 'signet start /home/owner/job.toml'
  expect_soon "a retraining does not keep the machine awake" 20 is_kept_awake
  in_home "the third run does not stop" 'signet stop'
  expect_soon "a stopped run keeps the machine awake" 20 may_sleep
  end_step
}

test_readme() {
  local started
  started=$(now_ms)
  begin_device
  step_readme
  step_readme_again
  step_move_to_services
  leave_device poweroff
  say "device test of the README on $device_arch: passed in $(seconds_since "$started")"
}
