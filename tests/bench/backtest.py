#!/usr/bin/python3
"""Times a backtest beside `simulate` on the earlier rows and `predict` on the later ones, on logs with a row a minute.

    tests/bench/backtest.py build/dev/cli/signet [BOARDS [DAYS]]"""

import os
import resource
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import numpy as np

DAY = 1440


def write_logs(folder: Path, boards: int, days: int) -> str:
    """Each board has a clog of an hour every twenty days. Returns the date between the two halves."""
    dice = np.random.default_rng()
    minutes = np.arange(days * DAY)
    times = np.datetime_as_string(np.datetime64("2026-01-01T00:00") + minutes).tolist()
    half = days // 2 * DAY
    for board in range(boards):
        starts = range(600 + 70 * board, days * DAY - 60, 20 * DAY)
        values = dice.normal(dice.uniform(20, 60, 4), 1, (len(minutes), 4))
        for start in starts:
            values[start:start + 60, :2] += (-5, 5)
        lines = ["%s,%.2f,%.2f,%.2f,%.2f\n" % (at, *row) for at, row in zip(times, values.tolist())]
        parts = {"all": (lines, len(lines)), "earlier": (lines[:half], half), "later": (lines[half:], 0)}
        for name, (part, end) in parts.items():
            (folder / name).mkdir(exist_ok=True)
            (folder / name / f"b{board}.csv").write_text("time,flow,bar,amps,celsius\n" + "".join(part))
            marks = [f"{times[start]},{times[start + 60]},clog\n" for start in starts if start < end]
            (folder / name / f"b{board}.labels").write_text("from,to,label\n" + "".join(marks))
    return str(times[half])


def timed(*commands: list[str]) -> tuple[float, float]:
    """Returns the seconds on the clock and of the processors."""
    def used() -> float:
        return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])

    before, start = used(), time.monotonic()
    for command in commands:
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    return time.monotonic() - start, used() - before


def main() -> None:
    signet = os.path.abspath(sys.argv[1])
    boards, days = [*map(int, sys.argv[2:]), *(20, 365)[len(sys.argv) - 2:]]
    with tempfile.TemporaryDirectory() as folder:
        os.chdir(folder)
        date = write_logs(Path(), boards, days)
        for kind in ("--faults", "--anomalies"):
            job = subprocess.run([signet, "init", "earlier/b0.csv", "--agents", str(boards), kind], check=True,
                                 capture_output=True)
            Path("job.toml").write_bytes(job.stdout)
            simulate = [signet, "simulate", "job.toml", "--boards"]
            plain = timed([*simulate, "earlier", "--export", f"{kind[2:]}.safetensors"],
                          *([signet, "predict", f"{kind[2:]}.b{i}.safetensors", f"later/b{i}.csv"]
                            for i in range(boards)))
            backtest = timed([*simulate, "all", "--test-from", date, "--plot", "alarms.svg"])
            for name, own, other in zip(("clock", "processors"), backtest, plain):
                print(f"{kind[2:]}, {name}: backtest {own:.1f} s, simulate and predict {other:.1f} s, "
                      f"ratio {own / other:.2f}")


if __name__ == "__main__":
    main()
