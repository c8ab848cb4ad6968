#!/usr/bin/env bash
# What ./dev prints without a command, with help, and with help all.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
fail() { echo "$1" && exit 1; }

short=$(./dev help)
all=$(./dev help all)
[[ $(./dev) == "$short" ]] || fail "./dev and ./dev help differ"
(($(wc -l <<<"$short") <= 24)) || fail "./dev help has more than 24 lines"
[[ $short == *'./dev help all'* ]] || fail "./dev help does not name ./dev help all"

mapfile -t commands < <(sed -n 's/^  \([a-z0-9-]*\)) run_.*/\1/p' dev)
((${#commands[@]} > 1)) || fail "./dev seems to have no commands"
for command in "${commands[@]}"; do
  grep -q "^  $command\( \|$\)" <<<"$all" || fail "./dev help all lacks the command $command"
done
echo "./dev help all has ${#commands[@]} commands"
