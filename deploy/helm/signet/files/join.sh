# shellcheck shell=sh
# Joins the fleet unless this node has, and writes agent.toml. Runs in the node's state folder, and changes no other file
# there than agent.toml, and a new agent.key with its agent.name.
set -eu

server_key() { busybox grep -s '^server_key = "[^"]' agent.toml; }

# A real write, because `test -w` of BusyBox only looks at the mode.
if ! (: >agent.toml.new) 2>/dev/null; then
  echo "$STATE_PATH is not writable; run on node $NODE_NAME: sudo install -d -o 10001 -g 10001 -m 750 $STATE_PATH" >&2
  exit 3
fi

if ! server_key >/dev/null; then
  trap 'exit 143' TERM
  [ -s /token/token ] || echo "waiting for a join token: the Secret $TOKEN_SECRET, key token"
  until [ -s /token/token ]; do sleep 2; done
  # With the key of an interrupted attempt, this enrols no second board.
  busybox rm -f agent.toml
  signet-agent join - --config agent.toml --name "$NODE_NAME" --data /data --no-start </token/token
fi

server_key >agent.toml.new
cat /config/agent.toml >>agent.toml.new
signet-agent run --check --config agent.toml.new
busybox sync agent.toml.new
busybox mv agent.toml.new agent.toml
