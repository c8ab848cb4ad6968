# shellcheck shell=bash
# ./dev sim, ./dev remarks and ./dev fuzz. Sourced by ./dev, which sets root.
: "${root:?}"

run_simulation() {
  local arguments=()
  need_packages build test
  if [[ ${1:-} == --mutants ]]; then
    run_mutants "${@:2}"
    return
  fi
  if [[ " $* " == *' --beside '* ]]; then
    run_comparison "$@"
    return
  fi
  if (($# > 0)); then mapfile -t arguments < <(with_absolute_json "$@"); fi
  build_preset dev signet-sim
  "$root/build/dev/tests/sim/signet-sim" "${arguments[@]}"
}

# Fails unless this tree and another build simulate the same fleets alike.
run_comparison() { # --beside BUILD [--seeds N] [--first S]
  local seeds=300 first=1 other=''
  while (($# > 0)); do
    case $1 in
      --beside) other=$(absolute_path "${2:?"--beside BUILD"}") ;;
      --seeds) seeds=${2:?"--seeds N"} ;;
      --first) first=${2:?"--first S"} ;;
      *) fail_usage "./dev sim --beside BUILD takes --seeds N and --first S, or nothing" ;;
    esac
    shift 2
  done
  require_number --seeds "$seeds" 1 100000000
  require_number --first "$first" 0 100000000000
  [[ ! -d $other ]] || other=$other/tests/sim/signet-sim
  [[ -x $other ]] || fail_usage "there is no program $other; build it with ./dev build dev signet-sim in its tree"
  build_preset dev signet-sim
  compare_simulations "$root/build/dev/tests/sim/signet-sim" "$other" "$((10#$first))" "$((10#$seeds))" \
    "$root/build/dev/tests/sim/beside"
}

# Returns 0 if all fleets are alike, 1 if one differs, and 2 if a program did not simulate them all.
compare_simulations() { # THIS OTHER FIRST SEEDS FOLDER
  local -A programs=([this]=$1 [other]=$2)
  local first=$3 seeds=$4 folder=$5 side different=()
  mkdir -p "$folder"
  for side in other this; do
    if ! "${programs[$side]}" --fingerprints --first "$first" --seeds "$seeds" >"$folder/$side" ||
      (($(grep -c '^seed ' "$folder/$side") != seeds)); then
      warn "${programs[$side]} did not print the fingerprints of $seeds fleets; it has crashed, or is older than 0.9"
      return 2
    fi
  done
  mapfile -t different < <(diff "$folder/other" "$folder/this" | sed -n 's/^> seed \([0-9]*\):.*/\1/p')
  if ((${#different[@]} == 0)); then
    say "$seeds fleets, $(awk '{ sum += $3 } END { printf "%.0f", sum }' "$folder/this") events: no difference"
    return 0
  fi
  say "seed ${different[0]}: the first difference (- the other build, + this one):"
  for side in other this; do
    "${programs[$side]}" --replay "${different[0]}" >"$folder/$side.replay" || true
  done
  { diff -U 3 "$folder/other.replay" "$folder/this.replay" || true; } | sed -n '4,15p'
  say "${#different[@]} of $seeds fleets differ; all events of this seed are in ${folder#"$root"/}/*.replay"
  return 1
}

run_remarks() {
  local arguments=()
  need_packages build test
  if (($# > 0)); then mapfile -t arguments < <(with_absolute_json "$@"); fi
  build_preset dev signet-remarks
  "$root/build/dev/tests/remarks/signet-remarks" "${arguments[@]}"
}

# Every deliberate error of tests/sim/mutants.cmake must be found: within so many fleets, or by the tests with its tag.
run_mutants() { # [--seeds N] [--only PREFIX]
  local seeds=4000 only='' name what tag found missed=0 folder=$root/build/dev/tests/sim log mutant mutants targets=()
  while (($# > 0)); do
    case $1 in
      --seeds) seeds=${2:?"--seeds N"} ;;
      --only) only=${2:?"--only PREFIX"} ;;
      *) fail_usage "./dev sim --mutants takes --seeds N and --only PREFIX, or nothing" ;;
    esac
    shift 2
  done
  require_number --seeds "$seeds" 1 100000000
  build_preset dev signet-sim test_rules test_agent_session test_weeks
  mapfile -t mutants < <(awk -v prefix="$only" 'substr($0, 1, length(prefix)) == prefix' "$folder/mutants.list")
  ((${#mutants[@]} > 0)) || fail_usage "no deliberate error of tests/sim/mutants.cmake begins with '$only'"
  for mutant in "${mutants[@]}"; do targets+=("sim_mutant_${mutant%%$'\t'*}"); done
  build_preset dev "${targets[@]}"
  # Else whatever keeps them from running would count as found.
  quietly "a simulation without a deliberate error" "$folder/sound.log" "$folder/signet-sim" --seeds 100
  quietly "the tests without a deliberate error" "$folder/sound.log" "$root/build/dev/tests/core/rules/test_rules"
  quietly "an agent without a deliberate error" "$folder/sound.log" "$root/build/dev/tests/agent/test_agent_session"
  quietly "many runs without a deliberate error" "$folder/sound.log" "$folder/test_weeks"
  for mutant in "${mutants[@]}"; do
    IFS=$'\t' read -r name what tag <<<"$mutant"
    log=$folder/mutants/$name/log
    if [[ $tag == beside ]]; then
      found=$(compare_mutant "$folder/sim_mutant_$name" "$folder/signet-sim" "$log") || found=''
    elif [[ -n $tag ]]; then
      found=$(test_mutant "$folder/sim_mutant_$name" "$tag" "$log") || found=''
    else
      found=$(find_mutant "$folder/sim_mutant_$name" "$seeds" "$log") || found=''
    fi
    [[ -n $found ]] || missed=$((missed + 1))
    printf '%-26s %-12s %s\n' "$name" "${found:-NOT FOUND}" "$what"
  done
  say "$((${#mutants[@]} - missed)) of ${#mutants[@]} deliberate errors found, each by a test or within $seeds fleets"
  ((missed == 0))
}

# The first seed whose events differ from those of the sound program.
compare_mutant() { # PROGRAM SOUND_PROGRAM LOG
  local code=0
  compare_simulations "$1" "$2" 1 20 "$3.beside" >"$3" 2>&1 || code=$?
  ((code == 1)) && sed -n '1s/:.*//p' "$3"
}

# Prints the tag if an assertion of its tests fails.
test_mutant() { # PROGRAM TAG LOG
  ! timeout 600 "$1" --abort "[$2]" >"$3" 2>&1 && grep -q ': FAILED:$' "$3" && printf '[%s]' "$2"
}

# The seed that finds it. A mutant that dies of a signal is found as well; the seed is then not known.
find_mutant() { # PROGRAM SEEDS LOG
  local code=0 seed
  timeout 600 "$1" --seeds "$2" >"$3" 2>&1 || code=$?
  seed=$(sed -n 's/^seed \([0-9]*\): .*/\1/p' "$3" | head -n 1)
  ((code == 1 && ${#seed} > 0 || code > 128 && code != 137)) || return 1
  printf '%s' "${seed:+seed $seed}"
  [[ -n $seed ]] || printf 'it died'
}

# libFuzzer on each target in turn, with what earlier runs have found worth keeping.
run_fuzz() {
  local minutes=1 seconds='' target='' targets=() failed=() total=0 executions name bytes list
  local -A bytes_max=()
  while (($# > 0)); do
    case $1 in
      --minutes) minutes=${2:?"./dev fuzz --minutes M"} && shift ;;
      --seconds) seconds=${2:?"./dev fuzz --seconds S"} && shift ;;
      --target) target=${2:?"./dev fuzz --target NAME"} && shift ;;
      *) fail_usage "unknown option '$1'; ./dev help all lists them" ;;
    esac
    shift
  done
  require_number --minutes "$minutes" 1 100000
  [[ -z $seconds ]] || require_number --seconds "$seconds" 1 6000000
  need_packages build test asan
  build_preset fuzz signet-fuzz
  list=$(SIGNET_FUZZ_TARGET=list "$root/build/fuzz/tests/fuzz/signet-fuzz") ||
    fail "build/fuzz/tests/fuzz/signet-fuzz does not run"
  while IFS=$'\t' read -r name bytes; do
    targets+=("$name")
    bytes_max[$name]=$bytes
  done <<<"$list"
  if [[ -n $target ]]; then
    [[ " ${targets[*]} " == *" $target "* ]] ||
      fail_usage "unknown target '$target'; there are: ${targets[*]}"
    targets=("$target")
  fi
  for target in "${targets[@]}"; do
    executions=0
    if fuzz_target "$target" "${seconds:-$((minutes * 60))}" "${bytes_max[$target]}"; then
      executions=$(executions_of "$target")
    fi
    ((executions > 0)) || failed+=("$target")
    total=$((total + executions))
    printf '%-20s %12d executions\n' "$target" "$executions"
  done
  say "$total executions in all, ${#failed[@]} targets failed${failed[*]:+: ${failed[*]}}"
  ((${#failed[@]} == 0))
}

fuzz_target() { # TARGET SECONDS BYTES_MAX
  local folder=$root/build/fuzz/found/$1
  mkdir -p "$folder/seeds" "$folder/corpus"
  # The entropic schedule and the stacks of allocations take longer than most targets. A replay shows those stacks.
  if ASAN_OPTIONS=malloc_context_size=0:${ASAN_OPTIONS:-} SIGNET_FUZZ_TARGET=$1 SIGNET_FUZZ_SEEDS=$folder/seeds \
    "$root/build/fuzz/tests/fuzz/signet-fuzz" -max_total_time="$2" -print_final_stats=1 -entropic=0 \
    -max_len="$3" -timeout=20 -rss_limit_mb=1500 -artifact_prefix="$folder/" \
    "$folder/corpus" "$folder/seeds" >"$folder/log" 2>&1; then
    return
  fi
  tail -n 40 "$folder/log" >&2
  warn "$1 failed; its input lies in ${folder#"$root"/}, and again: SIGNET_FUZZ_TARGET=$1" \
    "build/fuzz/tests/fuzz/signet-fuzz FILE"
  return 1
}

executions_of() { # TARGET
  local count
  count=$(sed -n 's/^stat::number_of_executed_units: *//p' "$root/build/fuzz/found/$1/log")
  printf '%s' "${count:-0}"
}
