"""Writes made-up recordings of three microphones to boards/, and one more of each sound to new/."""

import math
import random
import struct
import wave
from pathlib import Path

RATE = 8000
SOUNDS = ("beep", "knock", "whistle")
draw = random.Random(1)


def amplitude(sound: str, pitch: float, t: float) -> float:
    """The value `t` seconds after the sound has begun."""
    if not 0 <= t < 0.4:
        return 0
    if sound == "beep":
        return math.sin(2 * math.pi * pitch * t)
    if sound == "whistle":
        return math.sin(2 * math.pi * pitch * (t + 2 * t * t))
    return draw.uniform(-1, 1) * math.exp(-30 * t)


def write_recording(path: Path, sound: str, gain: float) -> None:
    pitch, start = draw.uniform(500, 1200), draw.uniform(0.05, 0.5)
    values = [gain * (amplitude(sound, pitch, i / RATE - start) + draw.uniform(-0.02, 0.02)) for i in range(RATE)]
    path.parent.mkdir(parents=True, exist_ok=True)
    with wave.open(str(path), "wb") as file:
        file.setparams((1, 2, RATE, 0, "NONE", ""))
        file.writeframes(struct.pack(f"<{RATE}h", *(round(30000 * value) for value in values)))


for kind in SOUNDS:
    for board, loudness in (("hall", 0.9), ("kitchen", 0.3), ("garage", 0.1)):
        for number in range(40):
            write_recording(Path("boards", board, kind, f"{number}.wav"), kind, loudness)
    write_recording(Path("new", kind + ".wav"), kind, 0.5)
