# shellcheck shell=bash
# ./dev federation: agents of all architectures in one federation, the ARM ones under qemu-user.
# Sourced by ./dev, which sets root.
: "${root:?}" "${device_guide:?}"

readonly federation_folder=build/federation
federation_pids=()
# The limit of an ARMv6 agent's memory for a table job.
readonly armv6_kilobytes_max=20000
# qemu puts the 4 GiB of an ARMv6 program at this address.
readonly armv6_base=0x200000000000

# Votes that are the same on every machine (tests/bench/rounds_agent.cpp), so that all digests must be.
federation_votes_job() { # AGENTS
  cat <<JOB
name = "votes"
data = { format = "idx", classes = 100, normalise = "none" }
model = { input = [1000], layers = [{ type = "dense", units = 100 }] }
training = { momentum = 0.0 }
rate = { controller = "fixed", value = 1e-4 }
round = { agents = $1, quorum = $1 }
stop = { rounds = 200 }
evaluate = { every = 0 }
JOB
}

# Training, which differs by architecture in its last bits: replicas may not.
federation_training_job() { # AGENTS
  sed -e "s/^agents = .*/agents = $1\\nquorum = $1/" -e 's/^rounds = .*/rounds = 300/' \
    "$root/jobs/digits-boards.toml"
}

# Agents and coordinator must compute the same rotation, or the coordinator takes the votes for damaged.
federation_rotated_job() { # AGENTS
  federation_training_job "$1" | sed -e '/^horizon = /d' -e '/^momentum = /d' -e 's/^rounds = .*/rounds = 40/'
  printf '\n[vote]\nfeedback = "rotated"\n'
}

# A program of ARCH, as this machine runs it.
command_of() { # ARCH PROGRAM -> words, one a line
  emulator_of "$1"
  if [[ $1 != amd64 ]]; then printf '%s\n' -L "$root/build/sysroot-$1"; fi
  if [[ $1 == armv6 ]]; then printf '%s\n' -B $armv6_base; fi
  printf '%s\n' "$root/build/$1/$2"
}

start_program() { # LOG ARCH PROGRAM ARGUMENT...
  local log=$1 words
  mapfile -t words < <(command_of "$2" "$3")
  shift 3
  timeout -k 5 600 "${words[@]}" "$@" >"$log" 2>&1 </dev/null &
  federation_pids+=($!)
}

end_federation() {
  # TERM, which timeout(1) hands on.
  if ((${#federation_pids[@]} > 0)); then kill -TERM "${federation_pids[@]}" 2>/dev/null || true; fi
  federation_pids=()
}

figure() { sed -n "s/^ *\"$2\": \"\\{0,1\\}\\([a-z0-9]*\\)\"\\{0,1\\},\\{0,1\\}$/\\1/p" "$1"; } # JSON KEY

start_agent() { # JOB FOLDER NUMBER ARCH PORT AGENTS
  if [[ $1 == votes ]]; then
    start_program "$2/agent-$3.log" "$4" tests/bench/bench_agent "agent-$3" "tcp://127.0.0.1:$5"
  else
    mkdir -p "$2/agent-$3"
    STATE_DIRECTORY=$2/agent-$3 start_program "$2/agent-$3.log" "$4" agent/signet-agent run --name "agent-$3" \
      --coordinator "tcp://127.0.0.1:$5" --encryption off --data "$root/build/digits" --shard "$3/$6"
  fi
}

# Prints the resident kilobytes of an ARMv6 program, without those of qemu, twice a second until it ends.
watch_memory() { # PID_OF_TIMEOUT
  local pid
  while sleep 0.5 && pid=$(cat "/proc/$1/task/$1/children" 2>/dev/null); do
    awk -v prefix="${armv6_base:2:4}" '
      /^[0-9a-f]+-/ { own = index($1, prefix) == 1 && index($1, "-") == 13 }
      own && /^Rss:/ { sum += $2 }
      END { printf "%d\n", sum * 1.024 }' "/proc/${pid% }/smaps" 2>/dev/null || true
  done
}

check_memory() { # FOLDER
  local most
  most=$(sort -n "$1/memory" | tail -n 1)
  ((${most:-0} > 0)) || fail "the memory of the ARMv6 agent was not measured"
  say "  the ARMv6 agent had at most $most kB of resident memory"
  ((most < armv6_kilobytes_max)) || fail "the ARMv6 agent needs more than $armv6_kilobytes_max kB"
}

check_rotated_votes() { # FOLDER
  local accuracy
  if grep 'they were damaged' "$1/coordinator.log"; then fail "the rotations in ${1#"$root"/} differ"; fi
  accuracy=$(sed -n 's/^ *"test_accuracy": \([0-9.]*\).*/\1/p' "$1/run.json")
  say "  no vote was damaged, and the test accuracy is $accuracy"
  awk -v accuracy="$accuracy" 'BEGIN { exit !(accuracy >= 0.93) }' || fail "rotated votes must reach 0.93 on the digits"
}

# One federation to its end; its digest goes to the file of that name in its folder.
federate() { # JOB COORDINATOR AGENT...
  local job=$1 agents=$(($# - 2)) folder started number=0 arch port pid code=0 test_data=()
  [[ $job != rotated ]] || test_data=(--data "$root/build/digits")
  folder=$(federation_folder_of "$@")
  port=$(choose_port)
  rm -rf "$folder"
  mkdir -p "$folder"
  "federation_${job}_job" $agents >"$folder/job.toml"
  started=$(now_ms)
  trap end_federation EXIT
  # An emulator does not tell who owns a connection, so the default would need keys.
  start_program "$folder/coordinator.log" "$2" coordinator/signet-coordinator run "$folder/job.toml" \
    --listen "tcp://127.0.0.1:$port" --encryption off \
    --state "$folder/run.signet" --json "$folder/run.json" --progress none "${test_data[@]}"
  for arch in "${@:3}"; do
    start_agent "$job" "$folder" "$number" "$arch" "$port" $agents
    if [[ $job == training && $arch == armv6 ]]; then watch_memory "${federation_pids[-1]}" >>"$folder/memory" & fi
    number=$((number + 1))
  done
  # The coordinator is the first; the agents end when it has told them.
  for pid in "${federation_pids[@]}"; do
    wait "$pid" || code=$?
    if ((code != 0)); then break; fi
  done
  end_federation
  trap - EXIT
  ((code == 0)) || { cat "$folder"/*.log >&2 && fail "the federation in ${folder#"$root"/} ended with $code"; }
  [[ $(figure "$folder/run.json" replicas_equal) == true && $(figure "$folder/run.json" agents) == "$agents" ]] ||
    fail "the replicas of ${folder#"$root"/} are not equal"
  figure "$folder/run.json" digest >"$folder/digest"
  printf '  %-9s coordinator %-6s agents %s: digest %s, replicas equal, %s\n' "$1" "$2" "${*:3}" \
    "$(<"$folder/digest")" "$(seconds_since "$started")"
  if [[ $job == rotated ]]; then check_rotated_votes "$folder"; fi
  if [[ $job == training && " ${*:3} " == *" armv6 "* ]]; then check_memory "$folder"; fi
}

federation_folder_of() { (IFS=- && say "$root/$federation_folder/$*"); } # JOB COORDINATOR AGENT...
digest_of() { cat "$(federation_folder_of "$@")/digest"; }              # JOB COORDINATOR AGENT...

run_federation() { # [ARCH...]
  local arch agents natives
  (($# > 0)) || set -- arm64 armhf armv6
  for arch in "$@"; do
    [[ $arch =~ ^(arm64|armhf|armv6)$ ]] || fail_usage "./dev federation takes arm64, armhf and armv6, not '$arch'"
  done
  require_packaging_system
  if ! is_bookworm; then
    dev_in_bookworm "build boards test $* qemu" federation "$@"
    return
  fi
  need_packages build boards test "$@" qemu
  agents=(amd64 "$@")
  natives=("${agents[@]/*/amd64}")
  for arch in "$@"; do make_sysroot "$arch"; done
  for arch in "${agents[@]}"; do
    build_preset "$arch" signet-agent signet-coordinator bench_agent
  done
  make_tables
  say "federations of ${agents[*]} (ARM under qemu), logs in $federation_folder/:"
  federate votes amd64 "${natives[@]}"
  for arch in "${agents[@]}"; do
    federate votes "$arch" "${agents[@]}"
    [[ $(digest_of votes "$arch" "${agents[@]}") == "$(digest_of votes amd64 "${natives[@]}")" ]] ||
      fail "the same votes made another model with a coordinator of $arch"
  done
  say "  the same votes made the same model, bit for bit, on every architecture"
  federate training amd64 "${agents[@]}"
  federate training "$1" "${agents[@]}"
  federate rotated amd64 "${agents[@]}"
  federate rotated "$1" "${agents[@]}"
  say "  training made equal replicas in each federation"
}
