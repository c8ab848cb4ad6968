"""Reads and writes safetensors files."""

import glob
import json
import os
import random
import struct
from dataclasses import dataclass

SUFFIX = ".safetensors"


def score_of(accuracy: str | float | None, loss: str | float | None) -> float | None:
    """Larger is better; None without an evaluation."""
    if accuracy is not None:
        return float(accuracy)
    return None if loss is None else -float(loss)


@dataclass(frozen=True)
class Model:
    path: str
    job: str
    run: str
    round: int
    score: float | None
    content: bytes
    is_offered: bool


def read_model(path: str) -> Model:
    with open(path, "rb") as file:
        content = file.read()
    labels = json.loads(content[8:8 + int.from_bytes(content[:8], "little")]).get("__metadata__", {})
    return Model(path, labels.get("job", ""), labels.get("run", ""), int(labels.get("round", 0)),
                 score_of(labels.get("test_accuracy"), labels.get("test_loss")), content, "offered_digest" in labels)


def models_in(folder: str) -> dict[str, Model]:
    """By their names without the suffix."""
    return {os.path.basename(path).removesuffix(SUFFIX): read_model(path)
            for path in glob.glob(os.path.join(glob.escape(folder), "*" + SUFFIX))}


def write_foreign_model(path: str, shapes: list[tuple[int, int]], dice: random.Random) -> None:
    """Dense layers without a bias, as another program would save them."""
    tensors, data = {}, b""
    for number, (units, inputs) in enumerate(shapes):
        values = struct.pack(f"<{units * inputs}f", *(dice.uniform(-1, 1) for _ in range(units * inputs)))
        tensors[f"fc{number}.weight"] = {"dtype": "F32", "shape": [units, inputs],
                                         "data_offsets": [len(data), len(data) + len(values)]}
        data += values
    text = json.dumps(tensors).encode()
    with open(path, "wb") as file:
        file.write(len(text).to_bytes(8, "little") + text + data)
