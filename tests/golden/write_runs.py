"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the data, models and fleet of a release. See README.md here."""
from __future__ import annotations

import json
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

from model_data import readings, write_data
from scene import BOARDS, WAIT_S, Programs, Scene, metadata_of, wait_for
from v3_runs import saved_runs
from v4_fleet import ROWS_SEEN, follow, serve_with_keys, start_board, stop, wait_for_report
from v4_models import FILES, KINDS, POWER, use_model

PLACE = Path("/tmp/signet-golden")  # State files contain the paths of their models.


def new_scene(programs: Programs, *sources: Path) -> Scene:
    PLACE.mkdir()
    for source in sources:
        shutil.copytree(source, PLACE, dirs_exist_ok=True)
    return Scene(programs, folder=PLACE)


def write_json(path: Path, content: object) -> None:
    path.write_text(json.dumps(content) + "\n")


def write_recording(programs: Programs, recording: Path) -> None:
    """A minute with a renamed topic of JSON, a topic of numbers, and a retained label."""
    with new_scene(programs) as scene:
        port = scene.address.rpartition(":")[2]

        def publish(topic: str, payload: object, *options: str) -> None:
            subprocess.run(["mosquitto_pub", "-h", "127.0.0.1", "-p", port, "-t", topic, "-m", str(payload), *options],
                           check=True)

        scene.start("broker", "mosquitto", "-p", port)
        wait_for(lambda: "running" in scene.log("broker"), "the broker")
        publish("room/state", "busy", "-r")
        recorder = scene.start("recorder", programs.agent, "record", "recording", "meter=tele/plug/SENSOR", "room/+",
                               "--mqtt", f"mqtt://127.0.0.1:{port}", TZ="CET-1")
        wait_for(lambda: list(scene.folder.glob("recording/*.jsonl")), "the retained message")
        for row, (_, heat, power, _, dice) in enumerate(readings(72)):
            publish("tele/plug/SENSOR", json.dumps({"ENERGY": {"Power": power, "Voltage": 227 + dice}}))
            if row % 2 == 0:
                publish("room/heat", heat)
            if row % 12 == 11:
                publish("room/state", "idle" if row % 24 == 11 else "busy", "-r")
            time.sleep(0.8)
        stop(recorder)
        shutil.copytree(scene.folder / "recording", recording)


def small_job(scene: Scene, name: str, data: str, options: str) -> str:
    """The job of `signet init`, with narrow layers, few bands of sound and few rounds."""
    job = scene.signet("init", data, *options.split(), "--name", name, "--agents", "1")
    job = re.sub(r"\b(units|channels) = (\d+)", lambda size: f"{size[1]} = {min(int(size[2]), 4)}", job)
    job = job.replace("bands = 32", "bands = 3")
    return re.sub(r"stop.rounds = \d+", "stop.rounds = 100", job)


def write_model(programs: Programs, folder: Path, name: str) -> None:
    kind, model = KINDS[name], folder / "models" / name
    model.mkdir(exist_ok=True)
    with new_scene(programs, folder / "data") as scene:
        if kind.init is not None:
            (model / "job.toml").write_text(small_job(scene, name, kind.data, kind.init))
        shutil.copy(model / "job.toml", scene.folder)
        scene.start_coordinator()
        scene.start_agent("attic", "--data", kind.data)
        scene.finish()
        (model / "saved-job.toml").write_text(scene.signet("runs", "run", "--job"))
        for source, file in zip(("run.safetensors", "attic.safetensors"), FILES):
            shutil.copy(scene.folder / source, model / file)
        write_json(model / "answers.json", {file: use_model(scene, model / file) for file in FILES})


def write_unfinished_model(programs: Programs, folder: Path) -> None:
    """Kills an agent while it adapts its first model."""
    with new_scene(programs, folder / "data", folder / "models/regression") as scene:
        coordinator, file = scene.start_coordinator(), scene.folder / "attic.regression.safetensors"
        scene.start_agent("attic", "--data", "log.csv")
        while coordinator.poll() is None and not file.exists():
            time.sleep(0.0002)
        scene.kill()
        assert "job_to_adapt" in metadata_of(file), "the agent was too fast; try again"
        shutil.copy(file, folder / "unfinished.safetensors")


def enrol(scene: Scene, board: str) -> None:
    (scene.folder / board).mkdir()
    (scene.folder / board / "agent.toml").write_text(
        '[data]\npath = "../log.csv"\n\n[guest]\ntoo_hot_c = 150\n'
        + ("\n[privacy]\nepsilon_max = 20\n" if board == "garage" else ""))
    token = scene.ask("token", "--name", board, "--address", scene.address)[0]["token"]
    subprocess.run([scene.programs.agent, "join", token, "--config", "agent.toml", "--no-start"],
                   cwd=scene.folder / board, env=scene.environment, check=True, capture_output=True)


def train(scene: Scene, boards: list[str], *order: str) -> None:
    scene.signet("start", *order, "--rounds", "50", "--agents", str(len(boards)))
    assert not any(agent.wait(WAIT_S) for agent in [start_board(scene, board) for board in boards])
    wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")


def deploy(scene: Scene, board: str, *order: str) -> None:
    """Offers a model, while only this board is online."""
    scene.signet("deploy", *order)
    agent = start_board(scene, board)
    wait_for_report(scene, board)
    stop(agent)


def make_history(scene: Scene) -> None:
    """The runs and offers that README.md lists."""
    for name, options in (("power", f"{POWER} --ahead 2h"), ("dice", "--target dice")):
        (scene.folder / f"{name}.toml").write_text(small_job(scene, "power", "log.csv", options))
    train(scene, ["attic", "cellar"], "power.toml")
    train(scene, ["garage"], "private.toml")
    deploy(scene, "garage", "2", "garage")
    train(scene, ["attic"], "power.toml", "--seed", "3")
    deploy(scene, "attic", "3", "--force")
    scene.signet("start", "dice.toml", "--rounds", "1000000")
    agent = start_board(scene, "attic")
    wait_for(lambda: scene.ask("status")[0]["round"] > 10, "the first rounds")
    scene.signet("stop")
    stop(agent)
    follow(scene, 0, ROWS_SEEN)
    deploy(scene, "attic", "4", "attic")


def write_fleet(programs: Programs, folder: Path) -> None:
    with new_scene(programs, folder / "data") as scene:
        coordinator = serve_with_keys(scene)
        for board in BOARDS:
            enrol(scene, board)
        shutil.copy(folder / "models/private/job.toml", scene.folder / "private.toml")
        make_history(scene)
        stop(coordinator)
        shutil.copytree(scene.folder / "runs", folder / "serve/runs")
        for name in ("signet.deployments", "signet.fleet", "signet.fleet.key"):
            shutil.copy(scene.folder / name, folder / "serve")
        for board in BOARDS:
            shutil.copytree(scene.folder / board, folder / "boards" / board)
    with new_scene(programs, folder / "data", folder / "serve", folder / "boards") as scene:
        answers = {"runs": saved_runs(scene), "forecasts": follow(scene, ROWS_SEEN, ROWS_SEEN + 8)}
        serve_with_keys(scene)
        write_json(folder / "serve/answers.json",
                   {**answers, "models": scene.ask("models")[0], "agents": scene.ask("agents")[0]})


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs = Programs(*map(str, paths))
    write_data(folder / "data")
    write_recording(programs, folder / "data/recording")
    for name in KINDS:
        write_model(programs, folder, name)
    write_unfinished_model(programs, folder)
    write_fleet(programs, folder)


if __name__ == "__main__":
    main()
