#!/usr/bin/env bash
# helm_join_test.sh: runs the chart's join.sh for a node that has joined, with stand-ins for BusyBox and the agent.
set -euo pipefail

root=$(cd "$(dirname "$0")/../.." && pwd)
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
mkdir "$scratch"/{bin,config,state}
printf '#!/bin/sh\nexec "$@"\n' >"$scratch/bin/busybox"
printf '#!/bin/sh\n' >"$scratch/bin/signet-agent"
chmod +x "$scratch"/bin/*
sed "s# /config/# $scratch/config/#g" "$root/deploy/helm/signet/files/join.sh" >"$scratch/join.sh"
cd "$scratch/state"
echo 'server_key = "k"' >agent.toml

start_pod() { # LINES of agent.config
  printf '%s\n' "$@" >"$scratch/config/agent.toml"
  PATH=$scratch/bin:$PATH STATE_PATH=/state NODE_NAME=attic TOKEN_SECRET=token sh "$scratch/join.sh"
}
expect() { diff <(printf '%s\n' 'server_key = "k"' "$@") <(grep . agent.toml); }

start_pod 'privacy.epsilon_max = 4' 'privacy.ledger = "spent"' 'training.batch = 8'
start_pod 'training.batch = 16' | grep 'keeping privacy.epsilon_max = 4' >/dev/null
expect 'training.batch = 16' 'privacy.epsilon_max = 4' 'privacy.ledger = "spent"'
start_pod 'privacy.epsilon_max = 6' >/dev/null
expect 'privacy.epsilon_max = 6' 'privacy.ledger = "spent"'

# A budget that the chart has not written cannot be taken over.
printf '%s\n' 'server_key = "k"' '[privacy]' 'epsilon_max=2' >agent.toml
if start_pod 'training.batch = 16' 2>"$scratch/said"; then exit 1; fi
grep -q 'node attic has a privacy budget' "$scratch/said"
expect '[privacy]' 'epsilon_max=2'
