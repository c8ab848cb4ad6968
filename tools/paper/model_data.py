"""The data of `./dev paper models`: Debian's Fashion-MNIST and fortunes, and made-up vibrations."""

import collections
import dataclasses
import gzip
import re
from pathlib import Path

import numpy as np

FASHION = Path("/usr/share/datasets/fashion-mnist")
FORTUNES = Path("/usr/share/games/fortunes")
TOPICS = ["computers", "politics", "science", "songs-poems"]
CHARACTERS, CONTEXT, WORDS, FAULTS = 96, 12, 3000, 8


@dataclasses.dataclass
class Samples:
    """Unequal boards get consecutive parts of the samples, sorted by `groups`."""

    inputs: np.ndarray
    targets: np.ndarray
    groups: np.ndarray


def pictures(first: int = 0, count: int = 25_000) -> Samples:
    """Standardised pictures of 14 x 14 pixels, and their classes."""
    def read(name: str, header: int, size: int) -> np.ndarray:
        with gzip.open(FASHION / f"train-{name}-ubyte.gz") as file:
            file.seek(header + first * size)
            return np.frombuffer(file.read(count * size), np.uint8)

    pixels = read("images-idx3", 16, 28 * 28).reshape(-1, 1, 14, 2, 14, 2).mean((3, 5), dtype=np.float32)
    classes = read("labels-idx1", 8, 1).astype(np.int64)
    return Samples((pixels - pixels.mean()) / pixels.std(), classes, classes)


def inverted_pictures() -> Samples:
    """Other pictures, upside down, on which the start of the fine-tuning is trained."""
    other = pictures(first=30_000)
    return dataclasses.replace(other, inputs=other.inputs[:, :, ::-1].copy())


def reconstructions() -> Samples:
    """Pixels from 0 to 1, which are also the targets."""
    samples = pictures()
    pixels = (samples.inputs.reshape(-1, 196) - samples.inputs.min()) / np.ptp(samples.inputs)
    return Samples(pixels, pixels, samples.groups)


def hidden_pixels() -> Samples:
    """The upper half of a picture, and four pixels of the lower half with values up to 255."""
    samples = reconstructions()
    return Samples(samples.inputs[:, :98] - 0.3, 255 * samples.inputs[:, 130:138:2], samples.groups)


def text_of(topic: str) -> str:
    return (FORTUNES / topic).read_text("ascii", "ignore")


def next_characters() -> Samples:
    """Pieces of text from each topic, and the character that follows each of theirs."""
    count = 7500
    text = "".join(" ".join(text_of(topic).split())[:count * (CONTEXT + 1)] for topic in TOPICS)
    codes = np.array([max(ord(character) - ord(" "), 0) for character in text]).reshape(-1, CONTEXT + 1)
    return Samples(codes[:, :-1], codes[:, 1:], np.arange(len(codes)) // count)


def topics() -> Samples:
    """Eight consecutive words, and their topic. All rare words share the number 0."""
    count, length = 2250, 8
    words = [word for topic in TOPICS for word in re.findall("[a-z]+", text_of(topic).lower())[:count * length]]
    numbers = {word: at + 1 for at, (word, _) in enumerate(collections.Counter(words).most_common(WORDS - 1))}
    labels = np.arange(len(TOPICS)).repeat(count)
    return Samples(np.array([numbers.get(word, 0) for word in words]).reshape(-1, length), labels, labels)


def vibrations(count: int = 20_000) -> Samples:
    """Three noisy axes of four machines. A fault sets the harmonics; each machine has its own speed and mounting."""
    random = np.random.default_rng(0)
    faults, machines = random.integers(FAULTS, size=count), random.integers(4, size=count)
    speeds = 0.25 + 0.06 * machines + random.normal(0, 0.01, count)
    angles = speeds[:, None] * np.arange(48) + random.uniform(0, 2 * np.pi, (count, 1))
    harmonics = np.sin(angles[:, None] * np.arange(1, 5)[:, None])
    mountings = np.linalg.qr(random.normal(size=(4, 3, 3)))[0]
    axes = mountings[machines] @ random.uniform(0, 0.8, (FAULTS, 3, 4))[faults] @ harmonics
    return Samples(random.normal(axes, 0.6).astype(np.float32), faults, machines)


def next_readings() -> Samples:
    """Every second one of twelve readings of the vibrations, and the next reading."""
    samples = vibrations()
    return Samples(samples.inputs[:, :, 1:12:2].transpose(0, 2, 1), samples.inputs[:, :, 12], samples.groups)
