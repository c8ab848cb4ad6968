"""Writes made-up logs of three pumps, each of which has had one kind of fault.

boards/ has logs with a column of labels, and later.csv later rows with all faults. logs/ has logs without labels, of
pumps that run at different levels, each with one short fault and its table of periods. june/ has later logs of these
pumps, with all faults. history/ has half a year of them, with a row every ten minutes."""

import random
from datetime import datetime, timedelta
from pathlib import Path

HEADER = "time,flow,pressure,current,vibration,state\n"
# What a fault at its worst does to flow, pressure, current and vibration.
EFFECTS = {"normal": (0, 0, 0, 0), "clog": (-0.3, 0.2, -0.1, 0), "leak": (0.15, -0.3, 0.1, 0),
           "bearing": (0, 0, 0.1, 0.8)}
# The normal readings of the pumps in logs/. Those of one pump would be a fault of another.
LEVELS = {"east": (46, 2.7, 8.6, 1.6), "north": (34, 3.4, 7.2, 2.0), "west": (40, 3.0, 9.4, 2.9)}


def make_rows(pump: str, start: datetime, states: list[str]) -> str:
    """A row every ten minutes, and two hours in each state. The speed follows the demand."""
    size = random.Random(pump).uniform(0.97, 1.03)
    draw = random.Random(f"{pump} {start}")
    rows: list[str] = []
    speed = 1.0
    for state in states:
        severity = draw.uniform(0.4, 1)
        for _ in range(12):
            speed += 0.1 * (1 - speed) + draw.gauss(0, 0.04)
            healthy = (40 * speed, 3 * speed ** 2, 8 * speed ** 3, 2 * speed)
            cells = [f"{size * value * (1 + severity * effect) * draw.gauss(1, 0.03):.2f}"
                     for value, effect in zip(healthy, EFFECTS[state])]
            rows.append(f"{start + timedelta(minutes=10 * len(rows)):%Y-%m-%d %H:%M},{','.join(cells)},{state}\n")
    return "".join(rows)


def write_marked_log(path: Path, start: datetime, days: int, faults: list[tuple[str, int, str]],
                     step: int = 1, unmarked: int = 0) -> None:
    """A row every `step` minutes. Each fault has its start, its minutes and its name. All but the last `unmarked` ones
    have a line in the table of periods."""
    draw = random.Random(f"{path.stem} {start}")
    periods = [(datetime.fromisoformat(begin), timedelta(minutes=minutes), name) for begin, minutes, name in faults]
    rows = ["time,flow,pressure,current,vibration\n"]
    speed = 1.0
    for minute in range(0, days * 24 * 60, step):
        time = start + timedelta(minutes=minute)
        state = next((name for begin, length, name in periods if begin <= time < begin + length), "normal")
        speed += 0.3 * (1 - speed) + draw.gauss(0, 0.01)
        severity = draw.uniform(0.7, 1)
        cells = [f"{level * speed ** power * (1 + severity * effect) * draw.gauss(1, 0.02):.2f}"
                 for level, power, effect in zip(LEVELS[path.stem], (1, 2, 3, 1), EFFECTS[state])]
        rows.append(f"{time:%Y-%m-%d %H:%M},{','.join(cells)}\n")
    path.parent.mkdir(exist_ok=True)
    path.write_text("".join(rows))
    lines = [f"{begin:%Y-%m-%d %H:%M},{begin + length:%Y-%m-%d %H:%M},{name}\n" for begin, length, name in periods]
    path.with_suffix(".labels").write_text("from,to,label\n" + "".join(lines[:len(lines) - unmarked]))


Path("boards").mkdir(exist_ok=True)
later = HEADER
for month, (name, fault) in enumerate((("east", "clog"), ("north", "leak"), ("west", "bearing")), start=2):
    history = random.Random(fault).choices(["normal", fault], [3, 1], k=12 * 28)
    Path("boards", name + ".csv").write_text(HEADER + make_rows(name, datetime(2024, 1, 1), history))
    later += make_rows(name, datetime(2024, month, 1), list(EFFECTS) * 10)
Path("later.csv").write_text(later)

for name, period in (("east", ("2026-03-04 14:05", 35, "clog")), ("north", ("2026-03-07 23:40", 50, "leak")),
                     ("west", ("2026-03-11 06:15", 45, "bearing"))):
    write_marked_log(Path("logs", name + ".csv"), datetime(2026, 3, 1), 14, [period])
    write_marked_log(Path("june", name + ".csv"), datetime(2026, 6, 1), 2,
                     [("2026-06-01 08:00", 60, "clog"), ("2026-06-01 20:00", 60, "leak"),
                      ("2026-06-02 08:00", 60, "bearing")])

# North's bearing of June is too short for an alarm, and nobody has noticed the last fault of each pump.
for name, faults in {
        "east": [("2026-01-14 14:05", 240, "clog"), ("2026-04-09 03:00", 600, "leak"),
                 ("2026-05-23 11:30", 180, "clog"), ("2026-03-20 09:00", 90, "clog")],
        "north": [("2026-02-07 23:40", 300, "leak"), ("2026-03-27 08:10", 900, "clog"),
                  ("2026-06-11 17:00", 20, "bearing"), ("2026-05-04 12:00", 60, "leak")],
        "west": [("2026-02-19 06:15", 270, "bearing"), ("2026-04-28 19:45", 1500, "bearing"),
                 ("2026-06-02 05:20", 420, "leak"), ("2026-06-20 10:00", 10, "clog")]}.items():
    write_marked_log(Path("history", name + ".csv"), datetime(2026, 1, 1), 181, faults, 10, 1)
