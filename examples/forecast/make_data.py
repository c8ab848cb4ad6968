"""Writes made-up logs of three buildings to boards/, and the last two days of a fourth to today.csv."""

import math
import random
from datetime import datetime, timedelta
from pathlib import Path


def write_log(path: Path, level: float, days: int) -> None:
    """The load peaks in the afternoon, is lower at weekends, and drifts with the weather."""
    draw = random.Random(path.name)
    lines = ["time,kw"]
    weather = 0.0
    for hour in range(24 * days):
        time = datetime(2024, 1, 1) + timedelta(hours=hour)
        weather = 0.98 * weather + draw.gauss(0, 0.1)
        daily = (1 if time.weekday() < 5 else 0.3) * 4 * (1 - math.cos(2 * math.pi * (time.hour - 2) / 24))
        lines.append(f"{time:%Y-%m-%d %H:%M},{level + daily + weather + draw.gauss(0, 0.2):.2f}")
    path.parent.mkdir(exist_ok=True)
    path.write_text("\n".join(lines) + "\n")


for name, base in (("office", 10), ("school", 7), ("workshop", 14)):
    write_log(Path("boards", name + ".csv"), base, 200)
write_log(Path("today.csv"), 12, 2)
