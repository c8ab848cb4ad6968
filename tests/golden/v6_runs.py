"""The steps that write_runs.py took with the programs of version 6, and that v6_runs_test.py repeats."""
from __future__ import annotations

import hashlib
import json
import struct

from scene import Scene, header_of
from v3_runs import train_all

#: From 65,536 parameters on, the journal holds votes.
PARAMETERS = 65_600
KILLED_IN_ROUND = 11


def write_start(scene: Scene) -> None:
    header = json.dumps({"parameters": {"dtype": "F32", "shape": [PARAMETERS], "data_offsets": [0, 4 * PARAMETERS]}})
    (scene.folder / "start.safetensors").write_bytes(
        struct.pack("<Q", len(header)) + header.encode() + bytes(4 * PARAMETERS))


def finish_killed_run(scene: Scene) -> str:
    """Continues the run of v6/votes to its end. Returns the SHA-256 of its parameters."""
    write_start(scene)
    scene.start_coordinator()
    scene.start_agents()
    for link in train_all(scene, count=PARAMETERS):
        link.close()
    scene.finish()
    model = (scene.folder / "run.safetensors").read_bytes()
    return hashlib.sha256(model[header_of(model)[1]:]).hexdigest()
