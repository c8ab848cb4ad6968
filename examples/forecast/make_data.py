"""Writes made-up logs of three buildings to boards/, and the office's next four weeks to today.csv."""

import math
import random
from datetime import datetime, timedelta
from pathlib import Path

TRAINING_HOURS, LATER_HOURS = 24 * 200, 24 * 28


def make_rows(name: str, level: float) -> list[str]:
    """The load peaks in the afternoon, is lower at weekends, and drifts with the weather."""
    draw = random.Random(name)
    rows = []
    weather = 0.0
    for hour in range(TRAINING_HOURS + LATER_HOURS):
        time = datetime(2024, 1, 1) + timedelta(hours=hour)
        weather = 0.98 * weather + draw.gauss(0, 0.2)
        daily = (1 if time.weekday() < 5 else 0.3) * 4 * (1 - math.cos(2 * math.pi * (time.hour - 2) / 24))
        rows.append(f"{time:%Y-%m-%d %H:%M},{level + daily + weather + draw.gauss(0, 0.2):.2f}\n")
    return rows


Path("boards").mkdir(exist_ok=True)
for building, base in (("office", 10), ("school", 7), ("workshop", 14)):
    log = make_rows(building, base)
    Path("boards", building + ".csv").write_text("time,kw\n" + "".join(log[:TRAINING_HOURS]))
    if building == "office":
        Path("today.csv").write_text("time,kw\n" + "".join(log[TRAINING_HOURS:]))
