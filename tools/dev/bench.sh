# shellcheck shell=bash
# ./dev bench: benchmarks. Sourced by ./dev, which sets root.
: "${root:?}"

bench_preset=bench

# Full builds do not include benchmarks: each has a target bench_NAME.
benchmark_targets() { # PART OF NAME
  ninja -C "$root/build/$bench_preset" -t targets all | sed -n 's/^\(bench_[^:/]*\): phony$/\1/p' |
    grep -vxE 'bench_agent|bench_table|bench_fleet' | # parts of "rounds", "table" and "fleet"
    grep -F -- "$1" | sort
}

# Makes the paths of --json, --log, --logs, --plot, --keep and --beside absolute, because benchmarks run in another folder.
with_absolute_json() { # ARGUMENT... -> one a line
  local previous='' argument
  for argument in "$@"; do
    if [[ $previous =~ ^--(json|log|logs|plot|keep|beside)$ ]]; then argument=$(absolute_path "$argument"); fi
    printf '%s\n' "$argument"
    previous=$argument
  done
}

# Measures real processes over loopback; --peer adds pyzmq and NumPy, --keys encryption.
bench_rounds() { # ARGUMENT...
  local groups=(rounds) targets=(signet-coordinator bench_agent)
  if [[ " $* " == *" --keys "* ]]; then targets+=(signet signet-agent); fi
  if [[ " $* " == *" --peer "* ]]; then groups+=(peer); fi
  need_packages "${groups[@]}"
  build_preset "$bench_preset" "${targets[@]}"
  # Debian's own Python: its packages are not another one's.
  /usr/bin/python3 "$root/tests/bench/rounds.py" --build "$root/build/$bench_preset" "$@"
}

# Measures one coordinator with thousands of boards.
bench_fleet() { # ARGUMENT...
  need_packages rounds
  if [[ " $* " == *" --plot "* ]]; then need_packages paper; fi
  build_preset "$bench_preset" signet-coordinator signet bench_fleet
  /usr/bin/python3 "$root/tests/bench/fleet.py" --build "$root/build/$bench_preset" "$@"
}

# Measures a whole run of a large external model.
bench_large() { # ARGUMENT...
  need_packages rounds peer
  build_preset "$bench_preset" signet-coordinator signet signet-agent
  /usr/bin/python3 "$root/tests/bench/large.py" --build "$root/build/$bench_preset" "$@"
}

# Measures what large logs and many sounds cost a board in two nights.
bench_nights() { # ARGUMENT...
  need_packages rounds
  build_preset "$bench_preset" signet-coordinator signet signet-agent
  /usr/bin/python3 "$root/tests/bench/nights.py" --build "$root/build/$bench_preset" "$@"
}

# Measures a board's traffic in a month; needs root.
bench_month() { # ARGUMENT...
  need_packages rounds netfaults
  build_preset "$bench_preset" signet-coordinator signet signet-agent
  /usr/bin/python3 "$root/tests/bench/month.py" --build "$root/build/$bench_preset" "$@"
}

# Measures the processor time of each feature, beside a peer or a limit.
bench_features() { # ARGUMENT...
  need_packages rounds tables features torch
  build_preset "$bench_preset" signet-coordinator signet signet-agent bench_alarm_books
  /usr/bin/python3 "$root/tests/bench/features.py" --build "$root/build/$bench_preset" "$@"
}

# Measures the cost of the page of a run.
bench_page() { # ARGUMENT...
  need_packages rounds
  build_preset "$bench_preset" signet-coordinator signet bench_agent
  /usr/bin/python3 "$root/tests/bench/page.py" --build "$root/build/$bench_preset" "$@"
}

# Reads a table as an agent does, beside pandas.
bench_table() { # ARGUMENT...
  need_packages rounds tables
  build_preset "$bench_preset" bench_table
  /usr/bin/python3 "$root/tests/bench/table.py" --build "$root/build/$bench_preset" "$@"
}

# Measures the service for predictions, from a row to its MQTT message.
bench_predict() { # ARGUMENT...
  need_packages rounds broker
  build_preset "$bench_preset" signet-agent
  /usr/bin/python3 "$root/tests/bench/predict.py" --build "$root/build/$bench_preset" "$@"
}

# Gradients, and the memory of an agent that computes them; --peer beside PyTorch.
bench_gradients() { # ARGUMENT...
  local groups=(rounds)
  if [[ " $* " == *" --peer "* ]]; then groups+=(torch); fi
  need_packages "${groups[@]}"
  build_preset "$bench_preset" gradient_timer signet-coordinator signet-agent
  /usr/bin/python3 "$root/tests/bench/gradients.py" --build "$root/build/$bench_preset" "$@"
}

# Checks that each benchmark runs and that its report can be read, not how fast it is.
bench_quick() {
  local report=$root/build/bench_quick.json line arguments
  while read -r line; do
    read -ra arguments <<<"$line"
    rm -f "$report"
    run_benchmarks "${arguments[@]/REPORT/$report}" </dev/null
    if [[ $line == *REPORT* ]]; then python3 -m json.tool "$report" >/dev/null; fi
  done <<'QUICK'
vote --quick --json REPORT
closing --seconds 0.01 --json REPORT
products
privacy
trainer --benchmark_min_time=0.01
gradients --seconds 0.01 --repeats 1 --json REPORT
table --rows 20000 --repeats 1 --no-peer --json REPORT
predict --rows 20 --old 2000
rounds --dimensions 10000 --seconds 0.2 --repeats 1 --peer --keys --json REPORT
large --parameters 100000 --rounds 20 --json REPORT
nights --megabytes 10 --sounds 40 --days 10 --json REPORT
features --sizes 0.05 --only start/|/long|/npy|/anomalies|private|carry|alarms/|dense10k$ --json REPORT
page --seconds 1 --repeats 1 --starts 1 --json REPORT
fleet --agents 20 --dimension 10000 --seconds 1 --quick --json REPORT
QUICK
}

# Counts instructions on ARM. The compiler and the emulator are those of Debian 12, as for the packages.
bench_arm() { # [ARCH...] [OPTION...]
  local architectures=() arch
  while [[ ${1:-} =~ ^(arm64|armhf|armv6)$ ]]; do
    architectures+=("$1")
    shift
  done
  ((${#architectures[@]} > 0)) || architectures=(arm64 armhf armv6)
  require_packaging_system
  if ! is_bookworm; then
    dev_in_bookworm "build boards test qemu plugin ${architectures[*]}" bench arm "${architectures[@]}" "$@"
    return
  fi
  need_packages build boards test qemu plugin "${architectures[@]}"
  for arch in "${architectures[@]}"; do
    make_sysroot "$arch"
    build_preset "$arch" counted_work
  done
  g++-12 -std=c++23 -O2 -shared -fPIC "$root/tests/bench/instruction_plugin.cpp" -o "$root/build/instruction_plugin.so"
  /usr/bin/python3 "$root/tests/bench/instructions.py" --build "$root/build" "${architectures[@]}" "$@"
}

run_benchmarks() { # [--preset P] [NAME [ARGUMENT...]]
  if [[ ${1:-} == --preset ]]; then
    bench_preset=${2:?"./dev bench --preset P"}
    require_preset "$bench_preset"
    shift 2
  fi
  local name=${1:-} targets target arguments=()
  if (($# > 1)); then mapfile -t arguments < <(with_absolute_json "${@:2}"); fi
  if [[ $name == arm ]]; then
    bench_arm "${arguments[@]}"
    return
  fi
  need_packages_of_preset bench
  configure_preset "$bench_preset"
  # It was configured before the packages of benchmarks were installed.
  grep -q '^benchmark_DIR:PATH=.*NOTFOUND' "$root/build/$bench_preset/CMakeCache.txt" &&
    quietly "configuring $bench_preset" "$root/build/$bench_preset.configure.log" run_in_root cmake --preset "$bench_preset"
  case $name in
    rounds | fleet | large | month | nights | features | page | table | gradients | predict | quick)
      "bench_$name" "${arguments[@]}"
      return
      ;;
  esac
  mapfile -t targets < <(benchmark_targets "$name")
  ((${#targets[@]} > 0)) || fail "there is no benchmark with '$name' in its name"
  build_preset "$bench_preset" "${targets[@]}"
  for target in "${targets[@]}"; do
    say "== $target"
    "$(find "$root/build/$bench_preset" -type f -name "$target" -perm -u+x)" "${arguments[@]}"
  done
}
