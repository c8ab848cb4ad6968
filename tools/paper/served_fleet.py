"""A coordinator and its agents under `serve`, for the studies that score what boards really use."""

import contextlib
import json
import os
import shlex
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

import output

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tests/support"))
from daemons import BaseFleet  # noqa: E402
from ports import free_ports  # noqa: E402
from waiting import poll  # noqa: E402

SECONDS_MAX = 1800
NOTHING_OFFERED = 12  # exit code of `signet start --wait`


class Fleet(BaseFleet):
    """`logs` has the data of each board by its name. All other files are in `work`. With the command of a `trainer`,
    the data are its last argument."""

    def __init__(self, binaries: Path, logs: dict[str, Path], work: Path, trainer: str = "") -> None:
        self.binaries, self.logs, self.work, self.trainer = binaries, logs, work, trainer
        super().__init__(work, {**os.environ, "HOME": str(work)}, SECONDS_MAX)

    def model_of(self, board: str) -> Path:
        return self.work / f"{board}.safetensors"

    def launch(self) -> None:
        address = f"tcp://127.0.0.1:{free_ports()}"
        self.serve("coordinator/signet-coordinator", "--listen", address, "--page", "")
        self.wait_until("the coordinator", (self.work / "serve.signet.control").exists)
        for name, log in self.logs.items():
            config = self.work / f"{name}.agent.toml"
            config.write_text(f"model.file = {json.dumps(self.model_of(name).name)}\n")
            data = ["--trainer", f"{self.trainer} {shlex.quote(str(log))}"] if self.trainer else ["--data", str(log)]
            self.serve("agent/signet-agent", "--coordinator", address, "--name", name, *data, "--config", config)
        self.wait_until("the agents", self.is_idle)

    def train(self, job: Path, *options: str, may_fail: bool = False) -> dict:
        """Returns the run's entry of `signet runs`, once each board has its final model."""
        number = self.ask("start", job, "--wait", *options, may_fail=may_fail)["id"]
        self.wait_until("the boards' models", self.is_idle)
        return self.ask("runs", number)["runs"][0]

    def is_idle(self) -> bool:
        """`start --wait` gives the boards only a minute, and no time if it offers nothing."""
        agents = [agent["state"] for agent in self.ask("agents")["agents"]]
        models = [model["state"] for board in self.ask("models")["boards"] for model in board["models"]]
        if "failed" in models:
            self.fail("a board has failed to take its model")
        return agents == ["idle"] * len(self.logs) and "pending" not in models

    def stop(self) -> None:
        """An agent finishes writing its model before it ends."""
        for daemon in reversed(self.daemons):
            daemon.stop(limit_s=SECONDS_MAX)

    def serve(self, program: str, *arguments: str | Path) -> None:
        self.start(f"{len(self.daemons)}-{Path(program).name}", self.binaries / program, "serve", *arguments)

    def ask(self, *arguments: str | Path, may_fail: bool = False) -> dict:
        done = self.execute(self.binaries / "cli/signet", *arguments, "--json")
        if done.returncode not in (0, NOTHING_OFFERED) and not (may_fail and done.stdout):
            self.fail(f"signet {arguments[0]} has failed: {done.stdout}{done.stderr}")
        return json.loads(done.stdout)

    def wait_until(self, what: str, condition: Callable[[], bool]) -> None:
        def has_lost_a_daemon() -> bool:
            return not all(daemon.runs() for daemon in self.daemons)

        if not poll(lambda: has_lost_a_daemon() or condition(), SECONDS_MAX, 0.2) or has_lost_a_daemon():
            self.fail(f"gave up waiting for {what}")

    def fail(self, why: str) -> None:
        output.fail(f"{why}\n{self.story()}")


@contextlib.contextmanager
def serving(binaries: Path, logs: dict[str, Path], work: Path, trainer: str = "") -> Iterator[Fleet]:
    """Read the boards' model files after this block."""
    fleet = Fleet(binaries, logs, work, trainer)
    try:
        fleet.launch()
        yield fleet
        fleet.stop()
    finally:
        fleet.kill()
