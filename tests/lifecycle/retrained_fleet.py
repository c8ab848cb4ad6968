"""A coordinator that serves, and boards whose agents are started again whenever they end, as by systemd."""

import json
import os
import signal
import subprocess
import sys
import threading
import time
from typing import Any

from moving_calendar import Calendar, clean_up_after
from processes import LONG_S, BaseFleet, Daemon, Proxy, clean_environment, free_ports, require, wait_for


def write(path: str, text: str) -> None:
    """Atomically, because an agent may be reading the file."""
    with open(path + "~", "w", encoding="utf-8") as file:
        file.write(text)
    os.replace(path + "~", path)


def content(path: str) -> bytes:
    with open(path, "rb") as file:
        return file.read()


def labels(path: str) -> dict[str, str]:
    data = content(path)
    found: dict[str, str] = json.loads(data[8:8 + int.from_bytes(data[:8], "little")])["__metadata__"]
    return found


class Service:
    """Runs a program again whenever it ends. Each start has a log of its own."""

    def __init__(self, command: list[str], folder: str, logs: str, **variables: str) -> None:
        self.starts: list[Daemon] = []
        self.codes: list[int] = []
        self.stopped = threading.Event()
        self.lock = threading.Lock()

        def keep_running() -> None:
            while True:
                with self.lock:
                    if self.stopped.is_set():
                        return
                    self.starts.append(Daemon(command, folder, f"{logs}.{len(self.starts)}.log", **variables))
                self.codes.append(self.starts[-1].wait())
                if -self.codes[-1] in (signal.SIGABRT, signal.SIGSEGV, signal.SIGBUS):
                    print(f"{command[0]} has crashed:\n{self.starts[-1].text()[-2000:]}", file=sys.stderr)
                if "LD_PRELOAD" in variables:
                    clean_up_after(self.starts[-1].pid)
                self.stopped.wait(0.05)

        self.thread = threading.Thread(target=keep_running, daemon=True)
        self.thread.start()
        wait_for("the start of a program", lambda: self.starts)

    def kill(self) -> None:
        self.starts[-1].kill()

    def stop(self, how: signal.Signals = signal.SIGTERM) -> None:
        with self.lock:
            self.stopped.set()
            self.starts[-1].send_signal(how)
        self.thread.join(LONG_S)

    def text(self) -> str:
        return "".join(start.text() for start in self.starts)


class RetrainedFleet(BaseFleet):
    """Each board has a folder with its state, and reads data/log.csv there."""

    def __init__(self, programs: str, folder: str, configuration: str = "", keys: bool = False,
                 command: tuple[str, ...] = ("run",), moves_date: bool = False) -> None:
        super().__init__(folder, {}, 2 * LONG_S)
        self.programs, self.keys, self.command = programs, keys, command
        self.port = free_ports()
        self.address = f"tcp://127.0.0.1:{self.port}"
        self.agents: dict[str, Service] = {}
        self.links: list[Proxy] = []
        os.makedirs(self.path("logs"))
        write(self.path("coordinator.toml"), f'{configuration}\nlisten = "{self.address}"\npage = ""\n'
              f'encryption = "{"on" if keys else "auto"}"\n')
        self.coordinator: Service | None = None
        self.calendar = Calendar(self.path("calendar")) if moves_date else None
        self.variables = self.calendar.variables if self.calendar else {}

    def program(self, name: str) -> str:
        return os.path.join(self.programs, name)

    def serve(self, waits: bool = True) -> None:
        """Returns when the boards that are on have connected; without `waits`, when the coordinator answers."""
        command = [self.program("signet-coordinator"), "serve", "--config", "coordinator.toml", "--progress", "none"]
        self.coordinator = Service(command, self.path(), self.path("logs", "coordinator"), **self.variables)
        self.await_coordinator()
        if waits and self.agents:
            wait_for("the boards to connect", lambda: self.connected() >= set(self.agents), 0.03)

    def serves(self) -> bool:
        return self.coordinator is not None and not self.coordinator.stopped.is_set()

    def connected(self) -> set[str]:
        return {board["name"] for board in self.ask("models")["boards"] if board["connected"]}

    def await_coordinator(self) -> None:
        wait_for("the coordinator", lambda: self.signet("status", "--timeout-s", "1").returncode == 0, 0.03)

    def close(self) -> None:
        for service in [*self.agents.values(), self.coordinator]:
            if service is not None:
                service.stop(signal.SIGKILL)
        for link in self.links:
            link.close()

    def begin(self, *arguments: str) -> "subprocess.Popen[str]":
        return subprocess.Popen([self.program("signet"), *arguments], cwd=self.folder,
                                env=clean_environment(self.folder),
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)

    def signet(self, *arguments: str) -> "subprocess.CompletedProcess[str]":
        return self.execute(self.program("signet"), *arguments)

    def ask(self, *arguments: str) -> Any:
        done = self.signet(*arguments, "--json")
        require(done.returncode == 0, f"signet {' '.join(arguments)} ended with {done.returncode}: {done.stderr}")
        return json.loads(done.stdout)

    def log(self, board: str) -> str:
        os.makedirs(self.path(board, "data"), exist_ok=True)
        return self.path(board, "data", "log.csv")

    def model(self, board: str, job: str = "j") -> str:
        return self.path(board, f"model.{job}.safetensors")

    def enrol(self, board: str, name: str) -> None:
        token = self.ask("token", "--name", name, "--address", self.address)["token"]
        subprocess.run([self.program("signet-agent"), "join", token, "--config", self.path(board, "agent.toml"),
                        "--data", self.log(board)],
                       cwd=self.path(board), env=clean_environment(self.folder), check=True, capture_output=True)

    def agent_command(self, board: str, configuration: str = "") -> list[str]:
        path, data = self.path(board, "agent.toml"), self.log(board)
        if not os.path.exists(path) and self.keys:
            self.enrol(board, board)
        elif not os.path.exists(path):
            write(path, f'name = "{board}"\ncoordinator = "{self.address}"\ndata.path = "{data}"\n{configuration}\n')
        return [self.program("signet-agent"), *self.command, "--config", path]

    def switch_on(self, board: str, configuration: str = "", options: tuple[str, ...] = (), waits: bool = True) -> None:
        """`configuration` is for the first start of a board without a key. If a coordinator serves, this `waits`
        until a board of that name has connected."""
        self.agents[board] = Service([*self.agent_command(board, configuration), *options], self.path(board),
                                     self.path("logs", f"{board}-{len(os.listdir(self.path('logs')))}"),
                                     STATE_DIRECTORY=self.path(board), **self.variables)
        if waits and self.serves():
            wait_for(f"{board} to connect", lambda: board in self.connected(), 0.03)

    def switch_off(self, board: str, waits: bool = True) -> None:
        self.agents.pop(board).stop()
        if waits and self.serves():
            wait_for(f"{board} to leave", lambda: board not in self.connected(), 0.03)

    def restart(self, board: str, paused: bool = False, delay_s: float = 0) -> None:
        """Starts a board without a key again: outside its training hours, behind a slow link, or as usual."""
        self.switch_off(board)
        address, hour = self.address, (time.localtime().tm_hour + 12) % 24
        if delay_s:
            self.links.append(Proxy(self.port, delay_s))
            address = self.links[-1].address
        hours = f'guest.hours = "{hour:02}:00-{hour:02}:30"' if paused else ""
        write(self.path(board, "agent.toml"),
              f'name = "{board}"\ncoordinator = "{address}"\ndata.path = "{self.log(board)}"\n{hours}\n')
        self.switch_on(board)

    def health(self, job: str = "j") -> Any:
        return next(one for one in json.loads(self.signet("status", "--json").stdout)["jobs"] if one["name"] == job)

    def await_boards(self) -> None:
        def are_idle() -> bool:
            states = {agent["name"]: agent["state"] for agent in self.ask("agents")["agents"]}
            return all(states.get(board) == "idle" for board in self.agents)

        wait_for("the boards to be idle", are_idle, 0.03)

    def models(self, job: str = "j") -> dict[str, Any]:
        return {board["name"]: model for board in self.ask("models")["boards"]
                for model in board["models"] if model["job"] == job}

    def decisions(self, job: str = "j") -> dict[str, Any]:
        """The models of the boards that are on, once none has an offer to consider."""
        def decided() -> list[dict[str, Any]]:
            models = {board: model for board, model in self.models(job).items() if board in self.agents}
            pending = len(models) < len(self.agents) or any(one["state"] == "pending" for one in models.values())
            return [] if pending else [models]

        return wait_for("the boards' decisions", decided, 0.03)[0]
