"""The steps that write_runs.py took with the programs of version 4, and that v4_fleet_test.py repeats.

The scene's folder is that of `serve`, and has the boards' data, log.csv. Each board has a folder below it.
"""
from __future__ import annotations

import json
import shutil
import subprocess
from pathlib import Path
from typing import Any

from scene import WAIT_S, Programs, Scene, wait_for

MODEL = "model.power.safetensors"
#: The prediction service of attic has seen this many rows of later.csv.
ROWS_SEEN = 72


def copy_fleet(programs: Programs, golden: Path, data: Path | None = None) -> Scene:
    """Git keeps neither the times nor the permissions of files. The copies are new, and keys are private again."""
    scene = Scene(programs, data or golden / "data")
    for source in ("serve", "boards"):
        shutil.copytree(golden / source, scene.folder, dirs_exist_ok=True, copy_function=shutil.copyfile)
    for key in scene.folder.rglob("*.key"):
        key.chmod(0o600)
    return scene


def forget_reports(scene: Scene) -> None:
    file = scene.folder / "signet.deployments"
    file.write_text(json.dumps({**json.loads(file.read_text()), "boards": []}))


def serve_with_keys(scene: Scene) -> subprocess.Popen[bytes]:
    (scene.folder / "coordinator.toml").write_text('encryption = "on"\npage = ""\n')
    return scene.serve()


def serve_without_boards(scene: Scene) -> None:
    """Waits until the coordinator no longer expects the boards to reconnect."""
    serve_with_keys(scene)
    wait_for(lambda: "reconnecting" not in scene.run("status", "--json").stdout, "the boards to be missed", pause_s=0.5)


def start_board(scene: Scene, board: str) -> subprocess.Popen[bytes]:
    """Starts the agent as its service does."""
    return scene.start(board, scene.programs.agent, "run", "--config", f"{board}/agent.toml",
                       "--coordinator", scene.address, STATE_DIRECTORY=str(scene.folder / board))


def stop(*programs: subprocess.Popen[bytes]) -> None:
    for program in programs:
        program.terminate()
        program.wait(WAIT_S)


def models_of(answer: Any, board: str) -> dict[str, Any]:
    """The models of a board in an answer of `signet models`, by their jobs."""
    return {model["job"]: model for one in answer["boards"] if one["name"] == board for model in one["models"]}


def wait_for_report(scene: Scene, board: str) -> dict[str, Any]:
    """The models of a board, once it has answered all offers."""
    def models() -> dict[str, Any]:
        return models_of(scene.ask("models")[0], board)

    wait_for(lambda: all(model["state"] != "pending" for model in models().values()), f"the report of {board}")
    return models()


def follow(scene: Scene, first: int, end: int) -> list[Any]:
    """The forecasts of attic's service for these rows of later.csv. Its log has no earlier rows to learn from."""
    header, *rows = (scene.folder / "later.csv").read_text().splitlines(keepends=True)
    (scene.folder / "live.csv").write_text(header)
    service = scene.start("service", scene.programs.agent, "predict", f"attic/{MODEL}", "--follow", "live.csv",
                          "--json", "--coverage", "80%")
    wait_for(lambda: "waiting for new samples" in scene.log("service"), "the service")
    with open(scene.folder / "live.csv", "a") as log:
        log.writelines(rows[first:end])
    last_time = rows[end - 1].partition("Z")[0]
    wait_for(lambda: f'"time": "{last_time}' in scene.log("service"), "the last forecast")
    stop(service)
    return [json.loads(line) for line in scene.log("service").splitlines() if line.startswith("{")]
