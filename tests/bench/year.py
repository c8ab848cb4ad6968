#!/usr/bin/python3
"""What a year of minutes in six columns costs a board and `signet init`, beside another build.

    tests/bench/year.py BUILD BESIDE [--only REGEX] [--days N] [--boards N] [--seed S] [--repeats N]"""
from __future__ import annotations

import argparse
import contextlib
import re
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Iterator

import numpy as np

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from feature_fleet import Build, TimedFleet, children_s  # noqa: E402

DAY = 1440
HEADER = "time,kw,celsius,bar,flow,amps,volts\n"
JOBS = {"forecast": ["--forecast", "kw", "--ahead", "15min"], "anomalies": ["--anomalies"], "faults": ["--faults"]}


def lines_of(days: int, seed: int) -> list[str]:
    """Readings that follow the day and wander. The second day has a clog."""
    dice, minutes = np.random.default_rng(seed), np.arange(days * DAY)
    wander = np.interp(minutes, minutes[::90], dice.normal(0, 1, len(minutes[::90])))
    load = 2 * np.sin(minutes * 2 * np.pi / DAY) + wander
    values = dice.uniform(20, 60, 6) + np.outer(load, dice.uniform(0.3, 1, 6)) + dice.normal(0, 0.3, (len(minutes), 6))
    values[DAY:DAY + 120, 2:4] += (9, -9)
    times = np.datetime_as_string(np.datetime64("2026-01-01T00:00") + minutes).tolist()
    return [("%s" + ",%.2f" * 6 + "\n") % (at, *row) for at, row in zip(times, values.tolist())]


def init(build: Build, *arguments: str) -> str:
    return subprocess.run([str(build.folder / "cli/signet"), "init", *arguments], check=True, capture_output=True,
                          text=True).stdout


@contextlib.contextmanager
def after_first_night(build: Build, folder: Path, lines: list[str], task: str) -> Iterator[TimedFleet]:
    log = folder / "log.csv"
    log.write_text(HEADER + "".join(lines[:-DAY]))
    (folder / "log.labels").write_text("from,to,label\n2026-01-02 00:00,2026-01-02 02:00,clog\n")
    with TimedFleet(build, folder) as fleet:
        fleet.write("job.toml", init(build, str(log), "--agents", "1", *JOBS[task]))
        fleet.add("board", "--data", str(log))
        fleet.night()
        yield fleet


def add_last_day(folder: Path, lines: list[str]) -> None:
    with (folder / "log.csv").open("a") as file:
        file.writelines(lines[-DAY:])


def watcher_starts(build: Build, folder: Path, lines: list[str], task: str) -> tuple[float, float]:
    """The processor time of the watcher's start, and that of its change to a new model."""
    with after_first_night(build, folder, lines, task) as fleet:
        start = fleet.watcher_s()
        add_last_day(folder, lines)
        before = fleet.watcher_s()
        fleet.night()
        return start, fleet.watcher_s() - before


def second_night(build: Build, folder: Path, lines: list[str], task: str) -> tuple[float, float]:
    """The agent's processor time in seconds, and its peak memory in MB."""
    with after_first_night(build, folder, lines, task) as fleet:
        add_last_day(folder, lines)
        seconds = fleet.night().agent_s
        status = Path(f"/proc/{fleet.agents['board'].pid}/status").read_text()
    return seconds, int(re.findall(r"VmHWM:\s*(\d+)", status)[0]) * 1024 / 1e6


def compare_inits(builds: list[Build], logs: Path, task: str) -> None:
    results = []
    for build in builds:
        before = children_s()
        job = init(build, str(logs), "--boards", *JOBS[task])
        results.append((children_s() - before, re.sub(r"(?m)^ *#.*\n| +#.*", "", job)))
    (own, job), (other, other_job) = results
    print(f"init/{task}: {own:.1f} s beside {other:.1f} s, ratio {own / other:.2f}; "
          f"the jobs {'are equal' if job == other_job else 'differ'}", flush=True)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("builds", nargs=2, type=Build)
    parser.add_argument("--only", default="")
    for name, default in ("days", 365), ("boards", 20), ("seed", 1), ("repeats", 3):
        parser.add_argument("--" + name, type=int, default=default)
    given = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        folder, lines = Path(name), lines_of(given.days + 1, given.seed)
        for task in (task for task in JOBS if re.search(given.only, f"night/{task}")):
            # The builds take turns, and the least time counts, because a busy machine only ever adds some.
            turns = [[second_night(build, folder, lines, task) for build in given.builds] for _ in range(given.repeats)]
            (own, other), (peak, other_peak) = np.min(turns, 0)[:, 0], np.max(turns, 0)[:, 1]
            print(f"night/{task}: {own:.2f} s beside {other:.2f} s, ratio {own / other:.2f}; "
                  f"{peak:.0f} MB beside {other_peak:.0f} MB", flush=True)
        for task in (task for task in ("anomalies", "faults") if re.search(given.only, f"watch/{task}")):
            start, change = watcher_starts(given.builds[0], folder, lines, task)
            print(f"watch/{task}: {start:.2f} s at the start, {change:.2f} s for a new model", flush=True)
        tasks = [task for task in JOBS if re.search(given.only, f"init/{task}")]
        (folder / "logs").mkdir()
        for board in range(given.boards if tasks else 0):
            (folder / f"logs/b{board}.csv").write_text(HEADER + "".join(lines_of(given.days, given.seed + board)))
        for task in tasks:
            compare_inits(given.builds, folder / "logs", task)


if __name__ == "__main__":
    main()
