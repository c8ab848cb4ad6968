"""The seeded inputs of features.py, and the peers that read them."""
from __future__ import annotations

import functools
import gzip
import json
import os
import wave
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable

import numpy as np
import pandas as pd
from PIL import Image

Random = np.random.Generator
#: The level and the swing of each sensor.
SENSORS = {"degrees": (20, 4), "moisture": (55, 9), "ppm": (800, 150), "watts": (1200, 250), "litres": (15, 2),
           "bar": (4, 0.4)}
CLASSES = np.array(["low", "usual", "high"])
ISO = "%Y-%m-%dT%H:%M:%S"


def times_of(seconds: Any) -> Any:
    return np.datetime_as_string(np.datetime64("2024-01-01T00:00:00") + seconds.astype("timedelta64[s]"))


def sensor_log(random: Random, rows: int, step_s: int = 60) -> pd.DataFrame:
    """Each sensor has a daily cycle, a slow drift and noise."""
    seconds, knots = np.arange(rows) * step_s, np.arange(0, rows + 60, 60)
    log = pd.DataFrame({"time": times_of(seconds)})
    for name, (level, swing) in SENSORS.items():
        cycle = np.cos(2 * np.pi * (seconds / 86_400 + random.random()))
        drift = np.interp(np.arange(rows), knots, random.normal(0, 0.5, len(knots)))
        log[name] = (level + swing * (cycle + drift + random.normal(0, 0.2, rows))).round(2)
    return log


def labelled_log(random: Random, rows: int, step_s: int = 60) -> pd.DataFrame:
    log = sensor_log(random, rows, step_s)
    load = (log["degrees"] - 20) * (log["moisture"] - 55) / 36 + (log["ppm"] - 800) / 150
    return log.assign(state=CLASSES[pd.qcut(load + random.normal(0, 0.2, rows), 3, labels=False)])


def saved(table: pd.DataFrame, path: Path, **options: Any) -> Path:
    table.to_csv(path, index=False, **options)
    return path


def write_plain(folder: Path, random: Random, rows: int) -> Path:
    return saved(labelled_log(random, rows), folder / "log.csv")


def write_unlabelled(folder: Path, random: Random, rows: int) -> Path:
    return saved(sensor_log(random, rows), folder / "log.csv")


def write_commas(folder: Path, random: Random, rows: int) -> Path:
    log = labelled_log(random, rows)
    log["time"] = [f"{time[8:10]}.{time[5:7]}.{time[:4]} {time[11:]}" for time in log["time"]]
    return saved(log, folder / "log.csv", sep=";", decimal=",")


def write_quoted(folder: Path, random: Random, rows: int) -> Path:
    log = labelled_log(random, rows).drop(columns=["watts", "litres", "bar"])
    log.insert(1, "place", random.choice([f"hall {hall}, bay {bay}" for hall in "ABCD" for bay in range(5)], rows))
    log.insert(2, "shift", random.choice(["early", "late", "night", "weekend"], rows))
    return saved(log, folder / "log.csv", quoting=1)


def write_gzip(folder: Path, random: Random, rows: int) -> Path:
    path = folder / "log.csv.gz"
    path.write_bytes(gzip.compress(labelled_log(random, rows).to_csv(index=False).encode(), 1))
    return path


def write_json_lines(folder: Path, random: Random, rows: int) -> Path:
    labelled_log(random, rows).to_json(folder / "log.jsonl", orient="records", lines=True)
    return folder / "log.jsonl"


def write_wide(folder: Path, random: Random, rows: int) -> Path:
    table = pd.DataFrame(random.normal(size=(rows, 1000)).round(3)).add_prefix("band")
    return saved(table.assign(state=CLASSES[(table.iloc[:, :8].sum(axis=1) > 0) * 2]), folder / "spectra.csv")


def write_daily(folder: Path, random: Random, rows: int) -> Path:
    log = labelled_log(random, rows, 600)
    for day, part in log.groupby(log["time"].str[:10]):
        saved(part, folder / f"log-{day}.csv")
    return folder


def write_long(folder: Path, random: Random, rows: int) -> Path:
    """As Home Assistant exports its history: all readings of one sensor, and then those of the next."""
    table = sensor_log(random, rows // len(SENSORS)).melt("time", var_name="entity_id", value_name="state")
    seconds = np.arange(len(table)) % (rows // len(SENSORS)) * 60 + random.integers(45, size=len(table))
    table = table.assign(entity_id="sensor." + table["entity_id"], last_changed=np.char.add(times_of(seconds), ".000Z"))
    return saved(table.drop(columns="time"), folder / "history.csv")


def write_messages(folder: Path, random: Random, rows: int) -> Path:
    """As `signet-agent record` writes them."""
    with (folder / "log.jsonl").open("w") as file:
        for row in sensor_log(random, rows, 30).itertuples():
            payload = {"degrees": row.degrees, "moisture": row.moisture, "meter": {"watts": row.watts}}
            print(json.dumps({"time": row.time + "Z", "topic": f"plug/{row.Index % 2}", "payload": payload}), file=file)
    return folder / "log.jsonl"


def write_faults(folder: Path, random: Random, rows: int) -> Path:
    log = sensor_log(random, rows)
    length, periods = min(180, rows // 40), []
    for number, first in enumerate(np.arange(1, 7) * rows // 7):
        fault, column, change = (("jam", "watts", 1500), ("leak", "litres", -12))[number % 2]
        log.loc[first:first + length - 1, column] += change
        periods.append({"from": log["time"][first], "to": log["time"][first + length], "label": fault})
    saved(pd.DataFrame(periods), folder / "log.labels")
    return saved(log.round(2), folder / "log.csv")


def write_counts(folder: Path, random: Random, rows: int) -> Path:
    """Half of its columns have a long tail, as counts of bytes do."""
    log = sensor_log(random, rows)
    for name in "ppm", "watts", "litres":
        level, swing = SENSORS[name]
        log[name] = np.exp(6 + 3 * (log[name] - level) / swing).round().astype(int)
    return saved(log.rename(columns={"ppm": "sent", "watts": "received", "litres": "stored"}), folder / "log.csv")


def write_vibration(folder: Path, random: Random, rows: int) -> Path:
    state = np.arange(rows) // 2048 % 3
    angle = np.arange(rows) * (0.3 + 0.07 * state)
    axes = {axis: np.sin(angle * (1 + number)) + random.normal(size=rows) for number, axis in enumerate("xyz")}
    return saved(pd.DataFrame(axes).round(3).assign(state=CLASSES[state]), folder / "log.csv")


def write_arrays(folder: Path, random: Random, rows: int) -> Path:
    features = random.standard_normal((rows, 50), np.float32)
    np.save(folder / "train-features.npy", features)
    np.save(folder / "train-labels.npy", features[:, :3].argmax(axis=1))
    return folder


def file_of_class(folder: Path, number: int, ending: str) -> str:
    (folder / CLASSES[number % 3]).mkdir(exist_ok=True)
    return f"{folder}/{CLASSES[number % 3]}/{number}.{ending}"


def write_sounds(folder: Path, random: Random, count: int, rate: int = 16_000) -> Path:
    for number in range(count):
        hertz = random.normal(250 + 150 * (number % 3), 30)
        values = np.sin(2 * np.pi * hertz / rate * np.arange(2 * rate)) + random.normal(size=2 * rate)
        with wave.open(file_of_class(folder, number, "wav"), "wb") as file:
            file.setparams((1, 2, rate, 0, "NONE", ""))
            file.writeframes((3000 * values).astype("<i2").tobytes())
    return folder


def write_photos(folder: Path, random: Random, count: int, ending: str, size: tuple[int, int]) -> Path:
    for number in range(count):
        spots = random.integers(190, size=(size[1] // 16, size[0] // 16, 3), dtype=np.uint8)
        spots[..., number % 3] += 60
        Image.fromarray(spots).resize(size).save(file_of_class(folder, number, ending), quality=90, compress_level=1)
    return folder


def read_tables(path: Path, time_form: str = ISO, **options: str) -> None:
    for file in sorted(path.iterdir()) if path.is_dir() else [path]:
        table = pd.read_csv(file, **options)
        if "time" in table:
            pd.to_datetime(table["time"], format=time_form)


def read_json_lines(path: Path) -> None:
    pd.read_json(path, lines=True, convert_dates=["time"])


def read_long(path: Path) -> None:
    table = pd.read_csv(path)
    intervals = pd.to_datetime(table["last_changed"]).dt.floor("5min")
    table["state"].groupby([intervals, table["entity_id"]]).mean().unstack()


def read_arrays(folder: Path) -> None:
    """With the deviations, which an agent needs for the normalisation."""
    for file in folder.iterdir():
        np.load(file).std(axis=0)


def read_sounds(folder: Path) -> None:
    """A spectrum of 32 ms every 20 ms."""
    for path in folder.glob("*/*"):
        with wave.open(str(path)) as file:
            rate, values = file.getframerate(), np.frombuffer(file.readframes(file.getnframes()), "<i2")
        frames = np.lib.stride_tricks.sliding_window_view(values, 2 ** round(np.log2(0.032 * rate)))[::rate // 50]
        np.log1p(np.abs(np.fft.rfft(frames * np.hanning(frames.shape[1]))[:, :256]).reshape(-1, 32, 8).sum(axis=2))


def read_photos(folder: Path) -> None:
    for path in folder.glob("*/*"):
        with Image.open(path) as photo:
            photo.thumbnail((64, 64))


@dataclass(frozen=True)
class Kind:
    count: int  #: rows or files at size 1
    write: Callable[[Path, Random, int], Path]
    options: str = "--label state"  #: of `signet init`
    read: Callable[[Path], None] = read_tables
    peer: str = "pandas"


READINGS = "--interval 5min --ahead 1h --forecast "
KINDS = {
    "plain": Kind(200_000, write_plain),
    "unlabelled": Kind(200_000, write_unlabelled, "--forecast watts --ahead 10min"),
    "commas": Kind(200_000, write_commas,
                   read=functools.partial(read_tables, time_form="%d.%m.%Y %H:%M:%S", sep=";", decimal=",")),
    "quoted": Kind(200_000, write_quoted),
    "gzip": Kind(200_000, write_gzip),
    "jsonl": Kind(100_000, write_json_lines, read=read_json_lines),
    "wide": Kind(2000, write_wide),
    "daily": Kind(144_000, write_daily),
    "long": Kind(300_000, write_long, READINGS + "sensor.watts", read_long),
    "mqtt": Kind(100_000, write_messages, READINGS + "plug/0.meter.watts", read_json_lines),
    "faults": Kind(200_000, write_faults, "--faults"),
    "counts": Kind(200_000, write_counts, "--anomalies"),
    "vibration": Kind(200_000, write_vibration, "--label state --window 256"),
    "npy": Kind(200_000, write_arrays, "", read_arrays, "NumPy"),
    "sounds": Kind(300, write_sounds, "", read_sounds, "NumPy"),
    "sounds44": Kind(150, functools.partial(write_sounds, rate=44_100), "", read_sounds, "NumPy"),
    "jpeg": Kind(45, functools.partial(write_photos, ending="jpg", size=(1600, 1200)), "", read_photos, "Pillow"),
    "png": Kind(45, functools.partial(write_photos, ending="png", size=(640, 480)), "", read_photos, "Pillow"),
}


def write_input(kind: str, folder: Path, seed: int, size: float) -> Path:
    """Returns the data's path. The files are old, as those of earlier days are, so that an agent may cache them."""
    folder.mkdir(parents=True)
    random = np.random.default_rng([seed, *kind.encode()])
    path = KINDS[kind].write(folder, random, max(15, round(KINDS[kind].count * size)))
    for file in folder.rglob("*"):
        os.utime(file, (file.stat().st_mtime - 86_400,) * 2)
    return path
