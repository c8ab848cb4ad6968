"""Nightly retraining on real logs, against a new model of the last night's rows.

Each folder of --data has the form that sets.py describes. Its logs lose their last --nights days, and get one of them
back before each `signet start --wait`. The boards' last models are scored on the test rows."""

import argparse
import contextlib
import csv
import gzip
import json
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import output
from sets import evaluate, name_of
from study import add_seeds, seeds_of

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests/support"))
from ports import free_ports  # noqa: E402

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


@contextlib.contextmanager
def fleet(binaries: Path, names: list[str], work: Path) -> Iterator[None]:
    """Each board reads logs/NAME.csv, and uses the model NAME.safetensors."""
    address = f"tcp://127.0.0.1:{free_ports()}"
    commands: list[list] = [[binaries / "coordinator/signet-coordinator", "serve", "--listen", address, "--page", ""]]
    (work / "logs").mkdir(exist_ok=True)
    for name in names:
        (work / f"logs/{name}.csv").touch()
        (work / f"{name}.toml").write_text(f"model.file = {json.dumps(name + '.safetensors')}\n")
        commands.append([binaries / "agent/signet-agent", "serve", "--coordinator", address, "--name", name,
                         "--data", f"logs/{name}.csv", "--config", f"{name}.toml"])
    with open(work / "log", "wb") as log:
        processes = [subprocess.Popen(command, cwd=work, stdout=log, stderr=log) for command in commands]
    try:
        yield
    finally:
        for process in processes:
            process.send_signal(signal.SIGKILL)
            process.wait()


def error_after(options: argparse.Namespace, folder: Path, setting: str, seed: int, nights: int) -> float:
    """The mean error of the boards after a first run and `nights` retrainings."""
    about, binaries = json.loads((folder / "reference.json").read_text()), Path(options.binaries).resolve()
    tables = sorted((folder / "boards").iterdir())[:options.boards]
    names = [name_of(table) for table in tables]
    with tempfile.TemporaryDirectory() as temporary, fleet(binaries, names, work := Path(temporary)):
        for days_short in range(nights, -1, -1):
            for table in tables:
                write_log(table, days_short, work / "logs" / f"{name_of(table)}.csv")
            if days_short == nights:
                job = subprocess.check_output([binaries / "cli/signet", "init", work / "logs", *about["init"]],
                                              stderr=subprocess.DEVNULL, text=True)
                (work / "job.toml").write_text(job.replace("[model]\n", f'[model]\nretrain = "{setting}"\n'))
            command: list = [binaries / "cli/signet", "start", "job.toml", "--wait", "--seed", str(seed)]
            done = subprocess.run(command, cwd=work, capture_output=True, text=True)
            print(f"{folder.name}, {setting}, seed {seed}: {done.stdout.splitlines()[:1]}", file=sys.stderr)
            if done.returncode not in (0, 12):  # After 12, the boards keep their models.
                output.fail(f"{folder.name} failed:\n{done.stdout}{done.stderr}")
        return output.mean([evaluate(binaries, folder / "test" / table.name, about, work / f"{name}.safetensors")
                            for table, name in zip(tables, names)])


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
