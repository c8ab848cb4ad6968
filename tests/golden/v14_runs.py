"""The logs of v14/, and the questions that write_runs.py and v14_runs_test.py ask about its alarms and marks.

Both jobs of a board read BOARD/log.csv.
"""
from __future__ import annotations

from typing import Any

from scene import BOARDS, Scene
from v10_runs import ROWS, START, STEP, rows_of

#: The rows of the clog that the first run learns, and those that the prediction services have seen.
FIRST_CLOG, LATER = range(400, 430), range(ROWS, ROWS + 300)
CLOGS = dict(zip(BOARDS, (range(1040, 1060), range(1100, 1120), range(1200, 1220))))


def times_of(rows: range) -> list[str]:
    return [str(START + row * STEP) for row in (rows.start, rows.stop)]


def add_rows(scene: Scene, board: str, rows: range, clogged: range = range(0)) -> None:
    with open(scene.folder / board / "log.csv", "a") as log:
        log.write("time,flow,bar\n" * (rows.start == 0) + rows_of(board, rows, clogged))


def write_first_rows(scene: Scene) -> None:
    for board in BOARDS:
        add_rows(scene, board, range(ROWS), FIRST_CLOG if board == "attic" else range(0))


def add_later_rows(scene: Scene) -> None:
    for board in BOARDS:
        add_rows(scene, board, LATER, CLOGS[board])


def alarms_of(scene: Scene) -> dict[str, list[Any]]:
    """The alarms of each board that the coordinator lists."""
    return {board["name"]: board["alarms"] for board in scene.ask("alarms", "--days", "30")[0]["boards"]}


def marks_of(scene: Scene) -> dict[str, list[Any]]:
    return {board: scene.ask("label", board)[0]["marks"] for board in BOARDS}
