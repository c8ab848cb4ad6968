"""The kinds of models in v4/models, and the questions that write_runs.py and models_test.py ask about them."""
from __future__ import annotations

from pathlib import Path
from typing import Any, NamedTuple

from scene import Scene

#: The coordinator's file, and that of the board.
FILES = ("shared.safetensors", "board.safetensors")


class Kind(NamedTuple):
    """Paths are relative to v4/data."""

    data: str  #: for training
    init: str | None  #: the options of `signet init`; None if it cannot write this job
    new_data: str = ""  #: for predictions, if they differ from `data`
    options: str = ""  #: of `signet predict` for the board's file


POWER = "--forecast power --ignore dice --ignore state"
#: Anomaly models get new data, because the score of a training sample may equal the threshold.
KINDS = {
    "anomalies": Kind("log.csv", "--anomalies", "fault.csv"),
    "arrays": Kind("arrays", None),
    "backbone": Kind("photos", "--backbone backbone.onnx"),
    "classes": Kind("log.csv", "--label state --ignore power", "later.csv"),
    "curve": Kind("log.csv", f"{POWER} --ahead 1h..3h", "later.csv", "--coverage 80%"),
    "events": Kind("events.csv", "--label switch.fan"),
    "events-forecast": Kind("events.csv", "--forecast sensor.heat --ahead 2h"),
    "forecast": Kind("log.csv", f"{POWER} --ahead 6h", "later.csv", "--coverage 80%"),
    "groups": Kind("rooms.csv", "--forecast heat --ahead 1..2"),
    "irregular": Kind("irregular.csv", "--forecast power --ahead 2h"),
    "known": Kind("log.csv", f"{POWER} --ahead 1h,6h --known heat", "later.csv", "--known plan.csv"),
    "photo-anomalies": Kind("photos/red", "--anomalies --backbone backbone.onnx", "photos/green"),
    "photos": Kind("photos", ""),
    "private": Kind("log.csv", None, "later.csv"),
    "recording": Kind("recording", "--label room/state --interval 1s"),
    "regression": Kind("log.csv", "--target power", "later.csv", "--coverage 80%"),
    "resampled": Kind("irregular.csv", "--forecast power --ahead 2h --interval 2h"),
    "sound-anomalies": Kind("sounds/low", "--anomalies", "sounds/high"),
    "sounds": Kind("sounds", ""),
    "windows": Kind("vibrations", "--label-from file --window 16"),
}


def use_model(scene: Scene, file: Path) -> dict[str, Any]:
    """The evaluation, and the predictions: all of the recording, and otherwise ten from the first to the last."""
    kind = KINDS[file.parent.name]
    arguments = (str(file), kind.new_data or kind.data)
    rows = scene.ask("predict", *arguments, *(kind.options.split() if file.name == "board.safetensors" else ()))
    kept = rows if kind.data == "recording" else [rows[(len(rows) - 1) * part // 9] for part in range(10)]
    return {"count": len(rows), "predictions": kept, "evaluation": scene.ask("evaluate", *arguments)[0]}
