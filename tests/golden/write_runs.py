"""write_runs.py FOLDER AGENT COORDINATOR SIGNET: writes the runs and models of a release. See README.md here.

FOLDER has the job of each run. PYTHONPATH names the signet.py of the release.
"""
from __future__ import annotations

import json
import random
import shutil
import signal
import socket
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta
from pathlib import Path
from typing import Iterator

import numpy as np
import signet
from scene import BOARDS, TRAIN, Programs, Scene, read_answer, read_message, round_of, type_of, wait_for

PARAMETERS = 70
INTERRUPTED_AT = 21  # after the second snapshot, so that later rounds are replayed


def trainer_of(board: str, path: str) -> signet.Trainer:
    """Each board minimises the distance to a point of its own."""
    points = [np.random.default_rng(seed).normal(size=PARAMETERS) for seed in (9, BOARDS.index(board))]
    target = points[0] + points[1] / 2

    def score(parameters: np.ndarray) -> signet.Score:
        return signet.Score(float(np.mean((parameters - target) ** 2)), 50)

    def gradient(parameters: np.ndarray, about: signet.Round) -> signet.Part | Iterator[signet.Part]:
        noise, loss = np.random.default_rng(about.seed), score(parameters).loss
        if about.local_steps > 1:
            return signet.Part(about.local_rate * (parameters - target), loss, about.batch)
        return (signet.Part(parameters - target + noise.normal(size=PARAMETERS), loss, about.batch // 2)
                for _ in range(2))

    return signet.Trainer(gradient, PARAMETERS, 500, evaluate=score, held_out=50, path=path)


def record(scene: Scene, board: str, until: int | None = None) -> bytes:
    """Passes on the messages between an agent and a trainer, up to the request of round `until`, and returns them."""
    path = f"{scene.folder}/{board}.recorder"
    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(path)
        listener.listen()
        threading.Thread(target=trainer_of(board, path).run, daemon=True).start()
        trainer = listener.accept()[0]
    agent = scene.connect_trainer(board)
    from_trainer, from_agent = trainer.makefile("rb"), agent.makefile("rb")
    hello = read_message(from_trainer)
    agent.sendall(hello)
    welcome = read_message(from_agent)
    trainer.sendall(welcome)
    conversation = hello + welcome
    while (request := read_message(from_agent)) and (type_of(request), round_of(request)) != (TRAIN, until):
        trainer.sendall(request)
        answer = read_answer(from_trainer)
        agent.sendall(answer)
        conversation += request + answer
    return conversation


def write_json(path: Path, content: object) -> None:
    path.write_text(json.dumps(content) + "\n")


def keep_state(scene: Scene, folder: Path) -> None:
    folder.mkdir()
    for file in filter(Path.is_file, scene.folder.glob("run.signet*")):
        shutil.copy(file, folder)
    write_json(folder / "answers.json", scene.saved_run())


def write_external_run(programs: Programs, run: Path) -> None:
    """Interrupts the run in both ways, and records how it continues with restarted agents."""
    signet.save(np.random.default_rng(1).normal(size=PARAMETERS), str(run / "start.safetensors"))
    for how, number in (("killed", signal.SIGKILL), ("stopped", signal.SIGTERM)):
        with Scene(programs, run) as scene, ThreadPoolExecutor(len(BOARDS)) as pool:
            coordinator = scene.start_coordinator()
            scene.start_agents()
            list(pool.map(lambda board: record(scene, board, INTERRUPTED_AT), BOARDS))
            wait_for(lambda: scene.ask("status", "--state", "run.signet")[0]["round"] == INTERRUPTED_AT, "the round")
            coordinator.send_signal(number)
            coordinator.wait()
            keep_state(scene, run / how)
        with Scene(programs, run, run / how) as scene, ThreadPoolExecutor(len(BOARDS)) as pool:
            scene.start_coordinator()
            scene.start_agents()
            for board, conversation in zip(BOARDS, pool.map(lambda board: record(scene, board), BOARDS)):
                (run / how / f"{board}.trainer").write_bytes(conversation)
            scene.finish()
            shutil.copy(scene.folder / "run.safetensors", run / how / "final.safetensors")


def write_table(path: Path, seed: int, rows: int, missing: str) -> None:
    """Two machines that change their state every 20 rows. The third state is frequent on one board only."""
    draw, lines = random.Random(seed), ["time,machine,heat,speed,power,state"]
    states = [0, 1, 2, 2, 2] if seed == 0 else [0, 1, 2, 0, 1]
    for row in range(rows):
        state = states[row // 20 % 5]
        heat, speed = 20 + 10 * state + draw.gauss(0, 2), 900 - 200 * (state == 1) + draw.gauss(0, 30)
        time = datetime(2025, 3, 1) + timedelta(minutes=10 * (row // 2))
        lines.append(f"{time:%Y-%m-%dT%H:%M},{'ab'[row % 2]},{heat:.1f},"
                     f"{missing if row % 37 == 36 else round(speed)},{500 + 20 * heat + 100 * seed:.0f},"
                     f"{('idle', 'drilling', 'worn')[state]}")
    path.write_text("\n".join(lines) + "\n")


def write_built_in_run(programs: Programs, run: Path, tables: Path, model: str, *options: str) -> None:
    """A finished run, and the predictions of one of its models."""
    with Scene(programs, run) as scene:
        scene.start_coordinator(*options)
        scene.start_agents(tables)
        scene.finish()
        keep_state(scene, run / "stopped")
        for file in scene.folder.glob("*.safetensors"):
            shutil.copy(file, run / "stopped")
        write_json(run / "predictions.json", scene.ask("predict", model, str(tables / "test.csv")))


def main() -> None:
    folder, *paths = (Path(argument).resolve() for argument in sys.argv[1:])
    programs, tables = Programs(*map(str, paths)), folder / "tables"
    tables.mkdir()
    for seed, board in enumerate(BOARDS):
        write_table(tables / f"{board}.csv", seed, 200, "-999")
    write_table(tables / "test.csv", len(BOARDS), 60, "")
    write_built_in_run(programs, folder / "windows", tables, "run.safetensors", "--data", str(tables))
    write_built_in_run(programs, folder / "local", tables, "attic.safetensors")
    write_external_run(programs, folder / "feedback")
    write_external_run(programs, folder / "weights")


if __name__ == "__main__":
    main()
