# shellcheck shell=bash
# ./dev test and ./dev onnx. Sourced by ./dev, which sets root.
: "${root:?}"

readonly suites=$root/build/dev/tests/suites.list # written by tests/suites.cmake

update_suites() {
  configure_preset dev
  quietly "listing the tests" "$root/build/dev.configure.log" ninja -C "$root/build/dev" build.ninja
}

suites_below() { # FOLDER
  awk -v folder="$1/" 'index($1 "/", folder) == 1' "$suites"
}

targets_of_suites() { awk '{ for (i = 3; i <= NF; ++i) print $i }' | sort -u; }

# Builds the targets of the lines of $suites on the standard input.
build_suites() {
  local targets
  mapfile -t targets < <(targets_of_suites)
  if ((${#targets[@]} > 0)); then build_preset dev "${targets[@]}"; fi
}

test_quickly() {
  local left_out
  update_suites
  build_suites < <(awk '$2 == "quick"' "$suites")
  left_out=$(
    say "left out: the slow tests of these folders, which './dev test FOLDER' and './dev test --complete' run"
    awk '$2 == "slow" { sub("^tests/", "", $1); print $1 }' "$suites" | sort -u | xargs -s 110 echo ' '
  )
  run_ctest dev -L '^quick$'
}

# The folder below tests/ for one of the sources or of the tests, given from the root or from the caller's folder.
folder_of_tests() { # FOLDER
  local path
  for path in "$(absolute_path "$1")" "$root/$1" "$root/tests/$1"; do
    [[ -d $path ]] || continue
    path=$(realpath --relative-base="$root" "$path")
    [[ $path != /* ]] || continue
    case $path in
      . | tests) say tests ;;
      *) say "tests/${path#tests/}" ;;
    esac
    return
  done
  fail_usage "'$1' is no folder of Signet (example: core/vote), and none of the presets: ${presets:?}"
}

# A folder without tests of its own is tested with the one that contains it.
test_folder() { # FOLDER [CTEST ARGUMENT...]
  local folder=$1
  update_suites
  while [[ -z $(suites_below "$folder") ]]; do
    folder=${folder%/*}
    [[ $folder != tests ]] || fail_usage "${1#tests/} has no tests that ./dev test runs; ./dev help all lists the other checks"
  done
  [[ $folder == "$1" ]] || say "${1#tests/} is tested with $folder"
  build_suites < <(suites_below "$folder")
  run_ctest dev -L "^$folder(/|\$)" "${@:2}"
}

# Busy processes compete with the tests. They end with this script, whatever ends that.
repeat_under_load() { # FOLDER TIMES PROCESSES [CTEST ARGUMENT...]
  local folder=$1 times=$2 count=$3 suites_to_repeat busy=() code=0
  update_suites
  suites_to_repeat=$(suites_below "$folder" | awk '$2 == "realtime"')
  [[ -n $suites_to_repeat ]] || fail_usage "${folder#tests/} has no tests of real time, so --repeat has nothing to run"
  build_suites <<<"$suites_to_repeat"
  say "runs of each test of real time: $times; busy processes: $count"
  while ((${#busy[@]} < count)); do
    while kill -0 $$; do :; done &>/dev/null &
    busy+=($!)
  done
  run_ctest dev -L '^realtime$' -L "^$folder(/|\$)" --repeat "until-fail:$times" "${@:4}" || code=$?
  if ((count > 0)); then kill "${busy[@]}"; fi
  return "$code"
}

run_tests() { # [PRESET | FOLDER] [--complete] [--repeat N [--load N]] [-- CTEST ARGUMENT...]
  local given=$# preset=dev name='' folder='' complete='' repeat='' load='' targets=()
  while (($# > 0)) && [[ $1 != -- ]]; do
    if [[ $1 == --complete ]]; then
      complete=yes
    elif [[ $1 == --repeat ]]; then
      require_number --repeat "${2:-}" 1 10000
      repeat=$((10#$2)) && shift
    elif [[ $1 == --load ]]; then
      require_number --load "${2:-}" 0 1024
      load=$((10#$2)) && shift
    elif [[ -z $name && $1 != -* ]]; then
      name=$1
    else
      fail_usage "./dev test takes one folder or preset; arguments for ctest stand after --: ./dev test ${name:-dev} -- $*"
    fi
    shift
  done
  if (($# > 0)); then shift; fi
  [[ -z $load || -n $repeat ]] || fail_usage "--load needs --repeat: ./dev test --repeat 10 --load $load"
  if [[ -n $repeat && $name =~ ^(amd64|arm64|armhf|armv6|unity|asan|parsers|tsan|threads)$ ]]; then
    fail_usage "--repeat is only for the preset dev, not for $name"
  fi
  case $name in
    '') ;;
    release | bench) fail_usage "the preset $name has no tests; ./dev test uses dev" ;;
    amd64 | arm64 | armhf | armv6)
      [[ -z $complete ]] || fail_usage "--complete is not for the preset $name"
      run_cross "$name" "$@"
      return
      ;;
    dev | unity | asan | parsers | tsan) preset=$name ;;
    threads)
      preset=tsan targets=(thread_tests)
      set -- -L '^threads$' "$@"
      ;;
    *) folder=$(folder_of_tests "$name") ;;
  esac
  need_packages_of_preset "$preset"
  if [[ -n $complete ]]; then need_packages demo lint pip readers torch; fi
  if ((given == 0)); then
    test_quickly
  elif [[ -n $repeat ]]; then
    repeat_under_load "${folder:-tests}" "$repeat" "${load:-$(nproc)}" "$@"
  elif [[ -n $folder ]]; then
    test_folder "$folder" "$@"
  else
    build_preset "$preset" "${targets[@]}"
    run_ctest "$preset" "$@"
  fi
}

# The same test is among those of ./dev test --complete.
run_onnx() {
  (($# == 0)) || fail_usage "./dev onnx takes nothing"
  need_packages build test readers
  build_preset dev test_onnx
  /usr/bin/python3 "$root/tests/core/onnx/readers_test.py" "$root/build/dev/tests/core/onnx/test_onnx"
}

# Sanitizers write their reports into this folder, because a test that kills or restarts a program may not notice its
# end. The programs may run as another user.
collect_reports_in() { # FOLDER
  chmod 1777 "$1"
  install -m 644 "$root/tests/tsan.supp" "$1"
  export ASAN_OPTIONS="${ASAN_OPTIONS:-} log_path=$1/report"
  export TSAN_OPTIONS="${TSAN_OPTIONS:-} log_path=$1/report suppressions=$1/tsan.supp"
}

# Prints the reports, deletes the folder, and fails if there was one.
check_reports_in() { # FOLDER
  local found
  found=$(find "$1" -name 'report.*' -exec head -n 80 {} +)
  rm -rf "$1"
  [[ -z $found ]] || say "$found"$'\n'"a sanitizer has reported the errors above"
  [[ -z $found ]]
}

# Runs the tests of a built preset; the last line printed counts them. If the caller has set `complete`, an unexpected
# skip is a failure. `left_out` is printed before the count.
run_ctest() { # PRESET [CTEST ARGUMENT...]
  local preset=$1 started reports='' code=0 log=$root/build/$1.ctest.log results=$root/build/$1.junit.xml
  shift
  rm -f "$results"
  started=$(now_ms)
  say "testing $preset"
  if [[ $preset =~ ^(asan|tsan)$ ]]; then reports=$(mktemp -d) && collect_reports_in "$reports"; fi
  (cd "$root" && ctest --preset "$preset" --output-on-failure --no-label-summary --output-junit "$results" -j 4 "$@") 2>&1 |
    tee "$log" | show_only_failures || code=${PIPESTATUS[0]}
  say "tested in $(seconds_since "$started"); every test is in ${log#"$root"/}"
  if [[ -n $reports ]]; then check_reports_in "$reports" || code=1; fi
  if [[ -n ${left_out:-} ]]; then say "$left_out"; fi
  /usr/bin/python3 "$root/tools/dev/results.py" "$results" ${complete:+--expected-skips "$root/tests/expected_skips.txt"} &&
    ((code == 0))
}

# A passing test is a line in the log and a dot here.
show_only_failures() {
  awk '
    /^ *([0-9]+\/[0-9]+ )?Test +#[0-9]+: .* Passed +[0-9.]+ sec$/ {
      printf "."; fflush(); if (++dots % 100 == 0) print ""; next }
    /^ *Start +[0-9]+: / || /^Test project / || /^Preset / { next }
    dots % 100 { print ""; dots = 0 }
    { print; fflush() }'
}
