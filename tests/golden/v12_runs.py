"""The steps that write_runs.py took with the programs of version 12, and that v12_runs_test.py repeats."""
from __future__ import annotations

import socket
import sys
from pathlib import Path

from scene import BOARDS, Daemon, Scene
from v3_runs import train_all

#: Of the external model of the fleet's job `own`.
OWN_PARAMETERS = 40
KILLED_IN_ROUND = 21


def start_trainers(scene: Scene) -> list[Daemon]:
    """For the job `own`."""
    here = Path(__file__).resolve().parent
    return [scene.start(f"{board}-trainer", sys.executable, "-B", str(here / "v12_trainer.py"), str(number),
                        PYTHONPATH=str(here.parents[1] / "python"), SIGNET_TRAINER=f"{scene.folder}/{board}/own.sock")
            for number, board in enumerate(BOARDS)]


def train_rotated(scene: Scene, until: int | None = None) -> list[socket.socket]:
    """Starts or continues the run of v12/rotated. Returns the trainers' connections, which are still open."""
    scene.start_coordinator()
    scene.start_agents()
    return train_all(scene, until)


def finish_rotated(scene: Scene) -> None:
    for link in train_rotated(scene):
        link.close()
    scene.finish()
