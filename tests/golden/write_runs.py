"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the data, models and runs of a release. See README.md here."""
from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

from scene import BOARDS, Programs, Scene, wait_for
from v10_runs import CLOG, PERIODS, ROWS, predictions, rows_of
from v3_runs import saved_runs
from v4_fleet import serve_with_keys, stop
from v5_models import Kind
from v5_runs import retrain, serve_boards

PLACE = Path("/tmp/signet-golden")  # State files contain the paths of their models.


def new_scene(programs: Programs, *sources: Path) -> Scene:
    PLACE.mkdir()
    for source in sources:
        shutil.copytree(source, PLACE, dirs_exist_ok=True)
    return Scene(programs, folder=PLACE)


def write_json(path: Path, content: object) -> None:
    path.write_text(json.dumps(content) + "\n")


def small_job(scene: Scene, name: str, kind: Kind, agents: int = 1) -> str:
    """The job of `signet init`, with narrow layers and few rounds."""
    job = scene.signet("init", kind.data, *kind.init.split(), "--name", name, "--agents", str(agents))
    job = re.sub(r"\bunits = (\d+)", lambda size: f"units = {min(int(size[1]), 6)}", job)
    return re.sub(r"stop.rounds = \d+", "stop.rounds = 200", job)


def enrol(scene: Scene, board: str) -> None:
    (scene.folder / board).mkdir()
    (scene.folder / board / "agent.toml").write_text(f'[data]\npath = "../{board}.csv"\n\n[guest]\ntoo_hot_c = 150\n')
    token = scene.ask("token", "--name", board, "--address", scene.address)[0]["token"]
    subprocess.run([scene.programs.agent, "join", token, "--config", "agent.toml", "--no-start"],
                   cwd=scene.folder / board, env=scene.environment, check=True, capture_output=True)


def write_data(folder: Path) -> None:
    folder.mkdir()
    for board in BOARDS:
        clogged = CLOG if board == "garage" else range(0)
        (folder / f"{board}.csv").write_text("time,flow,bar\n" + rows_of(board, range(ROWS), clogged))
        (folder / f"{board}-later.csv").write_text(
            "time,flow,bar\n" + rows_of(board, range(5000, 5020), range(5010, 5020)))
    (folder / "garage.labels").write_text(PERIODS)


def make_history(scene: Scene) -> None:
    """The runs that README.md lists."""
    (scene.folder / "pumps.toml").write_text(small_job(scene, "pumps", Kind("garage.csv", "--faults"), len(BOARDS)))
    table = scene.folder / "garage.labels"
    table.unlink()
    agents = serve_boards(scene, *BOARDS)
    assert retrain(scene, "pumps.toml") == 0
    table.write_text(PERIODS)
    assert retrain(scene, "pumps.toml") == 0
    scene.signet("start", "pumps.toml", "--rounds", "100000")
    wait_for(lambda: (scene.ask("status")[0]["round"] or 0) > 20, "some rounds")
    scene.signet("stop")
    wait_for(lambda: scene.ask("runs", "3")[0]["runs"][0]["state"] == "stopped", "the stop")
    stop(*agents)


def write_fleet(programs: Programs, folder: Path) -> None:
    with new_scene(programs, folder / "data") as scene:
        coordinator = serve_with_keys(scene)
        for board in BOARDS:
            enrol(scene, board)
        make_history(scene)
        stop(coordinator)
        shutil.copytree(scene.folder / "runs", folder / "serve/runs")
        for name in ("signet.deployments", "signet.fleet", "signet.fleet.key"):
            shutil.copy(scene.folder / name, folder / "serve")
        for board in BOARDS:
            shutil.copytree(scene.folder / board, folder / "boards" / board)
    with new_scene(programs, folder / "data", folder / "serve", folder / "boards") as scene:
        runs = saved_runs(scene)
        serve_with_keys(scene)
        status = scene.ask("status")[0]
        write_json(folder / "serve/answers.json",
                   {"runs": runs, "status": {key: status[key] for key in ("jobs", "retired_jobs")},
                    "models": scene.ask("models")[0], "agents": scene.ask("agents")[0],
                    "predictions": predictions(scene)})


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs = Programs(*map(str, paths))
    write_data(folder / "data")
    write_fleet(programs, folder)


if __name__ == "__main__":
    main()
