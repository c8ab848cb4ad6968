"""Generates the files of v6/data."""
from __future__ import annotations

import itertools
import math
import random
import struct
import wave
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
    """Hourly rows, the same with the time in parts, and rows every 10 to 70 minutes as an export of Home Assistant."""
    draw, uneven = random.Random(1), [0.0]
    while uneven[-1] < END_H:
        uneven.append(uneven[-1] + draw.randint(10, 70) / 60)
    for prefix, first, end in ("", 0, TRAINED_H), ("later-", TRAINED_H, END_H):
        rows = [(time_text(hour), ",".join(map(str, reading(hour)))) for hour in range(first, end)]
        write_lines(data / f"{prefix}even.csv", "time,heat,power,sun,state", map(",".join, rows))
        write_lines(data / f"{prefix}parts.csv", "year,month,day,hour,heat,power,sun,state",
                    (f"{time[:4]},{int(time[5:7])},{int(time[8:10])},{int(time[11:13])},{rest}" for time, rest in rows))
        write_lines(data / f"{prefix}events.csv", "entity_id,state,last_changed",
                    (f"sensor.{name},{value},{time_text(hour)}" for hour in uneven if first <= hour < end
                     for name, value in zip(("heat", "power"), reading(hour))))
    write_lines(data / "weather.csv", "latitude,utc_offset_seconds\n50,0\n\ntime,clouds",
                (f"{time_text(hour)[:-1]},{clouds(hour)}" for hour in range(END_H + 9)))


def write_traffic(data: Path) -> None:
    """Counts of bytes with a long tail."""
    draw = random.Random(3)
    write_lines(data / "traffic.csv", "bytes,delay,state", (
        f"{draw.lognormvariate(4 + 4 * (row % 3), 1):.0f},{draw.gauss(20, 3):.1f},{STATES[row % 3]}"
        for row in range(300)))


def write_sounds(data: Path) -> None:
    """Their names have their classes."""
    (data / "sounds").mkdir()
    for (label, pitch), number in itertools.product((("low", 0.3), ("high", 1.7)), range(4)):
        with wave.open(str(data / f"sounds/{label}_{number:02}.wav"), "wb") as sound:
            sound.setparams((1, 2, 8000, 0, "NONE", ""))
            sound.writeframes(b"".join(struct.pack("<h", round(9000 * math.sin((pitch + number / 50) * at)))
                                       for at in range(2400)))


def write_boards(data: Path) -> None:
    """Correlated columns. Only cellar has the state "loose", and only garage has "worn"."""
    draw = random.Random(4)
    for own, board in enumerate(BOARDS):
        rows = [(draw.gauss(0, 30), draw.choice((0, own))) for _ in range(300)]
        write_lines(data / f"{board}.csv", "a,b,c,d,e,f,state", (
            ",".join([f"{common + 20 * (column % 3 == state) + draw.gauss(0, 6):.0f}" for column in range(6)]
                     + [STATES[state]]) for common, state in rows))


def write_data(data: Path) -> None:
    for write in write_logs, write_traffic, write_sounds, write_boards:
        write(data)
