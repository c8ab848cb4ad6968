"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the data, models and runs of a release. See README.md here."""
from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

from scene import BOARDS, Programs, Scene, wait_for
from v3_runs import saved_runs
from v4_fleet import serve_with_keys, stop
from v5_models import Kind
from v5_runs import retrain, serve_boards

DATA = Path(__file__).resolve().parent / "v7/data"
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


def make_history(scene: Scene) -> None:
    """The runs that README.md lists."""
    for name, options, wait_s in (("states", "--label state", 5), ("level", "--target a --ignore state", 5),
                                  ("trial", "--label state", 600)):
        job = small_job(scene, name, Kind("garage.csv", options), len(BOARDS))
        (scene.folder / f"{name}.toml").write_text(f"round.wait_s = {wait_s}\n{job}")
    agents = serve_boards(scene, *BOARDS)
    assert scene.run("start", "states.toml", "--wait", "--overdue-after", "8d").returncode == 0
    assert retrain(scene, "level.toml") == 0
    log = scene.folder / "garage.csv"
    log.write_text(re.sub(r"(?m)(\d)(,\w+)$", r"\1e4\2", log.read_text()))
    assert retrain(scene, "level.toml") == 0
    shutil.copy(DATA / log.name, log)
    stop(*agents)

    config, hour = scene.folder / "cellar/agent.toml", (time.localtime().tm_hour + 12) % 24
    usual = config.read_text()
    config.write_text(f'{usual}hours = "{hour:02}:00-{hour:02}:30"\n')
    agents = serve_boards(scene, *BOARDS)
    scene.signet("start", "trial.toml")
    wait_for(lambda: scene.ask("status")[0]["state"] == "collecting", "the first round")
    scene.signet("forget", "--job", "trial", "cellar")
    wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
    scene.signet("retire", "trial")
    assert retrain(scene, "states.toml") == 12
    stop(*agents)
    config.write_text(usual)


def write_fleet(programs: Programs, folder: Path) -> None:
    with new_scene(programs, DATA) as scene:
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
    with new_scene(programs, DATA, folder / "serve", folder / "boards") as scene:
        runs = saved_runs(scene)
        serve_with_keys(scene)
        status = scene.ask("status")[0]
        write_json(folder / "serve/answers.json",
                   {"runs": runs, "status": {key: status[key] for key in ("jobs", "retired_jobs")},
                    "models": scene.ask("models")[0], "agents": scene.ask("agents")[0]})


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs = Programs(*map(str, paths))
    write_fleet(programs, folder)


if __name__ == "__main__":
    main()
