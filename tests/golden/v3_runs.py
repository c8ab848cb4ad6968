"""The steps that write_runs.py took with the programs of version 3, and that v3_runs_test.py repeats."""
from __future__ import annotations

import contextlib
import shutil
import socket
import struct
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

from scene import BOARDS, HEADER, HELLO, LAST, PART, TRAIN, Scene, read_message, round_of, type_of

#: The boards of the runs of `serve` have these tables.
TABLES = Path(__file__).resolve().parent / "v2" / "tables"
#: Enough for the patterns of votes with a carry, and for their check of bias.
PARAMETERS = 1100


def scattered(count: int, *numbers: int) -> list[float]:
    """Values from -1 to 1 for `count` parameters, which are exact floats and equal on all machines."""
    state, values = 0, []
    for number in (*numbers, *range(count)):
        state = (6364136223846793005 * (state + number) + 1442695040888963407) % 2 ** 64
        values.append((state >> 52) / 2048 - 1)
    return values[len(numbers):]


def message(kind: int, number: int, samples: int, count: int, values: list[float]) -> bytes:
    """A message of a trainer. Its loss is 1."""
    return HEADER.pack(b"SGNT", 1, kind, number, 0, count, samples, 1, 0, 4 * len(values)) + struct.pack(
        f"<{len(values)}f", *values)


def train(agent: socket.socket, board: int, until: int | None, count: int) -> None:
    """Minimises the distance to a point of this board, until the agent ends or asks for round `until`."""
    point = scattered(count, board)
    with agent.makefile("rb") as stream, contextlib.suppress(BrokenPipeError):
        agent.sendall(message(HELLO, 0, 100 * (board + 1), count, []))
        read_message(stream)
        while (request := read_message(stream)) and (type_of(request), round_of(request)) != (TRAIN, until):
            parameters, number = struct.unpack_from(f"<{count}f", request, HEADER.size), round_of(request)
            for part in range(2):
                noise = scattered(count, board, number, part)
                gradient = [x - goal + error / 4 for x, goal, error in zip(parameters, point, noise)]
                agent.sendall(message(PART, number, 32, count, gradient))
            agent.sendall(message(LAST, number, 0, count, []))


def train_all(scene: Scene, until: int | None = None, count: int = PARAMETERS) -> list[socket.socket]:
    """Trains on all boards. Returns the trainers' connections, which are still open."""
    links = [scene.connect_trainer(board) for board in BOARDS]
    with ThreadPoolExecutor(len(BOARDS)) as pool:
        list(pool.map(train, links, range(len(BOARDS)), [until] * len(BOARDS), [count] * len(BOARDS)))
    return links


def train_model(scene: Scene, model: Path) -> str:
    """Trains the job of a folder in v3/models on one board. Returns the complete job of the run."""
    shutil.copytree(model / "data", scene.folder / "data")
    scene.start_coordinator("--data", "data")
    scene.start_agent(BOARDS[0], "--data", "data")
    scene.finish()
    return scene.signet("runs", "run", "--job")


def use_model(scene: Scene, file: Path) -> dict[str, Any]:
    """The predictions and the evaluation of a model file, for the folder data/ of the scene."""
    (evaluation,) = scene.ask("evaluate", str(file), "data")
    return {"predictions": scene.ask("predict", str(file), "data"),
            "evaluation": {key: evaluation[key] for key in ("samples", "loss", "accuracy") if key in evaluation}}


def saved_runs(scene: Scene) -> dict[str, Any]:
    """All that `signet` reads in the folder of `serve`. Paths that follow from its place are relative."""
    (listed,) = scene.ask("runs")
    (detailed,) = scene.ask("runs", *(run["id"] for run in listed["runs"]))
    for run in listed["runs"] + detailed["runs"]:
        if run["state_file"]:  # A run that ends before its first round has none.
            run["state_file"] = str((scene.folder / run["state_file"]).relative_to(scene.folder))
    return {"list": listed, "details": detailed, "status": scene.ask("status"),
            "states": {run["id"]: scene.saved_run(run["state_file"]) for run in listed["runs"] if run["state_file"]}}
