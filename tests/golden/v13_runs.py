"""The steps that write_runs.py took with the programs of version 13, and that v13_runs_test.py repeats.

Each board has a log of its own for each job, BOARD/JOB.csv.
"""
from __future__ import annotations

import random
import shutil
from pathlib import Path
from typing import Any

from scene import BOARDS, Scene
from v3_runs import TABLES
from v4_fleet import models_of, wait_for_report

JOBS = ("heat", "odd", "spoiled", "states", "unseen")
CENTRES = {"normal": (0, 0, 0), "dry": (0, 5, 0), "clog": (0, 0, 5), "leak": (0, 0, -5)}


def write_heating(scene: Scene, board: str, job: str, noise: float = 50, unit: float = 1, spoiled: int = 0) -> None:
    """The power of the last `spoiled` rows is far too high in every other one."""
    draw, lines = random.Random(board), ["outside,wind,power"]
    for row in range(1500 + spoiled):
        outside, wind = draw.gauss(5, 5), draw.uniform(0, 10)
        power = 2000 - 80 * outside + 30 * wind + draw.gauss(0, noise) + 3000 * (row >= 1500) * (row % 2)
        lines.append(f"{outside:.1f},{wind:.1f},{power / unit:.3f}")
    (scene.folder / board / f"{job}.csv").write_text("\n".join(lines) + "\n")


def write_states(scene: Scene, board: str, states: tuple[str, ...]) -> None:
    draw, lines = random.Random(board), ["vibration,amps,bar,state"]
    for state in draw.choices(states, k=900):
        lines.append(",".join([*(f"{draw.gauss(10 + mean, 1):.2f}" for mean in CENTRES[state]), state]))
    (scene.folder / board / "states.csv").write_text("\n".join(lines) + "\n")


def write_sound_logs(scene: Scene) -> None:
    """In the job `heat`, the noise of garage hides the difference between two models."""
    for board in BOARDS:
        for job in ("heat", "odd", "spoiled", "unseen"):
            write_heating(scene, board, job, noise=400 if (board, job) == ("garage", "heat") else 50)
        write_states(scene, board, ("normal", "clog", "leak") if board == "cellar" else ("normal", "dry"))


def runs_in_use(scene: Scene, job: str) -> list[str]:
    """On each board, once all have answered their offers."""
    return [wait_for_report(scene, board)[job]["id"] for board in BOARDS]


def model_on(scene: Scene, board: str, job: str) -> Any:
    return models_of(scene.ask("models")[0], board)[job]


def serve_with_samples(scene: Scene, samples: Path) -> None:
    """Starts both programs with the sample configurations of a release, and waits until the board is connected."""
    sample = (samples / "coordinator.toml").read_text()
    (scene.folder / "coordinator.toml").write_text(sample.replace("http://127.0.0.1:7380", ""))
    scene.serve()
    (scene.folder / "attic").mkdir()
    shutil.copy(samples / "agent.toml", scene.folder / "attic")
    scene.start("attic", scene.programs.agent, "serve", "--config", "attic/agent.toml", "--name", "attic",
                "--coordinator", scene.address, "--data", str(TABLES / "attic.csv"),
                STATE_DIRECTORY=str(scene.folder / "attic"))
    scene.wait_for(lambda: [one["state"] for one in scene.ask("agents")[0]["agents"]] == ["idle"], "the board")
