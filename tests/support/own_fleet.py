"""Boards with external trainers under `serve`, and what their runs cost in memory, disk and traffic."""
from __future__ import annotations

import json
import os
import re
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
import threading
import time
from pathlib import Path
from typing import Any, Callable, Sequence

import waiting
from daemons import BaseFleet, Daemon
from ports import free_ports
from proxy import Proxy

ROOT = Path(__file__).resolve().parents[2]
WAIT_S = 240

#: Pulls all parameters towards the number in target.txt, which it reads once. Arguments: the number of
#: parameters, and the seconds that reading takes. BOARD.rounds gets each round and target.
TRAINER = """
import os, sys, time, numpy, signet
size, target = int(sys.argv[1]), float(open("target.txt").read())
time.sleep(float(sys.argv[2]))
def gradient(weights, about):
    with open(os.environ["BOARD"] + ".rounds", "a") as file:
        print(about.number, target, file=file)
    error = weights - numpy.float32(target)
    return [signet.Part(error, float(error[:100] @ error[:100]), 32)] * 2
signet.Trainer(gradient, parameters=size, samples=1000).run()
"""


def wait_for(condition: Callable[[], object], what: str) -> None:
    waiting.wait_for(condition, what, WAIT_S, pause_s=0.05)


def figure_of(process: subprocess.Popen[bytes], file: str, key: str) -> int:
    """A number in /proc/PID/FILE."""
    found = re.search(rf"^{key}:\s*(\d+)", Path(f"/proc/{process.pid}/{file}").read_text(), re.MULTILINE)
    assert found, key
    return int(found[1])


def peak_bytes(process: subprocess.Popen[bytes]) -> int:
    return 1024 * figure_of(process, "status", "VmHWM")


class Watchdog:
    """Takes the messages that a service sends to systemd, and notes the longest time without one."""

    def __init__(self, path: str) -> None:
        self._socket = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        self._socket.bind(path)
        self.variables = {"NOTIFY_SOCKET": path, "WATCHDOG_USEC": "200000"}
        self.silence_s = 0.0
        threading.Thread(target=self._listen, daemon=True).start()

    def _listen(self) -> None:
        self._socket.recv(4096)
        while True:
            since = time.monotonic()
            self._socket.recv(4096)
            self.silence_s = max(self.silence_s, time.monotonic() - since)


class OwnFleet(BaseFleet):
    """A coordinator with keys in a scratch folder below `parent`. `programs`: the folders of the three programs."""

    def __init__(self, programs: Sequence[str], parent: str | None = None) -> None:
        folder = Path(tempfile.mkdtemp(prefix="signet-own-", dir=parent)).resolve()
        self.sockets = tempfile.mkdtemp(prefix="signet-")  # their paths must be short
        self.control = self.sockets + "/control"
        super().__init__(folder, os.environ | {
            "PATH": ":".join([os.path.abspath(folder) for folder in programs] + [os.environ["PATH"]]),
            "OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1", "PYTHONPATH": str(ROOT / "python"),
            "PYTHONDONTWRITEBYTECODE": "1", "XDG_CACHE_HOME": str(folder / "cache")}, WAIT_S)
        self.agents: dict[str, Daemon] = {}
        port = free_ports()
        self.proxy, self.watchdog = Proxy(port), Watchdog(self.sockets + "/notify")
        self.write("train.py", TRAINER)
        self.write("target.txt", "1")
        self.write("coordinator.toml", f'page = ""\nencryption = "on"\ncontrol = "{self.control}"\n')
        self._serve = ["signet-coordinator", "serve", "--config", "coordinator.toml", "--listen",
                       f"tcp://127.0.0.1:{port}"]
        self.coordinator = self.start("coordinator", *self._serve, **self.watchdog.variables)

    def __enter__(self) -> OwnFleet:
        wait_for(lambda: os.path.exists(self.control), "the coordinator")
        return self

    def __exit__(self, error: object, *_: object) -> None:
        for daemon in self.daemons:
            daemon.terminate()  # Unlike a kill, this also ends its trainer.
        for daemon in self.daemons:
            daemon.wait()
        self.proxy.close()
        if error:
            print(self.story(), file=sys.stderr)
        shutil.rmtree(self.folder)
        shutil.rmtree(self.sockets)

    def write(self, name: str, text: str) -> None:
        (self.folder / name).write_text(text)

    def kill_and_restart(self) -> None:
        """The new coordinator has the portable kernels, like one on another processor."""
        self.coordinator.crash()
        self.coordinator = self.start("coordinator", *self._serve, SIGNET_KERNELS="portable")

    def run(self, *command: str) -> str:
        done = self.execute(*command)
        assert done.returncode == 0, f"{command}: exit code {done.returncode}\n{done.stdout}{done.stderr}"
        return done.stdout

    def signet(self, *command: str) -> str:
        return self.run("signet", *command, "--control", self.control)

    def ask(self, question: str) -> Any:
        return json.loads(self.signet(question, "--json"))

    def add_board(self, name: str, *options: str, settings: str = "") -> None:
        """Its agent connects through the proxy, and has its files in the folder NAME."""
        (self.folder / name).mkdir()
        config = self.folder / name / "agent.toml"
        token = self.signet("token", "--name", name, "--json")
        self.run("signet-agent", "join", json.loads(token)["token"], "--config", str(config), "--no-start")
        keys = config.read_text().split("\n[")[0]
        config.write_text(f'{keys}\ntrainer.socket = "{self.sockets}/{name}"\nguest.too_hot_c = 150\n{settings}\n')
        self.agents[name] = self.start(name, "signet-agent", "serve", "--config", str(config), "--coordinator",
                                       self.proxy.address, *options, BOARD=name,
                                       STATE_DIRECTORY=str(self.folder / name))
        wait_for(lambda: any(board["name"] == name and board["connected"] for board in self.ask("models")["boards"]),
                 f"{name} to connect")

    def start_service(self, board: str, command: str) -> None:
        """Runs a trainer as signet-trainer.service does: with its variables, and again when it ends."""
        unit = (ROOT / "agent/deploy/signet-trainer.service").read_text().replace("%S", str(self.folder / board))
        (self.folder / board / re.findall(r"^StateDirectory=(.*)$", unit, re.MULTILINE)[0]).mkdir(exist_ok=True)
        variables = dict(re.findall(r"^Environment=(\w+)=(.*)$", unit, re.MULTILINE))
        loop = f"trap 'kill $!; exit' TERM; while :; do {command} & wait $!; sleep 0.2; done"
        self.start(f"{board}-trainer", "sh", "-c", loop, BOARD=board, SIGNET_TRAINER=f"{self.sockets}/{board}",
                   **variables)

    def write_job(self, parameters: int, rounds: int, *lines: str, start: str = "start.safetensors",
                  agents: int = 0, rows: int = 0) -> None:
        """With `rows`, the starting model is one matrix; otherwise it is flat."""
        if rows:
            header = json.dumps({"weight": {"dtype": "F32", "shape": [rows, parameters // rows],
                                            "data_offsets": [0, 4 * parameters]}}).encode()
            values = struct.pack("<f", 0.5) * parameters
            (self.folder / start).write_bytes(struct.pack("<Q", len(header)) + header + values)
        if not (self.folder / start).exists():
            self.run(sys.executable, "-c",
                     f"import numpy, signet; signet.save(numpy.full({parameters}, 0.5, 'f4'), '{start}')")
        self.write("job.toml", "\n".join([
            'name = "own"', 'model.type = "external"', f"model.parameters = {parameters}", f'model.start = "{start}"',
            f"stop.rounds = {rounds}", f"round.agents = {agents or len(self.agents)}", *lines, ""]))

    def train(self, number: int) -> None:
        """Returns when all boards use the model of this run."""
        self.signet("start", "job.toml", "--wait")
        self.await_model(number)

    def await_model(self, number: int) -> None:
        log = self.folder / "coordinator.log"
        wait_for(lambda: all(f"{name} uses the model of run {number}" in log.read_text() for name in self.agents),
                 f"the model of run {number} on all boards")

    def rounds_of(self, board: str) -> list[tuple[int, float]]:
        """The rounds of TRAINER, with its target."""
        path = self.folder / f"{board}.rounds"
        lines = path.read_text().split("\n")[:-1] if path.exists() else []
        return [(int(number), float(target)) for number, target in map(str.split, lines)]

    def folder_bytes(self, number: int) -> int:
        return sum(file.stat().st_size for file in (self.folder / f"runs/{number}").rglob("*") if file.is_file())
