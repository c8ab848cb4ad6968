"""The kinds of models in v5/models, and the questions that write_runs.py and models_test.py ask about them."""
from __future__ import annotations

from pathlib import Path
from typing import Any, NamedTuple

from scene import Scene


class Kind(NamedTuple):
    """Paths are relative to the version's folder data/."""

    data: str  #: for training
    init: str  #: the options of `signet init`
    new_data: tuple[str, ...] = ("later-even.csv", "later-uneven.csv")  #: for predictions
    options: str = ""  #: of `signet predict` for the board's file
    keys: str = ""  #: of [data], which `signet init` writes only for larger data


HEAT = "--forecast heat --ignore state --ignore sun"
SUN = "--forecast sun --ignore state --ignore power --ignore heat"
KINDS = {
    "classes": Kind("even.csv", "--label state --ignore heat"),
    "curve": Kind("even.csv", f"{SUN} --ahead 1h..3h", options="--coverage 80%"),
    "events": Kind("events.csv", "--forecast sensor.heat --ahead 2h", ("later-events.csv",)),
    "forecast": Kind("even.csv", f"{HEAT} --ahead 2h", options="--coverage 80%"),
    "known-file": Kind("even.csv", f"{SUN} --ahead 3h --known clouds --known-file weather.csv"),
    "recordings": Kind("clips", "--label-from file --window 24", ("clips",)),
    "regression": Kind("even.csv", "--target sun --ignore state"),
    "sparse": Kind("sparse.csv", "--label state", ("sparse.csv",)),
    "uneven": Kind("uneven.csv", f"{HEAT} --ahead 2h"),
    "usual-day": Kind("even.csv", "--anomalies --ignore state"),
    "whitened": Kind("garage.csv", "--label state", ("attic.csv",), keys='normalise = "whiten"\n'),
}


def use_model(scene: Scene, file: Path, kinds: dict[str, Kind] = KINDS) -> dict[str, Any]:
    """For each of the new data: the evaluation, and twelve predictions from the first to the last."""
    kind, answers = kinds[file.parent.name], {}
    for data in kind.new_data:
        rows = scene.ask("predict", str(file), data, *(kind.options.split() if file.stem == "board" else ()))
        answers[data] = {"count": len(rows), "predictions": [rows[(len(rows) - 1) * part // 11] for part in range(12)],
                         "evaluation": scene.ask("evaluate", str(file), data)[0]}
    return answers
