"""Forecasts of 24 rows as one curve, with their 80 % intervals, on the forecast sets of sets.py.

Each job of `signet init` is trained by `signet simulate`. Each board's own model predicts its table in test/, and the
forecasts that were made after the board's training rows count. The tables need regular ISO times in a column "time"."""

import argparse
import csv
import gzip
import json
import subprocess
import tempfile
from concurrent.futures import ProcessPoolExecutor
from datetime import datetime, timedelta
from pathlib import Path

import output
from sets import name_of
from study import add_seeds, seeds_of

STEPS = 24
DAY = timedelta(days=1)


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--data", required=True, metavar="DIR", help="the sets; see tools/paper/sets.py")
    parser.add_argument("sets", nargs="+", metavar="SET[:KNOWN,...]", help="a set, and its columns for --known")
    parser.set_defaults(quick=False)
    add_seeds(parser)


def values_of(table: Path, column: str) -> dict[datetime, float]:
    content = gzip.decompress(table.read_bytes()) if table.suffix == ".gz" else table.read_bytes()
    return {datetime.fromisoformat(row["time"]): float(row[column])
            for row in csv.DictReader(content.decode().splitlines()) if row[column]}


def judge(signet: Path, model: Path, board: Path, test: Path, target: str) -> dict[str, float]:
    """The mean errors of the model and of two trivial answers, and the share of values within their interval."""
    truths, trained_until = values_of(test, target), max(values_of(board, target))
    lines = subprocess.check_output([signet, "predict", model, test, "--coverage", "80%"], text=True,
                                    stderr=subprocess.DEVNULL).splitlines()
    found = []
    for row in csv.DictReader(lines):
        made, due = datetime.fromisoformat(row["time"]), datetime.fromisoformat(row["forecast_time"])
        if made > trained_until and made in truths and due in truths:
            truth, last = truths[due], truths[made]
            found.append((abs(float(row[target]) - truth), abs(last - truth), abs(truths.get(due - DAY, last) - truth),
                          float(row[target + "_low"]) <= truth <= float(row[target + "_high"])))
    return dict(zip(("error", "last value", "yesterday", "inside"), map(output.mean, zip(*found))))


def measure(signet: Path, data: Path, name: str, seed: int) -> list[dict[str, float]]:
    """The figures of each board."""
    folder, known = data / name.partition(":")[0], name.partition(":")[2]
    target, boards = json.loads((folder / "reference.json").read_text())["target"], sorted(folder.glob("boards/*"))
    times = list(values_of(boards[0], target))
    seconds = sorted(later - time for time, later in zip(times, times[1:]))[len(times) // 2].total_seconds()
    with tempfile.TemporaryDirectory() as work:
        job, model = Path(work, "job.toml"), Path(work, "model.safetensors")
        job.write_bytes(subprocess.check_output(
            [signet, "init", boards[0], "--forecast", target, "--ahead", f"{seconds:g}s..{STEPS * seconds:g}s",
             *(["--known", known] if known else [])], stderr=subprocess.DEVNULL))
        subprocess.run([signet, "simulate", job, "--boards", folder / "boards", "--seed", str(seed), "--threads", "1",
                        "--export", model], check=True, capture_output=True)
        return [judge(signet, model.with_stem("model." + name_of(board)), board, folder / "test" / board.name, target)
                for board in boards]


def row_of(name: str, by_seed: list[list[dict[str, float]]]) -> dict:
    def by_board(key: str) -> list[float]:
        return [output.mean([figures[key] for figures in board]) for board in zip(*by_seed)]

    return {"set": name, "trivial": min(output.mean(by_board(key)) for key in ("last value", "yesterday")),
            "Signet": output.mean(by_board("error")),
            "by_seed": [output.mean([board["error"] for board in boards]) for boards in by_seed],
            "inside": output.mean(by_board("inside")), "worst board": min(by_board("inside"))}


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    signet, seeds = Path(options.binaries).resolve() / "cli/signet", seeds_of(options)
    with ProcessPoolExecutor(options.processes) as pool:
        runs = {name: [pool.submit(measure, signet, Path(options.data), name, seed) for seed in seeds]
                for name in options.sets}
        rows = [row_of(name, [one.result() for one in by_seed]) for name, by_seed in runs.items()]
    text = f"Mean over seeds {seeds}.\n\n" + output.table(
        ["set", "trivial", "Signet", "inside", "worst board"],
        [[row["set"], f"{row['trivial']:.3g}", f"{row['Signet']:.3g}", f"{100 * row['inside']:.1f} %",
          f"{100 * row['worst board']:.1f} %"] for row in rows])
    data = {"seeds": seeds, "sets": rows}
    output.write_study(options.out, "curves", text, data)
    return text, data, []
