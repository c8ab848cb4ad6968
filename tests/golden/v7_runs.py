"""The steps that write_runs.py took with the programs of version 7, and that v7_runs_test.py repeats."""
from __future__ import annotations

import json
import struct
import sys
from pathlib import Path

from scene import BOARDS, WAIT_S, Scene, tensors_of

SHAPE, PARAMETERS = [12, 16], 192
KILLED_IN_ROUND = 37


def start_run(scene: Scene, until: int = -1) -> None:
    """Starts or continues the run of v7/measured or v8/orthogonal. Its trainers stand still in round `until`."""
    header = json.dumps({"weight": {"dtype": "F32", "shape": SHAPE, "data_offsets": [0, 4 * PARAMETERS]}})
    (scene.folder / "start.safetensors").write_bytes(
        struct.pack("<Q", len(header)) + header.encode() + bytes(4 * PARAMETERS))
    scene.start_coordinator()
    scene.start_agents()
    here = Path(__file__).resolve().parent
    for number, board in enumerate(BOARDS):
        scene.start(f"{board}-trainer", sys.executable, "-B", str(here / "v7_trainer.py"), str(number), str(until),
                    PYTHONPATH=str(here.parents[1] / "python"), SIGNET_TRAINER=f"{scene.folder}/{board}.sock")


def finish_killed_run(scene: Scene) -> list[float]:
    """Returns the final parameters."""
    start_run(scene)
    assert scene.daemons[0].wait(WAIT_S) == 0
    (parameters,) = tensors_of(scene.folder / "run.safetensors").values()
    return list(parameters)
