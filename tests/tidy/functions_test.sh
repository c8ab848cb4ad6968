#!/usr/bin/env bash
# ./dev reads all its scripts into one shell, where a function would silently replace an earlier one of its name.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
mapfile -t scripts < <(sed -n 's|^source "[^/]*/\(.*\)"$|\1|p' dev)
((${#scripts[@]} > 1)) || { echo "./dev seems to read no scripts" && exit 1; }
repeated=$(grep -hoE '^[a-z_0-9]+\(\)' dev "${scripts[@]}" | sort | uniq -d)
[[ -z $repeated ]] || { echo "defined twice: $repeated" && exit 1; }
echo "each function has its own name"
