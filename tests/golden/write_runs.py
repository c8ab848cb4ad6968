"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the models and runs of a release. See README.md here."""
from __future__ import annotations

import json
import re
import shutil
import struct
import subprocess
import sys
from pathlib import Path

from scene import BOARDS, Programs, Scene, wait_for
from v10_runs import predictions
from v11_runs import add_later_rows, alarms_of
from v12_runs import KILLED_IN_ROUND, OWN_PARAMETERS, finish_rotated, start_trainers, train_rotated
from v3_runs import saved_runs
from v4_fleet import serve_with_keys, stop
from v5_models import Kind
from v5_runs import retrain, serve_boards

DATA = Path(__file__).resolve().parent / "v10/data"
TABLES = DATA.parents[1] / "v2/tables"
ALL_BOARDS = "round = { agents = 3, quorum = 3, deadline_min_s = 100, heartbeat_s = 0.2, silence_s = 60 }\n"
ROTATED_JOB = ALL_BOARDS + """name = "rotated"
seed = 3
model = { type = "external", parameters = 1100, start = "start.safetensors" }
vote.feedback = "rotated"
stop.rounds = 40
state.snapshot_every = 16
"""
BUILT_IN_JOB = ALL_BOARDS + """name = "states"
seed = 4
data = { format = "csv", label = "state", features = ["heat", "speed", "power"]%s }
model.loss = "softmax_cross_entropy"
model.layers = [{ type = "dense", units = 12 }, { type = "relu" }, { type = "dense" }]
stop.rounds = 400
state.snapshot_every = 16
evaluate = { every = 10, holdout = 0.25 }
"""
OWN_JOB = f"""name = "own"
model = {{ type = "external", parameters = {OWN_PARAMETERS}, start = "own-start.safetensors" }}
round.agents = 3
stop.rounds = 40
evaluate = {{ every = 10, holdout = 0.1 }}
"""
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
    (scene.folder / board / "agent.toml").write_text(
        f'[data]\npath = "../{board}.csv"\n\n[trainer]\nsocket = "own.sock"\n\n[guest]\ntoo_hot_c = 150\n')
    token = scene.ask("token", "--name", board, "--address", scene.address)[0]["token"]
    subprocess.run([scene.programs.agent, "join", token, "--config", "agent.toml", "--no-start"],
                   cwd=scene.folder / board, env=scene.environment, check=True, capture_output=True)


def save_killed_run(scene: Scene, folder: Path) -> None:
    scene.kill()
    for file in filter(Path.is_file, scene.folder.glob("run.signet*")):
        shutil.copy(file, folder)


def write_answers(programs: Programs, folder: Path) -> int:
    """Returns the round of the saved run."""
    with new_scene(programs, folder) as scene:
        answers = scene.saved_run()
        write_json(folder / "answers.json", answers)
        (folder / "saved-job.toml").write_text(scene.signet("runs", "run", "--job"))
    return int(answers["status"][0]["round"])


def write_rotated(programs: Programs, folder: Path) -> None:
    """Kills the run, and keeps the model with which it ends after a restart of all programs."""
    folder.mkdir()
    (folder / "job.toml").write_text(ROTATED_JOB)
    shutil.copy(DATA.parents[1] / "v3/carry/start.safetensors", folder)
    with new_scene(programs, folder) as scene:
        links = train_rotated(scene, KILLED_IN_ROUND)
        save_killed_run(scene, folder)
        for link in links:
            link.close()
    assert write_answers(programs, folder) == KILLED_IN_ROUND
    with new_scene(programs, folder) as scene:
        finish_rotated(scene)
        shutil.copy(scene.folder / "run.safetensors", folder / "final.safetensors")


def write_built_in(programs: Programs, folder: Path, job: str) -> None:
    """Kills the run, and keeps the model of its last saved round."""
    folder.mkdir()
    (folder / "job.toml").write_text(job)
    with new_scene(programs, folder) as scene:
        scene.start_coordinator()
        scene.start_agents(TABLES)
        wait_for(lambda: re.search(r'"round": ?\d\d', scene.run("status", "--state", "run.signet", "--json").stdout),
                 "ten rounds")
        save_killed_run(scene, folder)
    rounds = write_answers(programs, folder)
    assert rounds < 300, "the run was too fast; write it again"
    with new_scene(programs, folder) as scene:
        scene.start_coordinator("--rounds", str(rounds))
        scene.finish()
        shutil.copy(scene.folder / "run.safetensors", folder / "killed.safetensors")


def write_samples(programs: Programs, folder: Path) -> None:
    folder.mkdir()
    for name, *command in (("job.toml", programs.coordinator, "sample-job"),
                           ("coordinator.toml", programs.coordinator, "sample-config"),
                           ("agent.toml", programs.agent, "sample-config")):
        (folder / name).write_bytes(subprocess.run(command, check=True, capture_output=True).stdout)


def write_own_job(scene: Scene) -> None:
    size = 4 * OWN_PARAMETERS
    header = json.dumps({"weight": {"dtype": "F32", "shape": [OWN_PARAMETERS], "data_offsets": [0, size]}})
    (scene.folder / "own-start.safetensors").write_bytes(struct.pack("<Q", len(header)) + header.encode() + bytes(size))
    (scene.folder / "own.toml").write_text(OWN_JOB)


def make_history(scene: Scene) -> None:
    """The runs that README.md lists."""
    (scene.folder / "pumps.toml").write_text(small_job(scene, "pumps", Kind("garage.csv", "--faults"), len(BOARDS)))
    level = small_job(scene, "level", Kind("garage.csv", "--target flow --ignore time"), len(BOARDS))
    (scene.folder / "level.toml").write_text('round.wait_s = 5\nvote.feedback = "rotated"\n' + level)
    write_own_job(scene)
    agents = serve_boards(scene, *BOARDS)
    assert retrain(scene, "pumps.toml") == 0
    add_later_rows(scene)
    assert retrain(scene, "pumps.toml") == 0
    assert [one["name"] for one in alarms_of(scene)["attic"]["classes"]] == ["clog"]
    trainers = start_trainers(scene)
    for _ in range(2):
        assert retrain(scene, "own.toml") == 0
    stop(*trainers)
    assert retrain(scene, "level.toml") == 0
    (scene.folder / "cellar.csv").unlink()
    assert retrain(scene, "level.toml") == 12
    stop(*agents)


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
                    "models": scene.ask("models")[0], "agents": scene.ask("agents")[0],
                    "predictions": predictions(scene)})


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs = Programs(*map(str, paths))
    write_samples(programs, folder / "samples")
    write_rotated(programs, folder / "rotated")
    write_built_in(programs, folder / "rotated-built-in", BUILT_IN_JOB % "" + 'vote.feedback = "rotated"\n')
    write_built_in(programs, folder / "unequal", BUILT_IN_JOB % ', distribution = "unequal"')
    write_fleet(programs, folder)


if __name__ == "__main__":
    main()
