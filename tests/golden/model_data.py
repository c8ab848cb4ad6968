"""Generates the data of the models in v3/models. Each function writes the files of one model into its data/."""
from __future__ import annotations

import math
import random
import struct
import wave
import zlib
from datetime import datetime, timedelta
from pathlib import Path
from typing import Callable, Iterator

import numpy as np
import onnx
from onnx import helper, numpy_helper


def readings(seed: int, rows: int) -> Iterator[tuple[datetime, float, int, str]]:
    """Hourly time, temperature, power and direction of the wind."""
    draw = random.Random(seed)
    for row in range(rows):
        heat = round(20 + 5 * seed + 4 * math.sin(row * math.pi / 12) + draw.gauss(0, 0.5), 1)
        yield datetime(2025, 3, 1) + timedelta(hours=row), heat, round(30 * heat + draw.gauss(0, 9)), draw.choice("NSW")


def write_lines(path: Path, lines: list[str]) -> None:
    path.parent.mkdir(exist_ok=True)
    path.write_text("\n".join(lines) + "\n")


def write_log(data: Path) -> None:
    write_lines(data / "log.csv", ["time,heat,power,wind"] + [
        f"{time:%Y-%m-%dT%H:%M},{heat},{power},{wind}" for time, heat, power, wind in readings(0, 60)])


def write_long_table(data: Path) -> None:
    write_lines(data / "history.csv", ["at,room,kind,amount"] + [
        f"{time:%Y-%m-%dT%H:%M},hall,{kind},{amount}" for time, heat, power, wind in readings(0, 48)
        for kind, amount in (("heat", heat), ("power", power), ("wind", wind))])


def write_named_tables(data: Path) -> None:
    """Without headers, with ambiguous dates and with a code for missing values."""
    for seed, label in enumerate(("idle", "busy")):
        write_lines(data / f"{label}_01.csv", [
            f"{time:%d/%m/%Y},{time:%H:%M},{-999 if time.hour == 7 else heat},{power},{wind}"
            for time, heat, power, wind in readings(seed, 30)])


def write_arrays(data: Path) -> None:
    labels = np.arange(20) % 2
    pixels = np.random.default_rng(1).integers(0, 100, (20, 4, 4, 3)) + 150 * np.eye(3)[labels][:, None, None]
    np.save(data / "features.npy", pixels.astype("u1"))
    np.save(data / "labels.npy", labels.astype("u1"))


def write_sounds(data: Path) -> None:
    for label, pitch in (("low", 0.4), ("high", 1.8)):
        (data / label).mkdir()
        tone = 8000 * np.sin(pitch * np.arange(2400)) + np.random.default_rng(1).normal(0, 900, 2400)
        with wave.open(str(data / label / "tone.wav"), "wb") as file:
            file.setparams((1, 2, 4000, 0, "NONE", ""))
            file.writeframes(tone.astype("<i2").tobytes())


def png_of(photo: np.ndarray) -> bytes:
    def chunk(body: bytes) -> bytes:
        return struct.pack(">I", len(body) - 4) + body + struct.pack(">I", zlib.crc32(body))

    return (b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR" + struct.pack(">2I5B", *photo.shape[:2], 8, 2, 0, 0, 0))
            + chunk(b"IDAT" + zlib.compress(b"".join(b"\0" + row.tobytes() for row in photo))) + chunk(b"IEND"))


def write_photos(data: Path) -> None:
    """Noise with a colour for each class, and a backbone beside data/."""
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


#: The other models have write_log().
WRITERS: dict[str, Callable[[Path], None]] = {
    "arrays": write_arrays, "long": write_long_table, "named": write_named_tables, "photos": write_photos,
    "sounds": write_sounds}


def write_data(model: Path) -> None:
    (model / "data").mkdir()
    WRITERS.get(model.name, write_log)(model / "data")
