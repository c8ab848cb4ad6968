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

# An upgrade without the earlier values must not make a node send votes without noise, nor give it an empty ledger.
# The chart writes each key in full, on a line of its own.
busybox grep -s '^privacy\.[a-z_]* = ' agent.toml | while read -r line; do
  busybox grep -q "^${line%% *} = " /config/agent.toml && continue
  printf '\n%s\n' "$line" >>agent.toml.new
  echo "keeping $line; to remove it, delete that line in $STATE_PATH/agent.toml on node $NODE_NAME"
done
has_budget() { busybox grep -qsE '^[^#]*epsilon_max *=' "$1"; }
if has_budget agent.toml && ! has_budget agent.toml.new; then
  echo "$STATE_PATH/agent.toml on node $NODE_NAME has a privacy budget; add it to agent.config, or delete its line" >&2
  exit 3
fi
signet-agent run --check --config agent.toml.new
busybox sync agent.toml.new
busybox mv agent.toml.new agent.toml
