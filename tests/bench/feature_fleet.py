"""Runs the programs of one build for features.py, and takes their processor times."""
from __future__ import annotations

import ctypes
import hashlib
import re
import resource
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

from daemons import clean_environment
from own_fleet import OwnFleet, wait_for


def processor_clock(pid: int) -> int:
    """Counts the time of a running process, with that of its finished threads."""
    clock = ctypes.c_int()
    if ctypes.CDLL(None).clock_getcpuclockid(pid, ctypes.byref(clock)) != 0:
        raise ProcessLookupError(pid)
    return clock.value


def processor_s(pid: int) -> float:
    return time.clock_gettime(processor_clock(pid))


def time_when_idle(pid: int) -> float:
    """The processor time of a service, once it has done its work. With --alarms, its output cannot tell that."""
    before = -1.0
    while (now := processor_s(pid)) > before + 0.001:
        before = now
        time.sleep(0.5)
    return now


def children_s() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


@dataclass(frozen=True, order=True)
class Cost:
    seconds: float
    output: str = ""  #: a digest, if all builds should give the same output


class Build:
    def __init__(self, folder: str) -> None:
        self.folder = Path(folder).resolve()
        self.programs = [str(self.folder / part) for part in ("agent", "coordinator", "cli")]
        sources = re.findall(r"(?m)^CMAKE_HOME_DIRECTORY:\w+=(.*)$", (self.folder / "CMakeCache.txt").read_text())
        self.python = sources[0] + "/python"

    def run(self, home: Path, *command: str | Path, may_fail: bool = False) -> Cost:
        """The output is left in the file "output" in `home`. PATH has no systemctl, which `doctor` would call."""
        before = children_s()
        with (home / "output").open("wb") as output:
            done = subprocess.run(command, cwd=home, env=clean_environment(home, PATH=":".join(self.programs)),
                                  stdin=subprocess.DEVNULL, stdout=output, stderr=subprocess.PIPE, text=True)
        seconds = children_s() - before
        if done.returncode < 0 or (done.returncode > 0 and not may_fail):
            raise RuntimeError(f"{command} of {self.folder} ended with {done.returncode}:\n{done.stderr}")
        return Cost(seconds, digest_of(home / "output"))


def digest_of(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


@dataclass(frozen=True)
class Night:
    agent_s: float
    coordinator_s: float
    rounds: int


class TimedFleet(OwnFleet):
    """Its boards compute on one thread. The first one is timed."""

    def __init__(self, build: Build, parent: Path) -> None:
        super().__init__(build.programs, str(parent))
        self.environment["PYTHONPATH"] = build.python

    def __enter__(self) -> TimedFleet:
        super().__enter__()
        return self

    def add(self, name: str, *options: str) -> None:
        self.add_board(name, *options,
                       settings=f'training.threads = 1\nmodel.file = "{self.folder / name}/model.safetensors"')

    def night(self, *options: str) -> Night:
        """Runs job.toml, until the board waits for the next run."""
        agent = next(iter(self.agents.values()))
        logged, before = len(agent.text()), (processor_s(agent.pid), processor_s(self.coordinator.pid))
        done = self.execute("signet", "start", "job.toml", "--wait", "--control", self.control, *options)
        # 12: the model has learned too little, as after a single round.
        assert done.returncode in (0, 12), done.stdout + done.stderr
        wait_for(lambda: re.search("(?s)the run is over.*to start a run", agent.text()[logged:]), "the run's end")
        return Night(processor_s(agent.pid) - before[0], processor_s(self.coordinator.pid) - before[1],
                     self.signet("rounds", "--csv").count("\n") - 1)

    def watcher_s(self) -> float:
        """The processor time of the first board's watcher, once it has read the log."""
        agent = next(iter(self.agents.values()))

        def children() -> list[str]:
            return [pid for task in Path(f"/proc/{agent.pid}/task").iterdir()
                    for pid in (task / "children").read_text().split()]

        wait_for(lambda: "for the alarms of job" in agent.text() and children(), "the watcher")
        time.sleep(2)  # It looks for a new model once a second.
        return time_when_idle(int(children()[0]))
