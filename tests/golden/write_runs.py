"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the models and runs of a release. See README.md here."""
from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

from scene import BOARDS, Programs, Scene, wait_for
from v14_runs import CLOGS, FIRST_CLOG, add_later_rows, alarms_of, marks_of, times_of, write_first_rows
from v3_runs import saved_runs
from v4_fleet import serve_with_keys, stop, wait_for_report
from v5_models import Kind
from v5_runs import retrain, serve_boards

JOBS = {"pumps": "--faults", "odd": "--anomalies"}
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
    (scene.folder / board / "agent.toml").write_text('[guest]\ntoo_hot_c = 150\n\n[data]\npath = "log.csv"\n')
    token = scene.ask("token", "--name", board, "--address", scene.address)[0]["token"]
    subprocess.run([scene.programs.agent, "join", token, "--config", "agent.toml", "--no-start"],
                   cwd=scene.folder / board, env=scene.environment, check=True, capture_output=True)


def write_samples(programs: Programs, folder: Path) -> None:
    folder.mkdir()
    for name, *command in (("job.toml", programs.coordinator, "sample-job"),
                           ("coordinator.toml", programs.coordinator, "sample-config"),
                           ("agent.toml", programs.agent, "sample-config")):
        (folder / name).write_bytes(subprocess.run(command, check=True, capture_output=True).stdout)


def mark(scene: Scene, board: str, *words: str) -> None:
    scene.signet("label", board, *words)
    wait_for(lambda: all(one["state"] != "waiting" for one in marks_of(scene)[board]), f"the answer of {board}")


def raise_alarms(scene: Scene) -> None:
    """Each board has a clog, which the services of both jobs find."""
    services = {f"{board}-{job}": scene.start(f"{board}-{job}", scene.programs.agent, "predict",
                                              f"{board}/model.{job}.safetensors", "--config", f"{board}/agent.toml")
                for board in BOARDS for job in JOBS}
    wait_for(lambda: all("waiting for new samples" in scene.log(name) for name in services), "the services")
    add_later_rows(scene)
    wait_for(lambda: all({one["job"] for one in alarms} == set(JOBS) for alarms in alarms_of(scene).values()),
             "the alarms")
    stop(*services.values())


def make_history(scene: Scene) -> None:
    """The runs, alarms and marks that README.md lists."""
    agents = serve_boards(scene, *BOARDS)
    mark(scene, "attic", *times_of(FIRST_CLOG), "clog")
    for name, kind in JOBS.items():
        job = small_job(scene, name, Kind("attic/log.csv", kind), len(BOARDS))
        (scene.folder / f"{name}.toml").write_text("round.deadline_min_s = 30\n" + job)
        assert retrain(scene, f"{name}.toml") == 0
    for board in BOARDS:
        wait_for_report(scene, board)
    raise_alarms(scene)
    mark(scene, "attic", *times_of(CLOGS["attic"]), "clog")
    mark(scene, "attic", *times_of(range(410, 440)), "leak")
    mark(scene, "attic", *times_of(range(10, 20)), "normal")
    mark(scene, "attic", times_of(range(10, 20))[0], "--withdraw")
    assert retrain(scene, "pumps.toml") == 0
    for board in BOARDS:
        wait_for_report(scene, board)
    stop(*agents)
    scene.signet("label", "cellar", *times_of(CLOGS["cellar"]), "")


def write_fleet(programs: Programs, folder: Path) -> None:
    with new_scene(programs) as scene:
        coordinator = serve_with_keys(scene)
        for board in BOARDS:
            (scene.folder / board).mkdir()
        write_first_rows(scene)
        for board in BOARDS:
            enrol(scene, board)
        make_history(scene)
        stop(coordinator)
        for name in ("runs", "signet.alarms"):
            shutil.copytree(scene.folder / name, folder / "serve" / name)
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
                    "models": scene.ask("models")[0], "agents": scene.ask("agents")[0],
                    "alarms": alarms_of(scene), "marks": marks_of(scene)})


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs = Programs(*map(str, paths))
    write_samples(programs, folder / "samples")
    write_fleet(programs, folder)


if __name__ == "__main__":
    main()
