"""Made-up logs and sounds of any size, and a board that trains on them."""
from __future__ import annotations

import functools
import math
import random
import re
import wave
from pathlib import Path
from typing import Callable

from own_fleet import OwnFleet, wait_for


@functools.cache
def readings() -> list[str]:
    noise = random.Random(1)
    return [f"{math.sin(i * 0.2) + noise.gauss(0, 0.3):.7f}" for i in range(100_003)]


def write_log(path: Path, rows: range, step_ms: int = 1, groups: int = 1) -> None:
    """Three sensors and a state, in about 50 bytes a row. No two windows are equal."""
    values = readings()
    names = [f",pump{i}" for i in range(groups)] if groups > 1 else [""]
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("w") as file:
        file.write("time,x,y,z,state" + (",pump\n" if groups > 1 else "\n"))
        for row in rows:
            worn = row // 5000 % 2
            file.write(f"{1_700_000_040_000 + row // groups * step_ms},{values[row * (1 + 3 * worn) % 100_003]},"
                       f"{values[row % 99_991]},{values[row * 2 % 99_989]},{'worn' if worn else 'good'}"
                       f"{names[row % groups]}\n")


def write_sounds(folder: Path, numbers: range, seconds: int = 10) -> None:
    """Noise, in two classes."""
    for number in numbers:
        path = folder / ("good", "worn")[number % 2] / f"{number}.wav"
        path.parent.mkdir(parents=True, exist_ok=True)
        with wave.open(str(path), "wb") as file:
            file.setparams((1, 2, 16000, 0, "NONE", ""))
            file.writeframes(random.Random(number).randbytes(32_000 * seconds))


def init_job(fleet: OwnFleet, data: Path, options: str) -> str:
    return fleet.run("signet", "init", str(data), "--agents", "1", *options.split())


def train_briefly(fleet: OwnFleet, job: str, on_loaded: Callable[[], None] = lambda: None) -> int:
    """Returns the samples of the board named "board"."""
    fleet.write("job.toml", job)
    log = fleet.folder / "board.log"
    before = len(log.read_text())
    # With --wait, a model that has learned too little would be an error.
    fleet.signet("start", "job.toml", "--rounds", "2")
    wait_for(lambda: "data loaded" in log.read_text()[before:], "the data")
    on_loaded()
    wait_for(lambda: re.search("(?s)the run is over.*to start a run", log.read_text()[before:]), "the run's end")
    return int(re.findall(r": (\d+) samples$", log.read_text(), re.MULTILINE)[-1])
