"""The steps that write_runs.py took with the programs of version 11, and that v11_runs_test.py repeats."""
from __future__ import annotations

from typing import Any

from scene import Scene
from v10_runs import ROWS, rows_of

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
