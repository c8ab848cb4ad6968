"""Writes made-up logs of three pumps to boards/, each with one kind of fault, and later rows with all to later.csv."""

import random
from datetime import datetime, timedelta
from pathlib import Path

HEADER = "time,flow,pressure,current,vibration,state\n"
# What a fault at its worst does to flow, pressure, current and vibration.
EFFECTS = {"normal": (0, 0, 0, 0), "clog": (-0.3, 0.2, -0.1, 0), "leak": (0.15, -0.3, 0.1, 0),
           "bearing": (0, 0, 0.1, 0.8)}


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


Path("boards").mkdir(exist_ok=True)
later = HEADER
for month, (name, fault) in enumerate((("east", "clog"), ("north", "leak"), ("west", "bearing")), start=2):
    history = random.Random(fault).choices(["normal", fault], [3, 1], k=12 * 28)
    Path("boards", name + ".csv").write_text(HEADER + make_rows(name, datetime(2024, 1, 1), history))
    later += make_rows(name, datetime(2024, month, 1), list(EFFECTS) * 10)
Path("later.csv").write_text(later)
