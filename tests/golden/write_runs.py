"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the models and runs of a release. See README.md here."""
from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

from scene import BOARDS, Programs, Scene
from v13_runs import JOBS, model_on, runs_in_use, write_heating, write_sound_logs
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
    paths = "".join(f'{job} = "{job}.csv"\n' for job in JOBS)
    (scene.folder / board / "agent.toml").write_text(
        f'[guest]\ntoo_hot_c = 150\n\n[data]\npath = "heat.csv"\n\n[data.paths]\n{paths}')
    token = scene.ask("token", "--name", board, "--address", scene.address)[0]["token"]
    subprocess.run([scene.programs.agent, "join", token, "--config", "agent.toml", "--no-start"],
                   cwd=scene.folder / board, env=scene.environment, check=True, capture_output=True)


def write_samples(programs: Programs, folder: Path) -> None:
    folder.mkdir()
    for name, *command in (("job.toml", programs.coordinator, "sample-job"),
                           ("coordinator.toml", programs.coordinator, "sample-config"),
                           ("agent.toml", programs.agent, "sample-config")):
        (folder / name).write_bytes(subprocess.run(command, check=True, capture_output=True).stdout)


def write_jobs(scene: Scene) -> None:
    for name in JOBS:
        kind = Kind(f"attic/{name}.csv", "--label state" if name == "states" else "--target power")
        job = "round.wait_s = 5\nround.deadline_min_s = 30\n" + small_job(scene, name, kind, len(BOARDS))
        unwanted = {"heat": "adapt", "unseen": "adapt|holdout", "states": "retrain_share"}.get(name, "nothing")
        job = re.sub(rf"(?m)^(\w+\.)?({unwanted}) .*\n", "", job)
        (scene.folder / f"{name}.toml").write_text(('round.retrain_share = "all"\n' if name == "states" else "") + job)


def decline_a_run(scene: Scene) -> None:
    """The shortest run that is offered is so poor that only garage takes it."""
    for rounds in (6, 8, 11, 15, 20, 27):
        scene.run("start", "heat.toml", "--wait", "--rounds", str(rounds))
        last = scene.ask("runs")[0]["runs"][-1]
        if last["is_declined"]:
            break
    assert runs_in_use(scene, "heat") == ["1", "1", last["id"]]


def make_history(scene: Scene) -> None:
    """The runs that README.md lists."""
    write_jobs(scene)
    agents = serve_boards(scene, *BOARDS)
    for job in (*JOBS, "heat"):
        assert retrain(scene, f"{job}.toml") == 0
    scene.signet("deploy", "1", "--force")
    assert runs_in_use(scene, "heat") == ["1"] * 3
    write_heating(scene, "garage", "odd", unit=1000)
    assert retrain(scene, "odd.toml") == 12
    assert model_on(scene, "garage", "odd")["state"] == "held_back"
    write_heating(scene, "attic", "spoiled", spoiled=500)
    retrain(scene, "spoiled.toml")
    assert model_on(scene, "attic", "spoiled")["check"] == "worse_night"
    for board in BOARDS:
        write_heating(scene, board, "unseen", spoiled=500)
    assert retrain(scene, "unseen.toml") == 12
    stop(agents[1])
    assert retrain(scene, "states.toml") == 12
    agents[1] = scene.start("cellar", scene.programs.agent, "serve", "--config", "cellar/agent.toml",
                            "--coordinator", scene.address, STATE_DIRECTORY=str(scene.folder / "cellar"))
    decline_a_run(scene)
    stop(*agents)


def write_fleet(programs: Programs, folder: Path) -> None:
    with new_scene(programs) as scene:
        coordinator = serve_with_keys(scene)
        for board in BOARDS:
            (scene.folder / board).mkdir()
        write_sound_logs(scene)
        for board in BOARDS:
            enrol(scene, board)
        make_history(scene)
        stop(coordinator)
        shutil.copytree(scene.folder / "runs", folder / "serve/runs")
        for name in ("signet.deployments", "signet.fleet", "signet.fleet.key"):
            shutil.copy(scene.folder / name, folder / "serve")
        for board in BOARDS:
            shutil.copytree(scene.folder / board, folder / "boards" / board, ignore=shutil.ignore_patterns("*.csv"))
    with new_scene(programs, folder / "serve", folder / "boards") as scene:
        runs = saved_runs(scene)
        serve_with_keys(scene)
        status = scene.ask("status")[0]
        write_json(folder / "serve/answers.json",
                   {"runs": runs, "status": {key: status[key] for key in ("jobs", "retired_jobs")},
                    "models": scene.ask("models")[0], "agents": scene.ask("agents")[0]})


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs = Programs(*map(str, paths))
    write_samples(programs, folder / "samples")
    write_fleet(programs, folder)


if __name__ == "__main__":
    main()
