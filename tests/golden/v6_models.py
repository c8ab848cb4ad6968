"""The kinds of models in v6/models, and the questions that write_runs.py and models_test.py ask about them."""
from __future__ import annotations

from pathlib import Path
from typing import Any

import v5_models
from scene import Scene
from v5_models import HEAT, SUN, Kind

KINDS = {
    "known-rules": Kind("even.csv", f"{SUN} --ahead 3h --known clouds --known-file weather.csv", ("later-even.csv",)),
    "logarithm": Kind("traffic.csv", "--label state", ("traffic.csv",)),
    "named-sounds": Kind("sounds", "--label-from file", ("sounds",)),
    "resampled": Kind("events.csv", "--target sensor.power", ("later-events.csv",)),
    "time-parts": Kind("parts.csv", f"{HEAT} --ahead 2h", ("later-parts.csv",)),
}


def use_model(scene: Scene, file: Path) -> dict[str, Any]:
    return v5_models.use_model(scene, file, KINDS)
