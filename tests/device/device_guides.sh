# shellcheck shell=bash
# The commands of README.md and docs/boards.md, as ./dev device-test runs them: each block after a line
# <!-- device-test: NAME -->. Sourced by ./dev, which sets root.
: "${root:?}" "${device_arch?}" "${device_work?}" "${device_disk?}" "${agent_data?}" "${device_archive?}"

readonly device_guide=docs/boards.md

# Prints the commands after <!-- device-test: NAME --> in a guide.
commands_of() { # FILE NAME [TREE]
  awk -v mark="^<!-- (device|trainer|example)-test: $2 -->\$" '
    $0 ~ mark { wanted = 1; next }
    wanted && /^```(sh|python)$/ { inside = 1; next }
    inside && /^```$/ { exit }
    inside { print }' "${3:-$root}/$1"
}

run_guide() { # NAME [TREE [GUIDE]]
  local commands guide=${3:-$device_guide}
  commands=$(commands_of "$guide" "$1" "${2:-$root}")
  [[ -n $commands ]] || fail "$guide has no commands for '$1'"
  if [[ -n $device_archive ]]; then
    [[ $1 != source ]] || return 0
    commands=${commands//"/usr/share/signet"/"/opt/signet/share/signet"}
  fi
  # Without a terminal, and with nobody to answer.
  inside bash -euo pipefail -c "cd ~; $commands" >"$device_work/guide.log" 2>&1 </dev/null || {
    cat "$device_work/guide.log" >&2
    device_fail "the commands '$1' of $guide failed"
  }
}

# Creates the tables of the guide on this machine, because the container has no network.
make_tables() {
  local folder=$root/build/digits made=$root/build/digits.new
  [[ -s $folder/test.csv ]] && return
  rm -rf "$made"
  mkdir -p "$made"
  quietly "data: digits" "$root/build/digits.log" \
    run_in "$made" bash -euo pipefail -c "$(commands_of docs/fleets.md data)"
  rm -rf "$folder"
  mv "$made" "$folder"
}

# A command of the guide for an APT repository, with this test's architecture and folder.
repository_line() { # NUMBER FOLDER
  commands_of "$device_guide" packages | sed -n "$1{s/ *#.*//; s# arm64 # $device_arch #; s#~/signet-packages#$2#; p}"
}

# As the guide makes it.
build_repository() {
  (
    cd "$root" || exit
    log_repository bash -c "$(repository_line 1 "$device_work/repository") --no-tests"
  )
}

# Another board, in a folder of its own.
readonly second_board=/var/lib/board-2
join_second_board() {
  inside bash -euo pipefail -c "install -d -o signet-agent $second_board
    cd $second_board
    token=\$(signet token --address tcp://laptop.local:7300 --name board-2)
    signet-agent join \"\$token\" --data $agent_data --config agent.toml --no-start"
}
# With `run`, because the installed agent may be an earlier one.
start_second_board() {
  inside systemd-run -q --unit=board-2 --uid=signet-agent -p WorkingDirectory=$second_board \
    signet-agent run --config agent.toml --shard 1/2
}
