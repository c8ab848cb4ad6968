"""What all uses of features.py share: the inputs of one size, and the turns that the builds take."""
from __future__ import annotations

import functools
import re
import time
from pathlib import Path
from typing import Callable, Sequence

import numpy as np

from feature_fleet import Build, Cost, TimedFleet, digest_of
from feature_inputs import KINDS, write_input

#: Takes a row's name, the cost in each build, and the seconds and the name of the peer or limit.
Report = Callable[[str, Sequence[Cost], float, str], None]
JOB_START = 'name = "job"\nround.agents = 1\n'
ARRAY_JOB = JOB_START + 'data.format = "npy"\ndata.classes = 3\nmodel.layers = [{ type = "dense" }]\n'


def own_time_s(work: Callable[[], object], repeats: int = 3) -> float:
    times = []
    for _ in range(repeats):
        start = time.process_time()
        work()
        times.append(time.process_time() - start)
    return min(times)


class Bench:
    """The inputs of one size. All builds get the jobs and models of the last one, which may be an older release."""

    def __init__(self, builds: list[Build], folder: Path, seed: int, size: float, repeats: int,
                 wants: Callable[[str], object], report: Report) -> None:
        self.builds, self.folder, self.seed, self.size, self.repeats = builds, folder, seed, size, repeats
        self.wants, self.report = wants, report
        self.data = functools.cache(lambda kind: write_input(kind, folder / "data" / kind, seed, size))
        self.read_s = functools.cache(lambda kind: own_time_s(functools.partial(KINDS[kind].read, self.data(kind)), 1))

    def least(self, measure: Callable[[Build], list[Cost]], builds: Sequence[Build] = ()) -> list[list[Cost]]:
        """The least of each cost for each build. The builds take turns, so that a busy machine slows all of them."""
        tries = [[measure(build) for build in builds or self.builds] for _ in range(self.repeats)]
        return np.array(tries, object).min(axis=0).T.tolist()

    def command(self, name: str, peer: tuple[float, str], *words: str | Path, writes: str = "output",
                may_fail: bool = False) -> None:
        """`writes` is the file that all builds must agree on, or "" if there is none."""
        def measure(build: Build) -> list[Cost]:
            times = [build.run(self.folder, *words, may_fail=may_fail).seconds]
            while sum(times) < 0.1:
                times.append(build.run(self.folder, *words, may_fail=may_fail).seconds)
            return [Cost(min(times), digest_of(self.folder / writes) if writes else "")]

        if self.wants(name):
            self.report(name, self.least(measure)[0], *peer)

    def job(self, kind: str, options: str = "") -> str:
        if kind == "npy":
            return ARRAY_JOB
        words = (options or KINDS[kind].options).split()
        self.builds[-1].run(self.folder, "signet", "init", self.data(kind), "--agents", "1", "--name", "job", *words)
        return (self.folder / "output").read_text()

    def board(self, build: Build, kind: str, job: str, work: Callable[[TimedFleet], list[Cost]]) -> list[Cost]:
        data = self.data(kind)
        with TimedFleet(build, self.folder) as fleet:
            fleet.write("job.toml", job)
            fleet.add("board", "--data", str(data))
            return work(fleet)

    def builds_with(self, command: str) -> list[Build]:
        """Those whose `signet` has this command."""
        def has_command(build: Build) -> bool:
            build.run(self.folder, "signet", "--help")
            return command in re.findall(r"(?m)^ +(\w+)", (self.folder / "output").read_text())

        return list(filter(has_command, self.builds))

    @functools.cached_property
    def start_peer(self) -> tuple[float, str]:
        return min(self.builds[0].run(self.folder, "/bin/true") for _ in range(20)).seconds, "/bin/true"
