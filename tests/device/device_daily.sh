# shellcheck shell=bash disable=SC2016  # the shell in the container expands these
# The part of ./dev device-test that follows a fleet in daily use, in a new container: a coordinator that stays, two jobs, retraining,
# and predictions at a broker. Sourced by ./dev, which sets root.
: "${root:?}" "${device_arch?}" "${device_work?}" "${device_disk?}" "${device_leader?}"

readonly daily_log=/srv/room/log.csv daily_topic=signet/board/room/prediction

# A row each minute; the room is occupied if its CO2 is high.
room_rows() { # FIRST COUNT
  awk -v first="$1" -v count="$2" 'BEGIN { srand(first)
    for (i = first; i < first + count; i++) {
      occupied = int(i / 20) % 2
      printf "%d,%.2f,%.0f,%s\n", 1750000000 + 60 * i, 19 + occupied + 2 * rand(), 450 + 400 * occupied + 200 * rand(),
        occupied ? "occupied" : "empty"
    } }'
}

in_home() { # TEXT COMMANDS
  inside bash -euo pipefail -c "cd ~; $2" >"$device_work/guide.log" 2>&1 </dev/null || {
    cat "$device_work/guide.log" >&2
    device_fail "$1"
  }
}

run_is() { inside signet status --json 2>/dev/null | tr -d ' \n' | grep -E "\"job\":\"$1\".*\"state\":\"$2\"" >/dev/null; } # JOB STATE

broker_has() { # TOPIC PATTERN
  inside mosquitto_sub -u signet -P password -t "$1" -C 1 -W 2 2>/dev/null | grep -E "$2" >/dev/null
}

expect_prediction() { # ROW CLASS [LOG]
  local time
  time=$(date -u -d "@$((1750000000 + 60 * $1))" +%Y-%m-%dT%H:%M:%S)
  expect_soon "the service for predictions does not follow its log" 30 status_says signet-predict@room '^[0-9]+ predictions'
  room_rows "$1" 1 >>"$device_disk${3:-$daily_log}"
  expect_soon "row $1 is not at the broker as '$2'" 90 broker_has $daily_topic "\"time\": \"$time.*\"class\": \"$2\""
}

step_serve() {
  begin_step "a coordinator without a job; a board joins"
  install_from_debian mosquitto mosquitto-clients
  run_guide source
  printf '127.0.0.1 homeassistant.local\n' >>"$device_disk/etc/hosts"
  mkdir -p "$device_disk${daily_log%/*}"
  { say time,temperature,co2,state && room_rows 0 2000; } >"$device_disk$daily_log"
  in_home "the broker does not start" 'mosquitto_passwd -c -b /etc/mosquitto/users signet password
    chown mosquitto: /etc/mosquitto/users
    printf "listener 1883 127.0.0.1\npassword_file /etc/mosquitto/users\n" >/etc/mosquitto/conf.d/test.conf
    systemctl enable mosquitto
    systemctl restart mosquitto'
  in_home "the coordinator does not start" 'apt-get install -y signet-coordinator signet signet-agent
    echo "listen = \"tcp://0.0.0.0:7300\"" >/etc/signet/coordinator.toml
    systemctl enable --now signet-serve'
  in_home "the board cannot join" "signet token --address tcp://laptop.local:7300 | signet-agent join - --data $daily_log"
  expect_soon "the board is not connected" 30 inside sh -c 'signet agents | grep -qE "^board +idle"'
  end_step
}

step_first_job() {
  local seen
  begin_step "init, start, and a prediction at the broker"
  run_guide predict "$root" docs/model.md
  expect_soon "the service does not wait for its model" 20 status_says signet-predict@room 'waiting for the model'
  in_home "the first job does not start" "signet init $daily_log --label state | sed 's/^name = .*/name = \"room\"/' >room.toml
    signet start room.toml --agents 1 --rounds 200"
  expect_soon "the first job does not end" 120 run_is room 'done'
  expect_prediction 2000 empty
  expect "Home Assistant gets no sensor" broker_has 'homeassistant/sensor/+/class/config' "\"state_topic\":\"$daily_topic\""
  # The files as the service sees them. Under qemu, nsenter cannot enter its mount namespace.
  seen=/proc/$(property signet-predict@room MainPID)/root
  expect "the folder for the errors of forecasts is read-only for the service" inside test -w "$seen/var/lib/signet-agent/live"
  expect "the service's user may not write to the folder for the errors of forecasts" \
    inside setpriv --reuid=signet-agent --regid=signet-agent --init-groups test -w /var/lib/signet-agent/live
  expect "the service can read the board's key" [ -z "$(inside cat "$seen/etc/signet/agent.key" 2>/dev/null)" ]
  say "   memory, most so far (with the emulator's, where there is one): predictions $(memory_peak signet-predict@room)"
  end_step
}

step_second_job() {
  begin_step "a second job leaves the first model in use"
  in_home "the second job does not start" "signet init $daily_log --anomalies --ignore state |
      sed 's/^name = .*/name = \"odd\"/' >odd.toml
    signet start odd.toml --agents 1 --rounds 200
    systemctl enable --now signet-predict@odd"
  expect_soon "the second job does not end" 120 run_is odd 'done'
  expect_soon "the second model is not used" 30 status_says signet-predict@odd '^[0-9]+ predictions'
  expect_prediction 2020 occupied
  expect_soon "the second model tells no anomalies" 30 broker_has signet/board/odd/prediction '"anomaly": [01]'
  end_step
}

step_record() {
  begin_step "a message at the broker is recorded for the agent"
  run_guide record "$root" docs/home-assistant.md
  run_guide label "$root" docs/home-assistant.md
  expect_soon "the agent's user does not find the label" 30 inside setpriv --reuid=signet-agent --regid=signet-agent --init-groups \
    sh -c 'grep -q occupied /var/lib/signet-agent/records/room/*.jsonl'
  end_step
}

uses_run() { inside signet models | grep -E "^room +board +$1 .* $2" >/dev/null; } # RUN STATE

last_run() { inside signet status --json | sed -nE 's/^  "id": "([0-9]+)".*/\1/p'; }

# The job's features decide how good it can be: the temperature alone is better than a guess, and worse than with the CO2.
retrain() { # TEXT FEATURES [EXIT_CODE]
  in_home "$1" "sed -e '/^features = /d' -e 's/^\[data\]\$/&\nfeatures = $2/' room.toml >/etc/signet/room.toml
    systemctl start signet-retrain@room || true"
  expect "$1" [ "$(property signet-retrain@room ExecMainStatus)" = "${3:-0}" ]
}

step_retraining() {
  local weak good
  begin_step "the timer retrains; a worse model is declined, a better one taken; the way back; a late board"
  in_home "the job cannot be changed" "sed -i -E 's/^(round.agents) = .*/\\1 = 1/; s/^(stop.rounds) = .*/\\1 = 200/' room.toml"
  run_guide timer "$root" docs/runs.md
  in_home "the timer cannot be changed" 'mkdir /etc/systemd/system/signet-retrain@room.timer.d
    printf "[Timer]\nOnActiveSec=1\nAccuracySec=1\n" >/etc/systemd/system/signet-retrain@room.timer.d/soon.conf
    systemctl daemon-reload
    systemctl restart signet-retrain@room.timer'
  expect_soon "the timer trains no model" 120 uses_run 3 current
  expect_soon "the timer's service does not end well" 30 journal_says signet-retrain@room "in use on 'board'"
  inside rm -r /etc/systemd/system/signet-retrain@room.timer.d

  retrain "the worse run does not count as declined" '[\"temperature\"]' 12
  weak=$(last_run)
  expect "the worse model is not declined" uses_run 3 "declined run $weak"
  inside signet deploy "$weak" --force >/dev/null
  expect_soon "the forced model is not used" 30 uses_run "$weak" current
  retrain "the better run fails" '[\"temperature\", \"co2\"]'
  good=$(last_run)
  expect "the better model is not taken" uses_run "$good" current

  inside systemctl stop signet-agent
  inside signet deploy 3 --force >/dev/null
  expect "the board that is off has answered" uses_run "$good" "run 3 is offered"
  expect_prediction 2025 occupied
  inside systemctl start signet-agent
  expect_soon "the late board does not go back" 60 uses_run 3 current
  expect_prediction 2030 occupied
  end_step
}

health_says() { inside signet status | grep -E "^ *health +room$1" >/dev/null; } # PATTERN

step_night_without_a_board() {
  local good
  begin_step "a night with one board switched off is withheld, until that board is forgotten"
  in_home "the second board cannot join" "install -d /var/lib/shed
    signet token --address tcp://laptop.local:7300 --name shed |
      signet-agent join - --data $daily_log --config /var/lib/shed/agent.toml --no-start
    systemd-run -q --unit=shed -p WorkingDirectory=/var/lib/shed signet-agent serve --config agent.toml"
  expect_soon "the second board is not connected" 30 inside sh -c 'signet agents | grep -qE "^shed +idle"'
  in_home "the night with both boards fails" "sed 's/^round.agents = .*/round.agents = 2\nround.wait_s = 10/' room.toml >/etc/signet/room.toml
    systemctl start signet-retrain@room"
  expect "the job does not know both boards" health_says ': .*2 boards connected'
  good=$(last_run)
  inside systemctl kill -s KILL shed
  inside timeout 300 systemctl start signet-retrain@room 2>/dev/null || true
  expect "the night with one board is not withheld" [ "$(property signet-retrain@room ExecMainStatus)" = 12 ]
  expect "the board has not kept its model" uses_run "$good" current
  expect_soon "the timer's service does not name the board" 10 journal_says signet-retrain@room "missing: 'shed'"
  inside signet forget shed >/dev/null
  in_home "the night without the forgotten board fails" 'timeout 300 systemctl start signet-retrain@room'
  expect "the board has no new model" uses_run "$(last_run)" current
  expect "the board is still missed" health_says ': .*1 board connected'
  end_step
}

step_daily_reboot() {
  begin_step "reboot: the runs are kept, and the first model answers"
  stop_serving
  leave_device reboot
  boot_device
  expect_soon "the coordinator does not know its last run" 30 run_is room 'done'
  expect_soon "the coordinator does not know the board's model" 30 uses_run 3 current
  expect "the first run is lost" inside sh -c 'signet runs | grep -qw room'
  expect_prediction 2040 empty
  inside mv $daily_log $daily_log.1
  expect_prediction 2060 occupied
  end_step
}

step_closed_home() {
  local home=$device_disk/home/pi daily=$device_disk$daily_log
  begin_step "a log in a closed home folder, also after its rotation"
  install -d -m 700 -o 1000 -g 1000 "$home"
  (umask 022 && cp "$daily.1" "$home/log.csv")
  in_home "the data path cannot be changed" "sed -i 's#$daily_log#/home/pi/log.csv#' /etc/signet/agent.toml
    systemctl restart signet-predict@room
    systemctl restart --no-block signet-agent"
  expect_soon "the agent does not name the closed folder" 30 journal_says signet-agent 'permission denied.*signet-agent allow'
  expect_soon "the predictions do not name the closed folder" 30 journal_says signet-predict@room 'permission denied.*signet-agent allow'
  run_guide allow "$root" docs/operations.md
  expect_soon "the agent does not come back" 60 status_says signet-agent 'waiting for a run'
  expect_prediction 2080 empty /home/pi/log.csv
  mv "$home/log.csv" "$home/log.csv.1"
  (umask 022 && : >"$home/log.csv")
  expect_prediction 2100 occupied /home/pi/log.csv
  in_home "doctor or the agent cannot read the rotated log" 'signet-agent doctor
    timeout 300 signet start room.toml --agents 1 --rounds 200 --wait'
  end_step
}

# The log is in a closed home folder by now, and has Unix times.
step_label() {
  local table=/home/pi/log.labels from to
  begin_step "a period is marked on the board, and a job for faults learns it"
  from=$(date -u -d "@$((1750000000 + 60 * 3000))" +%Y-%m-%dT%H:%M:%SZ)
  to=$(date -u -d "@$((1750000000 + 60 * 3040))" +%Y-%m-%dT%H:%M:%SZ)
  room_rows 3000 40 | awk -F, -v OFS=, '{ $2 += 10; print }' >>"$device_disk/home/pi/log.csv"
  in_home "the job before the first fault needs attention" "signet init /home/pi/log.csv --faults --ignore state --name heat >heat.toml
    timeout 300 signet start heat.toml --agents 1 --wait | grep 'signet label'"
  in_home "the period cannot be marked" "umask 077; sudo signet-agent label $from $to heater | grep 'marked 40 rows'"
  expect "the table of periods does not belong to the log's owner" [ "$(inside stat -c '%u %a' $table)" = "1000 644" ]
  in_home "doctor does not list the period" "signet-agent doctor | grep -E 'heater +40'"
  in_home "the service does not learn the period" 'timeout 300 signet start heat.toml --agents 1 --wait'
  expect_soon "the board's model does not name the fault" 30 inside sh -c \
    'signet predict /var/lib/signet-agent/model.heat.safetensors /home/pi/log.csv --last | grep -q heater'
  end_step
}

# No service follows the job "heat". The page has no key for the owner of its process, so its data are asked for as that user.
step_alarm() {
  local page='setpriv --reuid=signet-coordinator --regid=signet-coordinator --clear-groups curl -fsS http://127.0.0.1:7380/data'
  begin_step "an alarm arrives with nothing enabled, is notified, and the page's command answers it"
  install_from_debian curl jq
  in_home "notify cannot be set" "sed -i '1i notify = [\"tee\", \"-a\", \"notified\"]' /etc/signet/coordinator.toml
    systemctl restart signet-serve"
  expect_soon "the board does not come back" 60 inside sh -c 'signet agents | grep -qE "^board +idle"'
  in_home "the trial message is not delivered" 'sudo signet notify'
  { room_rows 3040 60 && room_rows 3100 20 | awk -F, -v OFS=, '{ $2 += 10; print }' && room_rows 3120 60; } >>"$device_disk/home/pi/log.csv"
  expect_soon "the alarm is not notified" 30 inside grep -q "Alarm on 'board': 'heater'" /var/lib/signet-coordinator/notified
  in_home "the page does not ask for sudo" "$page/run | jq -e .as_service"
  in_home "the page's commands do not answer the alarms" "$page/alarms?name=board |
    jq -r '.boards[0].alarms[] | select(.answered | not) | \"sudo \" + .confirm' >commands
    test -s commands && bash -e commands
    signet alarms --json | jq -e '.boards[0].unanswered == 0'"
  end_step
}

step_daily_purge() {
  begin_step "purge ends the predictions"
  run_guide purge
  expect "a service for predictions or recording still runs" [ -z "$(inside pgrep -x signet-agent || true)" ]
  expect "purge left a service enabled" [ -z "$(find "$device_disk/etc/systemd/system" -name 'signet*.service' -o -name 'signet*.timer')" ]
  expect "the sensors are still available" broker_has signet/board/room/availability offline
  end_step
}

test_daily_use() {
  local started
  started=$(now_ms)
  begin_device
  step_serve
  step_first_job
  step_second_job
  step_record
  step_retraining
  step_daily_reboot
  step_night_without_a_board
  step_closed_home
  step_label
  step_alarm
  step_daily_purge
  step_first_boot
  leave_device poweroff
  say "device test of daily use on $device_arch: passed in $(seconds_since "$started")"
}
