#!/usr/bin/env bash
# ./dev sim --mutants: a deliberate error is found when a simulation says where, or dies of it; not when it never ran.
# ./dev sim --beside: two builds are alike only if both have simulated all fleets.
set -euo pipefail

source_folder=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
caller_folder=$root
# shellcheck source=tools/dev/common.sh
source "$source_folder/tools/dev/common.sh"
# shellcheck source=tools/dev/sim.sh
source "$source_folder/tools/dev/sim.sh"

mutant() { # TEXT: of a program that runs as the mutant
  printf '#!/bin/sh\n%s\n' "$1" >"$root/mutant"
  chmod u+x "$root/mutant"
  "$finder" "$root/mutant" "$argument" "$root/log" || printf 'not found'
}

expect() { # WHAT PROGRAM
  local said
  said=$(mutant "$2")
  [[ $said == "$1" ]] || { printf "'%s' is '%s' and not '%s'\n" "$2" "$said" "$1" && exit 1; }
}

finder=find_mutant argument=10
expect 'seed 7' 'echo "seed 7: a round is missing"; exit 1'
expect 'it died' 'kill -ABRT $$'
expect 'not found' 'exit 0'
expect 'not found' 'exit 1'
expect 'not found' 'exit 105'
expect 'not found' 'exec /nonexistent'
expect 'not found' 'kill -KILL $$'

finder=test_mutant argument=rules
expect '[rules]' 'echo "a_test.cpp:9: FAILED:"; exit 1'
expect 'not found' 'exit 0'
expect 'not found' 'echo "No test cases matched"; exit 2'
expect 'not found' 'exec /nonexistent'

simulation() { # NAME DIGEST_OF_SEED_2 [EXIT_CODE]
  cat >"$root/$1" <<PROGRAM
#!/bin/sh
[ "\$1" = --replay ] && echo "seed \$2 sends $2" && exit
printf 'seed 1: 10 events, trace a\\nseed 2: 20 events, trace $2\\n'
exit ${3:-0}
PROGRAM
  chmod u+x "$root/$1"
}

expect_comparison() { # CODE PATTERN OTHER [SEEDS]
  local said code=0
  said=$(compare_simulations "$root/sound" "$root/$3" 1 "${4:-2}" "$root/beside" 2>&1) || code=$?
  [[ $code == "$1" && $said =~ $2 ]] || { printf "beside '%s': code %s, '%s'\n" "$3" "$code" "$said" && exit 1; }
}

simulation sound b
simulation alike b
simulation changed c
simulation crashed b 134
expect_comparison 0 '^2 fleets, 30 events: no difference$' alike
expect_comparison 1 '^seed 2: .*-seed 2 sends c.[+]seed 2 sends b.1 of 2 fleets differ' changed
expect_comparison 2 'crashed did not print' crashed
expect_comparison 2 'did not print the fingerprints of 3 fleets' alike 3
[[ $(compare_mutant "$root/changed" "$root/sound" "$root/log" || printf 'not found') == 'not found' ]] # 2 of 20 fleets
