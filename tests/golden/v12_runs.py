"""The steps that write_runs.py took with the programs of version 12, and that v12_runs_test.py repeats."""
from __future__ import annotations

import socket

from scene import Scene
from v3_runs import train_all


def train_rotated(scene: Scene, until: int | None = None) -> list[socket.socket]:
    """Starts or continues the run of v12/rotated. Returns the trainers' connections, which are still open."""
    scene.start_coordinator()
    scene.start_agents()
    return train_all(scene, until)


def finish_rotated(scene: Scene) -> None:
    for link in train_rotated(scene):
        link.close()
    scene.finish()
