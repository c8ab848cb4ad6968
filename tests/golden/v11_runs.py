"""The steps that write_runs.py took with the programs of version 11, and that v11_runs_test.py repeats."""
from __future__ import annotations

import socket
import struct
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

from scene import BOARDS, HEADER, HELLO, LAST, TRAIN, Scene, read_message, round_of, type_of
from v10_runs import ROWS, rows_of
from v3_runs import PARAMETERS, message, scattered

#: After its first rows, attic logs twelve days: a block with a clog that nobody has marked, and a quiet one.
LATER, ALARM = range(ROWS, ROWS + 1728), range(ROWS + 1040, ROWS + 1100)
STOPPED_IN_ROUND = 37


def add_later_rows(scene: Scene) -> None:
    with (scene.folder / "attic.csv").open("a") as log:
        log.write(rows_of("attic", LATER, ALARM))


def alarms_of(scene: Scene, job: str = "pumps") -> dict[str, Any]:
    """What each board has reported."""
    return {board["name"]: model["alarms"] for board in scene.ask("models")[0]["boards"]
            for model in board["models"] if model["job"] == job}


def take_local_steps(agent: socket.socket, board: int, until: int | None) -> None:
    """Moves towards a point of this board, until the agent ends or asks for round `until`."""
    point = scattered(PARAMETERS, board)
    with agent.makefile("rb") as stream, suppress(BrokenPipeError):
        agent.sendall(message(HELLO, 0, 100 * (board + 1), PARAMETERS, []))
        read_message(stream)
        while (request := read_message(stream)) and (type_of(request), round_of(request)) != (TRAIN, until):
            parameters = struct.unpack_from(f"<{PARAMETERS}f", request, HEADER.size)
            change = [(x - goal) / 16 for x, goal in zip(parameters, point)]
            agent.sendall(message(LAST, round_of(request), 32, PARAMETERS, change))


def train_unequal(scene: Scene, until: int | None = None) -> list[socket.socket]:
    """Starts or continues the run of v11/unequal. Returns the trainers' connections, which are still open."""
    scene.start_coordinator()
    scene.start_agents()
    links = [scene.connect_trainer(board) for board in BOARDS]
    with ThreadPoolExecutor(len(BOARDS)) as pool:
        list(pool.map(take_local_steps, links, range(len(BOARDS)), [until] * len(BOARDS)))
    return links


def finish_unequal(scene: Scene) -> None:
    for link in train_unequal(scene):
        link.close()
    scene.finish()
