"""Generates the files of v4/data."""
from __future__ import annotations

import math
import random
import struct
import wave
import zlib
from datetime import datetime, timedelta
from pathlib import Path
from typing import Iterator

import numpy as np
import onnx
from onnx import helper, numpy_helper


def readings(rows: int) -> Iterator[tuple[datetime, float, int, str, int]]:
    """Hourly time, temperature, power, direction of the wind, and a number that nothing predicts."""
    draw = random.Random(1)
    for row in range(rows):
        heat = round(20 + 4 * math.sin(row * math.pi / 12) + 3 * math.sin(row / 17) + draw.gauss(0, 0.3), 1)
        yield (datetime(2025, 1, 6) + timedelta(hours=row), heat, round(30 * heat + draw.gauss(0, 9)),
               draw.choice("NSW"), draw.randint(1, 6))


def write_lines(path: Path, lines: list[str]) -> None:
    path.parent.mkdir(exist_ok=True)
    path.write_text("\n".join(lines) + "\n")


def write_logs(data: Path) -> None:
    """30 days for training and the next nine, whose last rows have a fault in fault.csv. plan.csv goes further."""
    rows = list(readings(40 * 24))
    later = rows[30 * 24:-24]
    fault = later[:90] + [(time, heat, power + 400, wind, dice) for time, heat, power, wind, dice in later[90:110]]
    for name, part in (("log", rows[:30 * 24]), ("later", later), ("fault", fault)):
        write_lines(data / f"{name}.csv", ["time,heat,power,wind,dice,state"] + [
            f"{time:%Y-%m-%dT%H:%M}Z,{heat},{power},{wind},{dice},{'on' if power > 600 else 'off'}"
            for time, heat, power, wind, dice in part])
    write_lines(data / "plan.csv", ["time,heat"] + [f"{row[0]:%Y-%m-%dT%H:%M}Z,{row[1]}" for row in rows[-25:]])


def write_groups(data: Path) -> None:
    write_lines(data / "rooms.csv", ["time,room,heat"] + [
        f"{time:%d/%m/%Y %H:%M},{room},{heat + more:.1f}" for time, heat, *_ in list(readings(300))[150:]
        for room, more in (("hall", 0), ("bath", 5))])


def write_irregular_logs(data: Path) -> None:
    """Rows at random times with a long gap, and the same as an export of Home Assistant."""
    draw = random.Random(2)
    rows = [(f"{time + timedelta(minutes=draw.randrange(60)):%Y-%m-%dT%H:%M}+01:00", heat, power)
            for time, heat, power, _, dice in readings(240) if dice > 1 and time.day != 10]
    write_lines(data / "irregular.csv", ["time,heat,power"] + [",".join(map(str, row)) for row in rows])
    write_lines(data / "events.csv", ["entity_id,state,last_changed"]
                + [f"sensor.heat,{'unavailable' if power % 40 == 0 else heat},{time}" for time, heat, power in rows]
                + [f"switch.fan,{'on' if heat > 20 else 'off'},{time}"
                   for (_, before, _), (time, heat, _) in zip(rows, rows[1:]) if (before > 20) != (heat > 20)])


def write_vibrations(data: Path) -> None:
    draw = random.Random(3)
    for label, pitch in (("smooth", 0.4), ("worn", 1.8)):
        write_lines(data / f"{label}_01.csv", ["x,y"] + [
            f"{50 * math.sin(pitch * row) + draw.gauss(0, 9):.0f},{draw.gauss(40, 9):.0f}" for row in range(320)])


def write_arrays(data: Path) -> None:
    labels = np.arange(20) % 2
    pixels = np.random.default_rng(1).integers(0, 100, (20, 4, 4, 3)) + 150 * np.eye(3)[labels][:, None, None]
    np.save(data / "features.npy", pixels.astype("u1"))
    np.save(data / "labels.npy", labels.astype("u1"))


def write_sounds(data: Path) -> None:
    for label, pitch in (("low", 0.4), ("high", 1.8)):
        (data / label).mkdir()
        tone = 3000 + 8000 * np.sin(pitch * np.arange(4800)) + np.random.default_rng(1).normal(0, 900, 4800)
        with wave.open(str(data / label / "tone.wav"), "wb") as file:
            file.setparams((1, 2, 4000, 0, "NONE", ""))
            file.writeframes(tone.astype("<i2").tobytes())


def png_of(photo: np.ndarray) -> bytes:
    def chunk(body: bytes) -> bytes:
        return struct.pack(">I", len(body) - 4) + body + struct.pack(">I", zlib.crc32(body))

    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR" + struct.pack(">2I5B", *photo.shape[:2], 8, 2, 0, 0, 0))
            + chunk(b"IDAT" + zlib.compress(b"".join(b"\0" + row.tobytes() for row in photo))) + chunk(b"IEND"))


def write_photos(data: Path) -> None:
    """Noise with a colour for each class, and a backbone beside the folder."""
    draw = np.random.default_rng(1)
    for channel, label in enumerate(("red", "green")):
        (data / label).mkdir()
        for number in range(6):
            photo = draw.integers(0, 200, (8, 8, 3)) + 50 * np.eye(3)[channel]
            (data / label / f"{number}.png").write_bytes(png_of(photo.astype("u1")))
    nodes = [helper.make_node("Conv", ["photo", "w"], ["a"], strides=[2, 2]), helper.make_node("Relu", ["a"], ["b"])]
    ports = [[helper.make_tensor_value_info(name, onnx.TensorProto.FLOAT, shape)]
             for name, shape in (("photo", [1, 3, 8, 8]), ("b", [1, 6, 3, 3]))]
    weights = numpy_helper.from_array(draw.normal(0, 0.3, (6, 3, 3, 3)).astype("f4"), "w")
    graph = helper.make_graph(nodes, "backbone", ports[0], ports[1], [weights])
    onnx.save(helper.make_model(graph), str(data.parent / "backbone.onnx"))


def write_data(data: Path) -> None:
    write_logs(data)
    write_groups(data)
    write_irregular_logs(data)
    for name, write in (("arrays", write_arrays), ("photos", write_photos), ("sounds", write_sounds),
                        ("vibrations", write_vibrations)):
        (data / name).mkdir()
        write(data / name)
