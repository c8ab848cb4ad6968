"""The uses that features.py times. Each function reports rows, whose names it is listed with in USES."""
from __future__ import annotations

import functools
import json
import math
import re
import shutil
import struct
import sys
from pathlib import Path
from typing import Callable

import numpy as np

from feature_alarms import ALARM_ROWS, time_alarms, time_backtest, time_following, time_marking, time_watching
from feature_bench import JOB_START, Bench, own_time_s
from feature_fleet import Build, Cost, Night, TimedFleet
from feature_inputs import KINDS, SENSORS
from ports import free_ports

BATCH = 64  # the default of training.batch
#: The kind of input, and the options of `signet init` if they are not those of the kind.
TASKS = {"classifier": ("plain", ""), "curve": ("unlabelled", "--forecast watts --ahead 1h..24h"),
         "forecast": ("unlabelled", ""), "anomalies": ("unlabelled", "--anomalies"), "faults": ("faults", ""),
         "metered": ("unlabelled", "--forecast watts --ahead 10min --metered"), "logarithms": ("counts", ""),
         "vibration": ("vibration", ""), "sounds": ("sounds", ""), "photos": ("jpeg", "")}
RULES = {"carry": ['vote.feedback = "carry"', 'vote.outcome = "plain"'],
         "orthogonal": ['vote.feedback = "carry"', 'vote.outcome = "orthogonal"'],
         "rotated": ['vote.feedback = "rotated"', "training.local_steps = 2"]}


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

    def setting(key: str, default: int) -> int:
        return int((re.findall(rf"(?m)^(?:training\.)?{key} = (\d+)", job) or [default])[0])

    batch = setting("batch", BATCH) * setting("local_steps", 1)
    if bench.wants(f"night1/{task}") or bench.wants(f"night2/{task}"):
        for number, costs in enumerate(bench.least(lambda build: bench.board(build, kind, job, train))):
            bench.report(f"night{number + 1}/{task}", costs, *limit(3 * batch * nights[number].rounds))
    else:
        bench.board(bench.builds[-1], kind, job, train)
    (bench.folder / f"{task}.toml").write_text(job)
    bench.command(f"simulate/{task}", limit(3 * batch * 2 * 100), "signet", "simulate", f"{task}.toml", "--data", data,
                  "--agents", "2", "--threads", "1", "--rounds", "100", writes="", may_fail=True)
    if task in ("anomalies", "faults"):
        time_backtest(bench, task, kind, limit(3 * batch * 2 * 100 + KINDS[kind].count * bench.size / 2))
        time_watching(bench, f"watch/{task}", kind, job, (bench.read_s(kind), "pandas"))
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
    if task in ("classifier", "forecast", "anomalies", "logarithms", "faults"):
        time_following(bench, f"follow/{task}", model, bench.data(kind), limit)
    if task in ("anomalies", "faults"):
        time_following(bench, f"follow-alarms/{task}", model, bench.data(kind), limit, "--alarms")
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
            marks = np.load(fleet.folder / "marks.npy")
        marks = marks[marks[:, 1] > 0]
        steady = marks[marks[:, 0] >= 2 * BATCH]
        samples, seconds = steady[-1] - steady[0]
        # With its share of the probes, a batch has more samples than BATCH.
        return [Cost(seconds / samples * (2 * marks[-1, 0] - marks[-2, 0]) / (rounds * steps))]

    costs = bench.least(measure)
    bench.report(f"torch/{use}", costs[0], min(plain), "PyTorch's loop")


TASK_ROWS = ("night1 night2 simulate backtest watch predict evaluate plot json last export follow follow-alarms "
             "label").split()
TORCH = "dense10k dense10k+loader cnn lstm dense1m dense1m+rotated dense10m".split()
#: A function, its argument, and the names of the rows that it may report.
USES: list[tuple[Callable[[Bench, str], None], str, list[str]]] = [
    *((time_start, name, [f"start/{name}"]) for name in ("signet", "signet-agent", "signet-coordinator")),
    *((time_reading, kind, [f"{row}/{kind}" for row in ("read", "init", "doctor")])
      for kind in KINDS if kind not in ("unlabelled", "faults", "vibration")),
    *((time_task, task, [f"{row}/{task}" for row in TASK_ROWS if row != "label" or task == "faults"])
      for task in TASKS),
    (time_alarms, "", [f"alarms/{row}" for row in ALARM_ROWS]),
    (time_marking, "faults", ["mark/faults"]),
    (time_privacy, "table", ["private/table"]),
    *((time_coordinator, rule, [f"round/{rule}"] + ["ask/"] * (rule == "carry")) for rule in RULES),
    *((time_torch, use, [f"torch/{use}"]) for use in TORCH)]
