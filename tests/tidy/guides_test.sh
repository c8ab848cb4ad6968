#!/usr/bin/env bash
# The commands of the guides below are those that ./dev device-test and ./dev image --test run: each block has
# a mark, <!-- device-test: NAME -->, and each mark is used.
set -euo pipefail

source_folder=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

# Lines of blocks without a mark. Those with commands of ./dev alone need none.
blocks_without_mark() { # FILE
  awk '
    /^```sh$/ { start = previous ~ /^<!-- (device|trainer|example)-test: [a-z]+ -->$/ ? 0 : NR; inside = 1; next }
    /^```$/ { if (inside && start && others) print FILENAME ":" start; inside = others = 0 }
    inside && !/^\.\/dev / { others = 1 }
    { previous = $0 }' "$1"
}

unused_marks() { # FILE
  local name
  sed -nE 's/^<!-- device-test: ([a-z]+) -->$/\1/p' "$1" | while read -r name; do
    grep -qE "(run_guide|readme_line|commands_of [^ ]+) $name\>" "$source_folder"/{tools/dev,tests/device}/*.sh || printf '%s: %s\n' "$1" "$name"
  done
}

expect() { # TEXT EXPECTED ACTUAL
  [[ $2 == "$3" ]] || { printf '%s: %s\n' "$1" "${3:-nothing}" && exit 1; }
}

for guide in README.md docs/boards.md docs/upgrading.md docs/fleets.md; do
  expect "commands that no test runs" "" "$(blocks_without_mark "$source_folder/$guide")"
  expect "marks that no test uses" "" "$(unused_marks "$source_folder/$guide")"
done

example=$(mktemp)
trap 'rm -f "$example"' EXIT
printf '%s\n' '```sh' './dev demo' '```' '<!-- device-test: board -->' '```sh' 'true' '```' '```sh' 'false' '```' \
  '<!-- device-test: nobody -->' >"$example"
expect "a block without a mark is not found" "$example:8" "$(blocks_without_mark "$example")"
expect "a mark without a test is not found" "$example: nobody" "$(unused_marks "$example")"
echo "each command is tested"
