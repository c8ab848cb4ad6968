#!/usr/bin/env bash
# purge_test.sh FOLDER: runs FOLDER/COMPONENT/postrm of both services against a scratch root.
set -euo pipefail

scripts=$1
sources=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/../.." && pwd -P)
golden=$sources/tests/golden
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export DPKG_ROOT="$folder/a root"
date=2026-12-17-210842

# A script that ignored the scratch root would purge this machine.
for component in agent coordinator; do grep -q DPKG_ROOT "$scripts/$component/postrm"; done

files() { for name; do mkdir -p "$(dirname -- "$name")" && echo content >"./$name"; done; }
models() { for name; do cp "$golden/v2/windows/stopped/run.safetensors" "./$name.safetensors"; done; }
foreign_models() { for name; do cp "$golden/v2/feedback/start.safetensors" "./$name.safetensors"; done; }
listing() { (cd "$DPKG_ROOT" && find . -mindepth 1 | sort); }

users_files() {
  files data/train.csv logs/today.csv train.csv data-2026.csv notes.json mine.onnx .hidden '-rf' 'two words' \
    old.signet/run.signet run.signet.backup signet.fleet.backup data.cache.backup runs/12/notes.txt runs/7/job.toml \
    records/room/2025-03-01.jsonl privacy.ledger nightly.job mine.safetensors.damaged model.mine.onnx
  models windows.backup model.backup pretrained
  foreign_models start model.windows.mine "windows.$date-3" "model.$date-3"
  ln -s start.safetensors linked.signet
}
agent_files() {
  files 0123456789abcdef.{backbone,features} live/model.windows.{error,intervals,alarms,lock} model.{marks,settings,periods,windows.periods}
  files 0123456789abcdef.records
  files agent.address model.windows.{start,frozen}
  files agent.name data.cache data-0123456789abcdef.new model.onnx model.windows.onnx "model.$date.onnx" model.safetensors.new-12-0
  files model.{offers,offered} model.windows.{first_rows,scores,job,job.new-12-0,0123456789abcdef.reference}
  files privacy.ledger.{lock,new-12-0} model{,.lost}.safetensors.damaged model.lost.onnx model{,.lost}."$date-4.onnx"
  models model model.windows "model.$date" "model.windows.$date-2" model.windows.diverged "model.windows.diverged.$date"
}
# What `signet-agent join` and `allow` write, also if they are interrupted.
agent_settings() {
  local unit
  files signet/agent.{name,name.new-12-0,toml.new-12-0,key.new,key.new-12-0,key.new.new-12-0}
  for unit in signet-agent signet-predict@; do
    mkdir -p "systemd/system/$unit.service.d"
    grep -o '# Written by [^\]*' "$sources/agent/doctor/allow.cpp" >"systemd/system/$unit.service.d/home.conf"
  done
}
coordinator_files() {
  files 0123456789abcdef.features signet.alarms/{east,.west}.01234567.alarms{,.damaged}
  files windows.signet{,-wal,-shm,-rounds-a,-rounds-b,-votes,.control} "windows.$date.signet" "small.$date.signet" \
    signet.fleet{,-wal,.key,.page-key,.key.new-12-0} windows.onnx
  models windows windows.best "windows.$date" "windows.$date.best" windows.diverged
  files runs/{active,last} runs/incoming/job.toml runs/{1,12}/{job.toml,request.json,windows.signet,files/1-a.onnx,data/t/test.csv}
  models runs/1/windows runs/12/windows{,.best}
  cp "$golden/v1/model.safetensors" small.safetensors
}

check() { # COMPONENT PLACE USERS_FILES: the place of the state is a folder or a link
  local component=$1 state=$DPKG_ROOT/var/lib/signet-$1 before installed
  rm -rf "$DPKG_ROOT"
  mkdir -p "$DPKG_ROOT"/{var/lib,etc/signet,etc/systemd/system,srv/disk}
  : >"$DPKG_ROOT/etc/signet/job.toml"
  if [[ $2 == link ]]; then ln -s ../../srv/disk "$state"; fi
  if [[ $3 == yes ]]; then (mkdir -p "$state/" && cd "$state" && users_files); fi
  if [[ $3 == yes ]]; then (cd "$DPKG_ROOT" && files etc/systemd/system/signet-agent.service.d/override.conf); fi
  before=$(listing)
  (mkdir -p "$state/" && cd "$state" && "${component}_files")
  touch "$DPKG_ROOT/etc/signet/$component".{toml,key}
  if [[ $component == agent ]]; then (cd "$DPKG_ROOT/etc" && agent_settings); fi
  installed=$(listing)

  sh "$scripts/$component/postrm" remove
  diff <(echo "$installed") <(listing)
  for _ in first again; do
    sh "$scripts/$component/postrm" purge
    diff <(echo "$before") <(listing) || {
      echo "FAILED: $*" >&2
      exit 1
    }
  done
}

# Each ending of a file name in the agent's sources must be among the files above, so that a new file is not forgotten.
check_endings() {
  local written ending
  # Recordings and the ledger stay, the token is the user's, and the socket is in /run.
  local others=' .jsonl /privacy.ledger /signet-token.txt /trainer.sock '
  written=$(mkdir "$folder/all" && cd "$folder/all" && agent_files && agent_settings && files agent.key && find .)
  while read -r ending; do
    [[ $others == *" $ending "* || $written$'\n' == *"$ending"$'\n'* ]] && continue
    echo "FAILED: the agent's sources name a file *$ending; add it to cmake/packages/postrm.in, and to agent_files here" >&2
    exit 1
  done < <(grep -rhoE --include='*.[ch]pp' '"(\.[a-z_]+|/[a-z_-]+\.[a-z_]+)"' "$sources"/{agent,core/export,core/platform/files} |
    tr -d '"' | sort -u)
}

check_endings
for component in agent coordinator; do
  for place in folder link; do
    check "$component" "$place" yes
    check "$component" "$place" no
  done
done
echo "purging deletes the files of the services only"
