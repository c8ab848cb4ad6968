"""Nightly retraining on real logs, against a new model of the last night's rows.

Each folder of --data has the form that sets.py describes. Its logs lose their last --nights days, and get one of them
back before each `signet start --wait`. The boards' last models are scored on the test rows."""

import argparse
import csv
import gzip
import json
import subprocess
import sys
import tempfile
from pathlib import Path

import output
from served_fleet import serving
from sets import evaluate, name_of
from study import add_seeds, seeds_of

SETTINGS = ["fresh", "continue"]


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--data", required=True, metavar="DIR", help="the sets; see tools/paper/sets.py")
    parser.add_argument("sets", nargs="+", metavar="SET", help="folders in DIR, with dates in their first column")
    parser.add_argument("--nights", type=int, default=14)
    parser.add_argument("--boards", type=int, default=3, help="use at most so many boards of a set")
    parser.set_defaults(quick=False)
    add_seeds(parser)


def write_log(table: Path, days_short: int, path: Path) -> None:
    content = gzip.decompress(table.read_bytes()) if table.suffix == ".gz" else table.read_bytes()
    header, *lines = content.decode().splitlines(keepends=True)
    days = [row[0][:len("2025-01-01")] for row in csv.reader(lines)]
    last = sorted(set(days))[-1 - days_short]
    path.write_text(header + "".join(line for line, day in zip(lines, days) if day <= last))


def write_job(binaries: Path, about: dict, setting: str, work: Path) -> Path:
    text = subprocess.check_output([binaries / "cli/signet", "init", work / "logs", *about["init"]],
                                   stderr=subprocess.DEVNULL, text=True)
    job = work / "job.toml"
    job.write_text(text.replace("[model]\n", f'[model]\nretrain = "{setting}"\n'))
    return job


def error_after(options: argparse.Namespace, folder: Path, setting: str, seed: int, nights: int) -> float:
    """The mean error of the boards after a first run and `nights` retrainings."""
    about, binaries = json.loads((folder / "reference.json").read_text()), Path(options.binaries).resolve()
    tables = {name_of(table): table for table in sorted((folder / "boards").iterdir())[:options.boards]}
    with tempfile.TemporaryDirectory() as temporary:
        work = Path(temporary)
        (work / "logs").mkdir()
        logs = {name: work / "logs" / f"{name}.csv" for name in tables}
        for name, table in tables.items():
            write_log(table, nights, logs[name])
        job = write_job(binaries, about, setting, work)
        with serving(binaries, logs, work) as fleet:
            for days_short in range(nights, -1, -1):
                for name, table in tables.items():
                    write_log(table, days_short, logs[name])
                run = fleet.train(job, "--seed", str(seed))
                print(f"{folder.name}, {setting}, seed {seed}: run {run['id']}, good: {run['good']}", file=sys.stderr)
        return output.mean([evaluate(binaries, folder / "test" / table.name, about, fleet.model_of(name))
                            for name, table in tables.items()])


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    rows = []
    for name in options.sets:
        folder = Path(options.data, name).resolve()
        for seed in seeds_of(options):
            rows.append({"set": name, "seed": seed, "new model": error_after(options, folder, "fresh", seed, 0),
                         **{one: error_after(options, folder, one, seed, options.nights) for one in SETTINGS}})
            print(rows[-1], file=sys.stderr)
    columns = ["new model", *SETTINGS]
    text = f"After {options.nights} nights.\n\n" + output.table(
        ["set", "seed", *columns],
        [[row["set"], str(row["seed"]), *(f"{row[one]:.4g}" for one in columns)] for row in rows])
    data = {"nights": options.nights, "rows": rows}
    output.write_study(options.out, "nights", text, data)
    return text, data, []
