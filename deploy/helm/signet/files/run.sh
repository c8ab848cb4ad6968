# shellcheck shell=sh
# An agent ends with its run. It is started again here, because the kubelet would count that as a crash and delay it.
agent=
trap 'kill "$agent"; wait "$agent"; exit "$?"' TERM
while :; do
  signet-agent run --config agent.toml &
  agent=$!
  wait "$agent" || exit
  sleep 1
done
