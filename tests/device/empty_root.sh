#!/usr/bin/env bash
# empty_root.sh ARCHIVE
#
# An ordinary user unpacks the archive into a root that has nothing else, not even /proc, and trains there. Needs root, and
# for an archive of another architecture qemu-user registered with the kernel. The network and all processes end with the test.
set -euo pipefail

if [[ -z ${SIGNET_OWN_NETWORK:-} ]]; then SIGNET_OWN_NETWORK=1 exec unshare --net --pid --fork --kill-child "$0" "$@"; fi
archive=$1
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
readonly user=65534:65534 system=$work/root logs=$work/logs
# The loader gives a meaning to colons and blanks in paths.
readonly home='/home/a user: 1'
variables=()
if [[ $archive == *-armv6.tar.gz ]]; then variables=(QEMU_CPU=arm1176); fi

fail() {
  tail -n 20 "$logs"/* >&2
  echo "empty root: $*" >&2
  exit 1
}

# Runs a program of the archive as the user, in the home folder.
run() { # PROGRAM ARGUMENT...
  env -i "${variables[@]}" "$(type -P unshare)" --root "$system" --wd "$home" --setgid "${user#*:}" --setuid "${user%:*}" \
    "./$folder/bin/$1" "${@:2}"
}

soon() { # TEXT COMMAND...
  local end=$((SECONDS + 120))
  until "${@:2}"; do
    ((SECONDS < end)) || fail "$1"
    sleep 0.2
  done
}

unpack() {
  chmod 755 "$work"
  mkdir -p "$logs" "$system$home"
  chmod -R 755 "$system"
  chown $user "$system$home"
  setpriv --reuid "${user%:*}" --regid "${user#*:}" --clear-groups tar -xz -C "$system$home" <"$archive"
  folder=$(basename "$archive" .tar.gz)
  awk 'BEGIN { srand(1); print "temperature,co2,state"
    for (i = 0; i < 400; i++) printf "%.2f,%.0f,%s\n", 19 + 2 * rand(), 450 + i % 2 * 400 + 200 * rand(), i % 2 ? "occupied" : "empty"
  }' | install -m 644 /dev/stdin "$system$home/room.csv"
}

test_simulation() {
  run signet init room.csv --label state 2>"$logs/init" | install -m 644 /dev/stdin "$system$home/job.toml" || fail "init failed"
  run signet simulate job.toml --data room.csv --agents 2 --rounds 60 --export simulated.safetensors >"$logs/simulate" 2>&1 ||
    fail "simulate failed"
  expect_useful simulated.safetensors
}

expect_useful() { # MODEL
  printf 'temperature,co2\n20,500\n20,1000\n' | install -m 644 /dev/stdin "$system$home/new.csv"
  run signet predict "$1" new.csv >"$logs/predict" 2>&1 || fail "$1 cannot be applied"
  [[ $(tail -n 2 "$logs/predict" | grep -oE 'empty|occupied' | xargs) == 'empty occupied' ]] || fail "$1 predicts wrongly"
}

# The module of EUC-JP needs a library beside it.
test_encodings() {
  local encoding name
  for encoding in windows-1252:Gerät utf-16le:Gerät euc-jp:状態; do
    name=${encoding#*:} encoding=${encoding%:*}
    sed "1s/state/$name/" "$system$home/room.csv" | iconv -f utf-8 -t "$encoding" | install -m 644 /dev/stdin "$system$home/other.csv"
    run signet init other.csv --label "$name" --encoding "$encoding" >"$logs/encoding" 2>&1 || fail "a log in $encoding cannot be read"
  done
}

answers() { run signet status >/dev/null 2>&1; }

join_board() { # NAME ADDRESS [SECONDS]
  install -d -o "${user%:*}" "$system$home/$1"
  run signet token --address "$2" 2>"$logs/token" |
    run signet-agent join - --name "$1" --data "$home/room.csv" --config "$1/agent.toml" --timeout-s "${3:-60}" >"$logs/join" 2>&1
}

test_fleet() {
  local coordinator board
  run signet-coordinator run job.toml --listen tcp://0.0.0.0:7300 --agents 2 --rounds 60 --json run.json \
    --export trained.safetensors >"$logs/coordinator" 2>&1 &
  coordinator=$!
  soon "the coordinator does not answer" answers
  if join_board lost tcp://laptop.local:7300 3; then fail "a board has joined under a name that nobody has"; fi
  grep -q "IP address.*avahi-daemon.*libnss-mdns" "$logs/join" || fail "a name with .local gets no remedy"
  for board in kitchen attic; do
    join_board $board tcp://127.0.0.1:7300 || fail "the board $board cannot join"
    [[ -s $system$home/$board/agent.key ]] || fail "the board $board has no key"
    run signet-agent run --config $board/agent.toml >"$logs/$board" 2>&1 &
  done
  soon "the run does not end" test -s "$system$home/run.json"
  wait "$coordinator" || fail "the coordinator has failed"
  grep -q '"replicas_equal": true' "$system$home/run.json" || fail "the replicas differ"
  expect_useful trained.safetensors
}

test_preloaded_library() {
  install -D -m 644 /dev/stdin "$system/etc/ld.so.preload" <<<'/usr/lib/arm-linux-gnueabihf/libarmmem-v6l.so'
  [[ -z $(run signet --version 2>&1 >/dev/null) ]] || fail "the loader reads the system's ld.so.preload"
}

test_moved_program() {
  local code=0
  cp "$system$home/$folder/bin/signet" "$system$home/$folder/bin/renamed"
  run renamed --version 2>"$logs/renamed" || code=$?
  [[ $code == 127 && $(<"$logs/renamed") == *'link to it'* ]] || fail "a renamed program does not say what it lacks"
  ln -sf signet "$system$home/$folder/bin/renamed"
  run renamed --version >/dev/null || fail "a link to a program does not start it"
}

record() { run signet-agent record "$1" room --mqtt "${2:-mqtts://127.0.0.1:8883}" >"$logs/$1" 2>&1; } # FOLDER [BROKER]

test_unknown_broker() {
  record unknown mqtt://homeassistant.local &
  soon "a broker's name with .local gets no remedy" grep -qs 'homeassistant.local is not known (.*name.*avahi-daemon' "$logs/unknown"
}

# The certificates are where Fedora has them, and Debian's OpenSSL does not look.
test_certificates() {
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1 -subj /CN=broker \
    -addext subjectAltName=IP:127.0.0.1 -keyout "$work/broker.key" -out "$work/broker.crt" 2>"$logs/openssl"
  printf 'user root\nallow_anonymous true\nlistener 8883 127.0.0.1\ncertfile %s\nkeyfile %s\n' "$work"/broker.{crt,key} \
    >"$work/broker.conf"
  PATH=$PATH:/usr/sbin mosquitto -c "$work/broker.conf" >"$logs/broker" 2>&1 &
  soon "the broker does not start" grep -qs running "$logs/broker"
  record untrusted &
  soon "an unknown certificate is not refused" grep -qs 'does not trust' "$logs/untrusted"
  install -D -m 644 "$work/broker.crt" "$system/etc/pki/tls/certs/ca-bundle.crt"
  record trusted &
  soon "the system's certificates are not used" grep -q 'New client connected' "$logs/broker"
}

ip link set lo up
unpack
test_simulation
test_encodings
test_fleet
test_preloaded_library
test_moved_program
test_unknown_broker
test_certificates
echo "$folder works in an empty root"
