"""What large data cost a board in two nights, with one new file in between: a vibration log in 30 files, and sounds.

A night is a run of two rounds, whose start ends when the board is ready to vote. Times are the agent's processor time.
Bytes are those of its system calls.

A job for faults has whole runs instead: its first model comes from one week, and the night is that after a year."""
from __future__ import annotations

import argparse
import json
import os
import random
import sys
import tempfile
from datetime import datetime, timedelta
from pathlib import Path
from typing import Callable

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from large_data import init_job, train_briefly, write_log, write_sounds  # noqa: E402
from own_fleet import OwnFleet, figure_of, peak_bytes, wait_for  # noqa: E402

FILES, ROW_BYTES = 30, 50.5
Figures = dict[str, float]


def totals(fleet: OwnFleet) -> Figures:
    agent = fleet.agents["board"]
    ticks = Path(f"/proc/{agent.pid}/stat").read_text().split()[13:15]
    return {"time, s": sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK"),
            "read, MB": figure_of(agent, "io", "rchar") / 1e6, "written, MB": figure_of(agent, "io", "wchar") / 1e6}


def night(fleet: OwnFleet, job: str, number: int) -> Figures:
    marks = [totals(fleet)]
    samples = train_briefly(fleet, job, lambda: marks.append(totals(fleet)))
    before, ready, after = *marks, totals(fleet)
    figures = {"samples": samples, "start, s": ready["time, s"] - before["time, s"]}
    figures |= {key: after[key] - before[key] for key in after}
    return {f"night {number}: {key}": value for key, value in figures.items()}


def two_nights(build: str, folder: Path, init: str, memory: str) -> Figures:
    """`folder` has the data in "data", a part of them in "few", and the file of the second night in "new"."""
    new = next(path for path in (folder / "new").rglob("*") if path.is_file())
    added = folder / "data" / new.relative_to(folder / "new")
    figures = {"data, MB": sum(path.stat().st_size for path in (folder / "data").rglob("*.*")) / 1e6}
    with OwnFleet([f"{build}/{part}" for part in ("agent", "coordinator", "cli")], str(folder)) as fleet:
        job = init_job(fleet, folder / "few", init)
        fleet.add_board("board", "--data", str(folder / "data"), settings=f'data.memory = "{memory}"')
        figures |= night(fleet, job, 1)
        new.rename(added)
        figures |= night(fleet, job, 2)
        added.rename(new)
        return figures | {"peak memory, MB": peak_bytes(fleet.agents["board"]) / 1e6}


def write_days(log: Path, days: range) -> None:
    """A row a minute. Every hundredth day begins with half an hour of a clog."""
    with log.open("a") as file:
        if days.start == 0:
            file.write("time,flow,bar,amps\n")
        draw = random.Random(days.start)
        for minute in range(1440 * days.start, 1440 * days.stop):
            clog = 8 * (minute % 144_000 < 30)
            file.write(f"{datetime(2025, 1, 1) + timedelta(minutes=minute)},{draw.gauss(40 - clog, 1):.2f},"
                       f"{draw.gauss(20 + clog, 1):.2f},{draw.gauss(30, 1):.2f}\n")


def night_with_faults(build: str, days: int) -> Figures:
    with OwnFleet([f"{build}/{part}" for part in ("agent", "coordinator", "cli")]) as fleet:
        log = fleet.folder / "log.csv"

        def run() -> None:
            before = len((fleet.folder / "board.log").read_text())
            fleet.execute("signet", "start", "job.toml", "--wait", "--control", fleet.control)
            wait_for(lambda: "to start a run" in (fleet.folder / "board.log").read_text()[before:].partition(
                "the run is over")[2], "the run's end")

        write_days(log, range(7))
        fleet.write("log.labels", "from,to,label\n2025-01-01 00:00,2025-01-01 00:30,clog\n")
        fleet.write("job.toml", init_job(fleet, log, "--faults"))
        fleet.add_board("board", "--data", str(log))
        run()
        write_days(log, range(7, days - 1))
        run()
        write_days(log, range(days - 1, days))
        before = totals(fleet)
        run()
        figures = {key: value - before[key] for key, value in totals(fleet).items()}
        return figures | {"peak memory, MB": peak_bytes(fleet.agents["board"]) / 1e6}


def compare(options: argparse.Namespace, write: Callable[[Path, range], None], files: int, init: str) -> list[Figures]:
    # In the build folder, because /tmp may lie in memory.
    with tempfile.TemporaryDirectory(dir=options.build) as name:
        folder = Path(name).resolve()
        write(folder / "few", range(max(2, files // 100)))
        write(folder / "data", range(files))
        write(folder / "new", range(files, files + 1))
        return [two_nights(build, folder, init, options.memory) for build in (options.build, options.beside) if build]


def main() -> None:
    parser = argparse.ArgumentParser(prog="./dev bench nights", description=__doc__)
    parser.add_argument("--build", required=True, help="build folder (./dev fills it in)")
    parser.add_argument("--beside", metavar="BUILD", help="another build folder, for the second column")
    parser.add_argument("--megabytes", type=float, default=300, help="of the log; 0 leaves it out")
    parser.add_argument("--sounds", type=int, default=3000, help="of ten seconds; 0 leaves them out")
    parser.add_argument("--days", type=int, default=365, help="of the log with faults; under 9 leaves it out")
    parser.add_argument("--memory", default="107 MB", help="data.memory")
    parser.add_argument("--json", metavar="FILE", help="write the figures as JSON")
    options = parser.parse_args()
    rows = int(options.megabytes * 1e6 / ROW_BYTES / FILES)

    def write_logs(folder: Path, numbers: range) -> None:
        for number in numbers:
            write_log(folder / f"log-{number:02}.csv", range(number * rows, (number + 1) * rows))

    report = {}
    if rows > 0:
        report["vibration"] = compare(options, write_logs, FILES, "--label state --window 1024")
    if options.sounds > 0:
        report["sounds"] = compare(options, write_sounds, options.sounds, "")
    if options.days > 8:
        builds = [build for build in (options.build, options.beside) if build]
        report["faults"] = [night_with_faults(build, options.days) for build in builds]
    for kind, columns in report.items():
        for name in columns[0]:
            print(f"{kind:<11}{name:<28}" + "".join(f"{column[name]:10.1f}" for column in columns))
    if options.json:
        Path(options.json).write_text(json.dumps(report))


if __name__ == "__main__":
    main()
