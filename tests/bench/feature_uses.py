"""The uses that features.py times. Each function reports rows, whose names it is listed with in USES."""
from __future__ import annotations

import functools
import json
import math
import re
import shutil
import struct
import sys
import time
import urllib.request
from pathlib import Path
from typing import Callable, Sequence

import numpy as np

from daemons import Daemon
from feature_fleet import Build, Cost, Night, TimedFleet, digest_of, processor_s
from feature_inputs import KINDS, SENSORS, write_input
from own_fleet import wait_for
from ports import free_ports

#: Takes a row's name, the cost in each build, and the seconds and the name of the peer or limit.
Report = Callable[[str, Sequence[Cost], float, str], None]
BATCH = 64  # the default of training.batch
JOB_START = 'name = "job"\nround.agents = 1\n'
ARRAY_JOB = JOB_START + 'data.format = "npy"\ndata.classes = 3\nmodel.layers = [{ type = "dense" }]\n'
#: The kind of input, and the options of `signet init` if they are not those of the kind.
TASKS = {"classifier": ("plain", ""), "curve": ("unlabelled", "--forecast watts --ahead 1h..24h"),
         "forecast": ("unlabelled", ""), "anomalies": ("unlabelled", "--anomalies"), "faults": ("faults", ""),
         "vibration": ("vibration", ""), "sounds": ("sounds", ""), "photos": ("jpeg", "")}
RULES = {"carry": ['vote.feedback = "carry"', 'vote.outcome = "plain"'],
         "orthogonal": ['vote.feedback = "carry"', 'vote.outcome = "orthogonal"'],
         "rotated": ['vote.feedback = "rotated"', "training.local_steps = 2"]}


def own_time_s(work: Callable[[], object], repeats: int = 3) -> float:
    times = []
    for _ in range(repeats):
        start = time.process_time()
        work()
        times.append(time.process_time() - start)
    return min(times)


@functools.cache
def product_s() -> float:
    """The time of one multiply-add in NumPy's matrix product."""
    matrix = np.ones((600, 600), np.float32)
    return own_time_s(lambda: matrix @ matrix) / 600 ** 3


def products_of(model: Path) -> float:
    """The multiply-adds for one sample. The convolutions of `signet init` keep the size, except for their stride."""
    with model.open("rb") as file:
        header = json.loads(file.read(*struct.unpack("<Q", file.read(8))))
    places, products = math.prod(json.loads(header["__metadata__"]["input"])[1:]), 0.0
    for number, layer in enumerate(json.loads(header["__metadata__"]["layers"])):
        places /= layer.get("stride", 1) ** (1 if layer["type"].endswith("1d") else 2)
        if weight := header.get(f"{number}.{layer['type']}.weight"):
            products += math.prod(weight["shape"]) * (1 if layer["type"] == "dense" else places)
    return products


class Bench:
    """The inputs of one size. All builds get the jobs and models of the last one, which may be an older release."""

    def __init__(self, builds: list[Build], folder: Path, seed: int, size: float, repeats: int,
                 wants: Callable[[str], object], report: Report) -> None:
        self.builds, self.folder, self.seed, self.size, self.repeats = builds, folder, seed, size, repeats
        self.wants, self.report = wants, report
        self.data = functools.cache(lambda kind: write_input(kind, folder / "data" / kind, seed, size))
        self.read_s = functools.cache(lambda kind: own_time_s(functools.partial(KINDS[kind].read, self.data(kind)), 1))

    def least(self, measure: Callable[[Build], list[Cost]]) -> list[list[Cost]]:
        """The least of each cost for each build. The builds take turns, so that a busy machine slows all of them."""
        tries = [[measure(build) for build in self.builds] for _ in range(self.repeats)]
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

    @functools.cached_property
    def start_peer(self) -> tuple[float, str]:
        return min(self.builds[0].run(self.folder, "/bin/true") for _ in range(20)).seconds, "/bin/true"


def time_start(bench: Bench, program: str) -> None:
    bench.command(f"start/{program}", bench.start_peer, program, "--version", writes="")


def time_reading(bench: Bench, kind: str) -> None:
    """`read` is an agent's run of one round, without held-out samples."""
    peer = bench.read_s(kind), KINDS[kind].peer
    if bench.wants(f"read/{kind}"):
        job = re.sub(r"(?m)^(adapt|evaluate\.holdout|stop\.early|stretch) =.*\n", "", bench.job(kind))
        costs = bench.least(lambda build: bench.board(
            build, kind, job, lambda fleet: [Cost(fleet.night("--rounds", "1").agent_s)]))
        bench.report(f"read/{kind}", costs[0], *peer)
    if kind != "npy":
        bench.command(f"init/{kind}", peer, "signet", "init", bench.data(kind), *KINDS[kind].options.split())
    # No coordinator listens there, which is a finding.
    (bench.folder / "agent.toml").write_text(
        f'coordinator = "tcp://127.0.0.1:{free_ports()}"\ndata.path = "{bench.data(kind)}"\n')
    bench.command(f"doctor/{kind}", peer, "signet-agent", "doctor", "--config", "agent.toml", "--timeout-s", "1",
                  writes="", may_fail=True)


def time_task(bench: Bench, task: str) -> None:
    """The limit is the peer's reading, and the network's multiply-adds at NumPy's speed; a gradient has three times
    as many."""
    kind, options = TASKS[task]
    data, job, model = bench.data(kind), bench.job(kind, options), bench.folder / f"{task}.safetensors"
    nights: list[Night] = []

    def train(fleet: TimedFleet) -> list[Cost]:
        nights[:] = [fleet.night() for _ in range(2 if bench.wants(f"night2/{task}") else 1)]
        shutil.copy(fleet.folder / "board/model.safetensors", model)
        return [Cost(night.agent_s) for night in nights]

    def limit(passes: float) -> tuple[float, str]:
        return bench.read_s(kind) + passes * products_of(model) * product_s(), KINDS[kind].peer + " + products"

    batch = int((re.findall(r"(?m)^(?:training\.)?batch = (\d+)", job) or [BATCH])[0])
    if bench.wants(f"night1/{task}") or bench.wants(f"night2/{task}"):
        for number, costs in enumerate(bench.least(lambda build: bench.board(build, kind, job, train))):
            bench.report(f"night{number + 1}/{task}", costs, *limit(3 * batch * nights[number].rounds))
    else:
        bench.board(bench.builds[-1], kind, job, train)
    (bench.folder / f"{task}.toml").write_text(job)
    bench.command(f"simulate/{task}", limit(3 * batch * 2 * 100), "signet", "simulate", f"{task}.toml", "--data", data,
                  "--agents", "2", "--threads", "1", "--rounds", "100", writes="", may_fail=True)
    time_model(bench, task, model, limit(KINDS[kind].count * bench.size / (60 if task == "curve" else 1)))


def time_model(bench: Bench, task: str, model: Path, limit: tuple[float, str]) -> None:
    kind = TASKS[task][0]
    given = [str(model), str(bench.data(kind)), *(["--coverage", "0.8"] if task in ("forecast", "curve") else [])]
    bench.command(f"predict/{task}", limit, "signet", "predict", *given)
    bench.command(f"evaluate/{task}", limit, "signet", "evaluate", *given)
    bench.command(f"plot/{task}", limit, "signet", "evaluate", *given, "--plot", "plot.svg", writes="plot.svg")
    if task in ("classifier", "forecast", "anomalies"):
        bench.command(f"json/{task}", limit, "signet-agent", "predict", *given, "--json")
        bench.command(f"last/{task}", limit, "signet-agent", "predict", *given, "--last")
        bench.command(f"export/{task}", bench.start_peer, "signet", "export", model, "--to", "model.onnx", writes="")
    if task == "faults":
        (bench.folder / "agent.toml").write_text(f'data.path = "{bench.data(kind)}"\nmodel.file = "{model}"\n')
        bench.command("label/faults", limit, "signet-agent", "label", "--config", "agent.toml", writes="")


def time_privacy(bench: Bench, _: str) -> None:
    """An agent's round, beside that of a plain job with the same batch."""
    rounds = max(20, round(500 * bench.size))
    job = (f'{JOB_START}evaluate.every = 0\ndata.format = "csv"\ndata.label = "state"\ndata.distribution = "equal"\n'
           f'data.classes = ["low", "usual", "high"]\ndata.features = {json.dumps(list(SENSORS))}\n'
           'model.layers = [{ type = "dense", units = 128 }, { type = "relu" }, { type = "dense" }]\n')
    private = ("privacy.epsilon = 4\nprivacy.ranges = [0, 2500]\n"
               f"privacy.sample_rate = {256 / (KINDS['plain'].count * bench.size):.9f}\n")

    def train(fleet: TimedFleet) -> list[Cost]:
        _, few, many = (fleet.night("--fresh", "--rounds", str(count)).agent_s for count in (1, 1, 1 + rounds))
        return [Cost((many - few) / rounds)]

    plain = bench.board(bench.builds[0], "plain", job + "training.batch = 256\n", train)[0]
    costs = bench.least(lambda build: bench.board(build, "plain", job + private, train))
    bench.report("private/table", costs[0], plain.seconds, "a plain job")


def time_coordinator(bench: Bench, rule: str) -> None:
    """The coordinator's round with two boards and a million parameters at size 1, and the operator's questions."""
    parameters, rounds = 500 * max(2, round(2000 * bench.size)), 100 if rule == "carry" else 12
    questions = [name for name in ("status", "agents", "rounds", "runs", "models") if rule == "carry"]

    def measure(build: Build) -> list[Cost]:
        with TimedFleet(build, bench.folder) as fleet:
            for name in "a", "b":
                fleet.add(name, "--trainer", f"{sys.executable} train.py {parameters} 0")
            fleet.write_job(parameters, 1, *RULES[rule], rows=500)
            few, many = (fleet.night("--fresh", "--rounds", str(count)).coordinator_s for count in (2, 2 + rounds))
            asked = [build.run(bench.folder, "signet", name, "--control", fleet.control) for name in questions]
            return [Cost((many - few) / rounds), *(Cost(cost.seconds) for cost in asked)]

    values = np.ones(parameters, np.float32)
    costs = bench.least(measure)
    bench.report(f"round/{rule}", costs[0], own_time_s(functools.partial(np.negative, values, values)), "a NumPy pass")
    for name, cost in zip(questions, costs[1:]):
        bench.report(f"ask/{name}", cost, *bench.start_peer)


def time_alarms(bench: Bench, _: str) -> None:
    """A thousand boards at size 1, each with 1,500 alarms and 200 marks. A row has the times of the command and of the
    coordinator. The peer is Python, which parses the JSON of the alarms that the row counts."""
    folder, boards = bench.folder / "alarms", round(1000 * bench.size)
    folder.mkdir()
    bench.builds[0].run(folder, bench.builds[0].folder / "tests/bench/bench_alarm_books", str(boards))

    def measure(build: Build) -> list[Cost]:
        page = f"http://127.0.0.1:{free_ports()}"
        coordinator = Daemon([f"{build.programs[1]}/signet-coordinator", "serve", "--page", page, "--listen",
                              f"tcp://127.0.0.1:{free_ports()}"], folder, folder / "log")

        def cost_of(*words: str) -> Cost:
            """Without words, that of the page's view."""
            before = processor_s(coordinator.pid)
            if not words:
                with urllib.request.urlopen(page + "/data/alarms") as answer:
                    answer.read()
            own = build.run(folder, "signet", "alarms", *words, "--timeout-s", "60").seconds if words else 0
            return Cost(own + processor_s(coordinator.pid) - before)

        try:
            wait_for(lambda: "ready to begin a run" in coordinator.text(), "the coordinator")
            return [Cost(processor_s(coordinator.pid)), cost_of("--days", "7"), cost_of(), cost_of(),
                    cost_of("board-1"), cost_of("board-1", "--json")]
        finally:
            coordinator.stop()

    costs = bench.least(measure)
    board_s = own_time_s(functools.partial(json.loads, (folder / "output").read_text()))
    for name, cost in zip(ALARM_ROWS, costs):
        bench.report(f"alarms/{name}", cost, board_s * (1 if name.startswith("board") else boards), "Python's JSON")


def time_torch(bench: Bench, use: str) -> None:
    """Trainer plus agent for one batch. The first two batches do not count, because they include the start."""
    name, _, variant = use.partition("+")
    batches = max(6, round({"dense10k": 300, "dense10m": 30}.get(name, 60) * min(1, bench.size)))
    rule, steps = (['vote.feedback = "rotated"'], 10) if variant == "rotated" else ([], 1)
    rounds = 2 + batches // steps
    plain: list[float] = []

    def measure(build: Build) -> list[Cost]:
        with TimedFleet(build, bench.folder) as fleet:
            fleet.add("board")
            trainer = fleet.start("trainer", sys.executable, Path(__file__).with_name("feature_trainer.py"), name,
                                  "loader" if variant == "loader" else "tensors", str(bench.seed), str(batches),
                                  str(fleet.agents["board"].pid), SIGNET_TRAINER=f"{fleet.sockets}/board")
            fleet.wait_for(lambda: (fleet.folder / "figures.json").exists() or not trainer.runs(), "the plain loop")
            figures = json.loads((fleet.folder / "figures.json").read_text())
            plain.append(figures["plain_s"])
            fleet.write_job(figures["parameters"], rounds, f"training.batch = {BATCH}", "round.deadline_min_s = 120",
                            "round.silence_s = 120", *rule)
            fleet.night()
            marks = np.loadtxt(fleet.folder / "marks.txt")
        steady = marks[marks[:, 0] >= 2 * BATCH]
        samples, seconds = steady[-1] - steady[0]
        # With its share of the probes, a batch has more samples than BATCH.
        return [Cost(seconds / samples * (2 * marks[-1, 0] - marks[-2, 0]) / (rounds * steps))]

    costs = bench.least(measure)
    bench.report(f"torch/{use}", costs[0], min(plain), "PyTorch's loop")


TASK_ROWS = "night1 night2 simulate predict evaluate plot json last export label".split()
ALARM_ROWS = "start fleet view view-again board board-json".split()
TORCH = "dense10k dense10k+loader cnn lstm dense1m dense1m+rotated dense10m".split()
#: A function, its argument, and the names of the rows that it may report.
USES: list[tuple[Callable[[Bench, str], None], str, list[str]]] = [
    *((time_start, name, [f"start/{name}"]) for name in ("signet", "signet-agent", "signet-coordinator")),
    *((time_reading, kind, [f"{row}/{kind}" for row in ("read", "init", "doctor")])
      for kind in KINDS if kind not in ("unlabelled", "faults", "vibration")),
    *((time_task, task, [f"{row}/{task}" for row in TASK_ROWS if row != "label" or task == "faults"])
      for task in TASKS),
    (time_alarms, "", [f"alarms/{row}" for row in ALARM_ROWS]),
    (time_privacy, "table", ["private/table"]),
    *((time_coordinator, rule, [f"round/{rule}"] + ["ask/"] * (rule == "carry")) for rule in RULES),
    *((time_torch, use, [f"torch/{use}"]) for use in TORCH)]
