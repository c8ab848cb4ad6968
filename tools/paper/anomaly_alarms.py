#!/usr/bin/python3
"""anomaly_alarms.py SET...: the events and false alarms of unedited anomaly jobs, for several shares of false alarms.

Each set has the folders boards/ and test/, with a file NAME.csv.gz for each board. In a test log, the column `truth` or
`attack` is 1, 0, or empty for a row that is not scored. `signet` comes from the path."""

import csv
import gzip
import itertools
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path

SHARES = ("1%", "0.5%", "0.3%", "0.1%")
ROWS_MIN = 3  # of an alarm that the agent reports
ROWS_PER_MONTH = 30 * 1440


def signet(*arguments: object) -> str:
    return subprocess.run(["signet", *map(str, arguments)], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                          text=True, check=True).stdout


def reported_alarms(model: Path, log: Path, share: str) -> list[list[int]]:
    """The lines of the anomalies of each alarm."""
    alarms: list[list[int]] = []
    for row in csv.DictReader(signet("predict", model, log, "--false-alarms", share).splitlines()):
        if row["alarm"] == "start":
            alarms.append([])
        if row["anomaly"] == "1":
            alarms[-1].append(int(row["line"]))
    return [lines for lines in alarms if len(lines) >= ROWS_MIN]


def counts_of(model: Path, log: Path, share: str) -> Counter[str]:
    with gzip.open(log, "rt") as file:
        truth = {line: row.get("truth", row.get("attack")) for line, row in enumerate(csv.DictReader(file), 2)}
    events = [set(lines) for label, lines in itertools.groupby(truth, truth.get) if label == "1"]
    alarms = reported_alarms(model, log, share)
    flagged = set(itertools.chain(*alarms))
    return Counter(events=len(events), found=sum(not event.isdisjoint(flagged) for event in events),
                   false=sum(all(truth[line] == "0" for line in lines) for lines in alarms),
                   normal=sum(label == "0" for label in truth.values()))


def main() -> None:
    print("set, share: events found, false alarms in a month of one row a minute")
    for data in map(Path, sys.argv[1:]):
        with tempfile.TemporaryDirectory() as name:
            folder, boards = Path(name), data / "boards"
            (folder / "job.toml").write_text(signet("init", boards, "--anomalies"))
            signet("simulate", folder / "job.toml", "--boards", boards, "--export", folder / "model.safetensors")
            for share in SHARES:
                counts = sum((counts_of(folder / f"model.{log.name.split('.')[0]}.safetensors", log, share)
                              for log in data.glob("test/*.csv.gz")), Counter[str]())
                print(f"{data.name}, {share}: {counts['found']} of {counts['events']}, "
                      f"{counts['false'] * ROWS_PER_MONTH / counts['normal']:.1f} ({counts['false']} in all)")


if __name__ == "__main__":
    main()
