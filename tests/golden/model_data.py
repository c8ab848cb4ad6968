"""Generates the files of v5/data."""
from __future__ import annotations

import math
import random
from datetime import datetime, timedelta
from pathlib import Path
from typing import Iterable

from scene import BOARDS

TRAINED_H, CHANGED_H, END_H = 21 * 24, 22 * 24, 27 * 24
STATES = ("ok", "loose", "worn")


def write_lines(path: Path, header: str, lines: Iterable[str]) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("\n".join([header, *lines]) + "\n")


def time_text(hour: float) -> str:
    return f"{datetime(2025, 1, 6) + timedelta(hours=hour):%Y-%m-%dT%H:%M}Z"


def clouds(hour: float) -> int:
    return round(50 + 30 * math.sin(hour / 5) + 20 * math.sin(hour / 13))


def reading(hour: float) -> tuple[float, int, int, str]:
    """The heat loses its daily cycle at CHANGED_H, so that forecasts are blended. The sun rests at zero."""
    draw, day = random.Random(round(60 * hour)), -math.cos(hour * math.pi / 12)
    heat = 20 + 4 * day * (hour < CHANGED_H) + math.sin(hour / 17) + draw.gauss(0, 0.1)
    return (round(heat, 1), round(30 * heat + draw.gauss(0, 9)), round(max(0, day) * (120 - clouds(hour))),
            "on" if heat > 20 else "off")


def write_logs(data: Path) -> None:
    """Hourly rows, rows every 10 to 70 minutes, and the latter as an export of Home Assistant. None has an outage."""
    draw, uneven = random.Random(1), [0.0]
    while uneven[-1] < END_H:
        uneven.append(uneven[-1] + draw.randint(10, 70) / 60)
    for prefix, first, end in ("", 0, TRAINED_H), ("later-", TRAINED_H, END_H):
        hours = [hour for hour in uneven if first <= hour < end]
        for name, times in ("even", [float(hour) for hour in range(first, end)]), ("uneven", hours):
            write_lines(data / f"{prefix}{name}.csv", "time,heat,power,sun,state",
                        (",".join(map(str, (time_text(hour), *reading(hour)))) for hour in times))
        write_lines(data / f"{prefix}events.csv", "entity_id,state,last_changed",
                    (f"sensor.heat,{reading(hour)[0]},{time_text(hour)}" for hour in hours))
    write_lines(data / "weather.csv", "time,clouds", (f"{time_text(hour)},{clouds(hour)}" for hour in range(END_H + 9)))


def write_clips(data: Path) -> None:
    draw = random.Random(2)
    for label, pitch in ("smooth", 0.4), ("worn", 1.8):
        for number in range(6):
            write_lines(data / f"clips/{label}_{number:02}.csv", "x",
                        (f"{50 * math.sin(pitch * row) + draw.gauss(0, 9):.0f}" for row in range(22 + number)))


def write_sparse_table(data: Path) -> None:
    """Each state hears its own beacon, and rarely another."""
    draw = random.Random(3)
    write_lines(data / "sparse.csv", "a,b,c,state", (
        ",".join([str(draw.randint(-90, -40)) if beacon == row % 3 or draw.random() < 0.05 else ""
                  for beacon in range(3)] + [STATES[row % 3]]) for row in range(150)))


def write_boards(data: Path) -> None:
    """Correlated columns. Only cellar has the state "loose", and only garage has "worn"."""
    draw = random.Random(4)
    for own, board in enumerate(BOARDS):
        rows = [(draw.gauss(0, 30), draw.choice((0, own))) for _ in range(300)]
        write_lines(data / f"{board}.csv", "a,b,c,d,e,f,state", (
            ",".join([f"{common + 20 * (column % 3 == state) + draw.gauss(0, 6):.0f}" for column in range(6)]
                     + [STATES[state]]) for common, state in rows))


def write_data(data: Path) -> None:
    for write in write_logs, write_clips, write_sparse_table, write_boards:
        write(data)
