#!/usr/bin/env bash
# model_page_models.sh ADDRESS: trains the models that docs/model.md uses, in the working folder.
set -euo pipefail

mkdir -p test
for board in attic cellar test/test; do
  awk -v seed="$(printf %s "$board" | wc -c)" 'BEGIN {
    srand(seed); print "temperature,pressure,vibration,state"
    for (i = 0; i < 2000; i++) {
      state = int(3 * rand()); warm = rand()
      printf "%.2f,%.1f,%.3f,%d\n", 20 + 15 * (state == 1) + 5 * warm, 1000 + 10 * warm + 4 * rand(),
        0.1 + 0.5 * (state == 2) + 0.05 * rand(), state
    }
  }' >"$board.csv"
done

cat >state.toml <<'END'
name = "state"

[data]
format = "csv"
classes = 3
label = "state"
normalise = "feature"

[model]
input = [3]
layers = [{ type = "dense", units = 16 }, { type = "relu" }, { type = "dense", units = 3 }]

[round]
agents = 2

[stop]
rounds = 300
END
signet-agent run --coordinator "$1" --name attic --data attic.csv &
signet-agent run --coordinator "$1" --name cellar --data cellar.csv &
signet-coordinator run --page "" --listen "$1" state.toml --data test
wait

for board in attic cellar test/test; do
  mkdir -p "normal/$(dirname "$board")"
  awk -F, 'NR == 1 || $4 == 0' "$board.csv" >"normal/$board.csv"
done
cat >normal.toml <<'END'
name = "normal"

[data]
format = "csv"
ignore = ["state"]
normalise = "feature"

[model]
input = [3]
loss = "reconstruction"
layers = [{ type = "dense", units = 8 }, { type = "tanh" }, { type = "dense", units = 2 }, { type = "dense", units = 3 }]

[round]
agents = 2

[stop]
rounds = 600
END
signet-agent run --coordinator "$1" --name attic --data normal/attic.csv &
signet-agent run --coordinator "$1" --name cellar --data normal/cellar.csv &
signet-coordinator run --page "" --listen "$1" normal.toml --data normal/test
wait

mkdir -p more/test
for board in attic cellar test/test; do
  awk -F, -v OFS=, 'NR > 1 && NR % 4 == 0 { $2 += 40; $4 = 3 } { print }' "$board.csv" >"more/$board.csv"
done
cat >state-4.toml <<'END'
name = "state-4"

[data]
format = "csv"
classes = 4
label = "state"
normalise = "feature"

[model]
start = "state.safetensors"
input = [3]
layers = [{ type = "dense", units = 16 }, { type = "relu" }, { type = "dense", units = 4 }]

[round]
agents = 2

[stop]
rounds = 300
END
signet-agent run --coordinator "$1" --name attic --data more/attic.csv &
signet-agent run --coordinator "$1" --name cellar --data more/cellar.csv &
signet-coordinator run --page "" --listen "$1" state-4.toml --data more/test
wait

cp test/test.csv readings.csv
