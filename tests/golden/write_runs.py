"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the runs and models of a release. See README.md here.

FOLDER has the job of each run. PYTHONPATH names the signet.py of the release.
"""
from __future__ import annotations

import json
import shutil
import signal
import sys
from pathlib import Path

import numpy as np
import signet
from model_data import write_data
from scene import BOARDS, WAIT_S, Programs, Scene, wait_for
from v3_runs import PARAMETERS, TABLES, saved_runs, scattered, train_all, train_model, use_model

INTERRUPTED_AT = 37  # after the change to a carry, and between two snapshots
PLACE = Path("/tmp/signet-golden")  # State files contain the paths of their models.


def new_scene(programs: Programs, *sources: Path) -> Scene:
    PLACE.mkdir()
    return Scene(programs, *sources, folder=PLACE)


def write_json(path: Path, content: object) -> None:
    path.write_text(json.dumps(content) + "\n")


def write_carry(programs: Programs, run: Path) -> None:
    """Interrupts the run in both ways, and keeps the model with which it ends after a restart of all programs."""
    signet.save(np.array(scattered(9)), str(run / "start.safetensors"))
    assert signet.load(str(run / "start.safetensors")).size == PARAMETERS
    for how, number in (("killed", signal.SIGKILL), ("stopped", signal.SIGTERM)):
        with new_scene(programs, run) as scene:
            coordinator = scene.start_coordinator()
            scene.start_agents()
            links = train_all(scene, INTERRUPTED_AT)
            wait_for(lambda: scene.ask("status", "--state", "run.signet")[0]["round"] == INTERRUPTED_AT, "the round")
            coordinator.send_signal(number)
            coordinator.wait()
            for link in links:
                link.close()
            (run / how).mkdir()
            for file in filter(Path.is_file, scene.folder.glob("run.signet*")):
                shutil.copy(file, run / how)
            write_json(run / how / "answers.json", scene.saved_run())
        with new_scene(programs, run, run / how) as scene:
            scene.start_coordinator()
            scene.start_agents()
            train_all(scene)
            scene.finish()
            shutil.copy(scene.folder / "run.safetensors", run / how / "final.safetensors")


def write_served_runs(programs: Programs, served: Path) -> None:
    """Runs 1 to 3 are done, and 3 is deleted. Run 4 is stopped, and 5 is active when the coordinator ends."""
    with new_scene(programs, served) as scene:
        shutil.copy(TABLES / "test.csv", scene.folder)
        coordinator = scene.serve()
        for order in (["states.toml"], ["private.toml", "--data", "test.csv"], ["private.toml", "--rounds", "50"]):
            scene.signet("start", *order)
            assert not any(agent.wait(WAIT_S) for agent in scene.start_agents(TABLES))
            wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
        for seed in ("4", "5"):
            scene.signet("start", "power.toml", "--seed", seed)
            agents = scene.start_agents(TABLES)
            wait_for(lambda: scene.ask("status")[0]["round"] > 20, "the first rounds")
            for agent in agents:
                agent.terminate()
                agent.wait()
            if seed == "4":
                scene.signet("stop")
        coordinator.terminate()
        scene.finish()
        shutil.rmtree(scene.folder / "runs/3")
        shutil.copytree(scene.folder / "runs", served / "runs")
        shutil.copy(scene.folder / f"{BOARDS[0]}.ledger", served.parent / "privacy.ledger")
        write_json(served / "answers.json", saved_runs(scene))


def write_model(programs: Programs, model: Path) -> None:
    write_data(model)
    with new_scene(programs, model) as scene:
        (model / "saved-job.toml").write_text(train_model(scene, model))
        shutil.copy(scene.folder / "run.safetensors", model / "model.safetensors")
        write_json(model / "answers.json", use_model(scene, model / "model.safetensors"))


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs = Programs(*map(str, paths))
    write_carry(programs, folder / "carry")
    write_served_runs(programs, folder / "serve")
    for model in sorted((folder / "models").iterdir()):
        write_model(programs, model)


if __name__ == "__main__":
    main()
