"""What a seed draws: a job, boards and events."""

import json
import random
from dataclasses import dataclass
from typing import Any

# Names of functions in events.py; a repeated one is drawn more often.
EVENTS = ["append", "rotate", "rotate", "interrupt_coordinator", "kill_coordinator", "interrupt_board", "kill_board",
          "restart_all", "start_finished_run", "second_job", "fresh_run", "continue_model", "diverge", "serve"]
JOB_CHOICES: dict[str, list[Any]] = {
    "loss": ["softmax_cross_entropy", "softmax_cross_entropy", "mean_squared_error", "reconstruction"],
    "evaluation": ["test data", "holdout", "holdout", "none"],
    "window": [0, 0, 3],
    "gathers": [False, True],
    "local": [False, False, True],
    "endless": [False, True],
    "start": ["", "", "starts/foreign.safetensors"],
}
BOARD_CHOICES: dict[str, list[Any]] = {
    "models": ["service", "file", "working folder"],
    "keep": [0, 150, 150],
    "reads": ["folder", "file"],
    "swaps_columns": [False, True],
    "pauses": [False, False, False, True],
}
HIDDEN = 6


@dataclass(frozen=True)
class Job:
    loss: str
    evaluation: str
    window: int
    gathers: bool
    local: bool
    endless: bool
    start: str
    name: str = "first"
    swaps_features: bool = False
    swaps_outputs: bool = False  # the order of classes and targets
    rate: float = 0.05  # so large that later models are often worse
    linear_layers: int = 0
    rejoin_s: float = 120

    def ordered(self, *names: str) -> list[str]:
        return list(reversed(names) if self.swaps_outputs else names)

    def answers(self) -> tuple[dict[str, Any], int]:
        """The keys that depend on the loss, and the number of outputs."""
        if self.loss == "reconstruction":
            return {}, 2 * max(1, self.window)
        if self.loss == "mean_squared_error":
            return {"data.targets": self.ordered("p", "q")}, 2
        classes = "gather" if self.gathers else self.ordered("even", "high", "low")
        return {"data.label": "state", "data.classes": classes}, 3

    def text(self, boards: int) -> str:
        keys, outputs = self.answers()
        keys |= {"name": self.name, "data.format": "csv",
                 "data.features": ["v", "u"] if self.swaps_features else ["u", "v"],
                 "model.input": [2, self.window] if self.window else [2], "model.loss": self.loss,
                 "training.batch": 16, "stop.rounds": 10**6, "evaluate.every": 3, "state.snapshot_every": 10,
                 "state.durability": "snapshot", "round.agents": boards, "round.rejoin_s": self.rejoin_s,
                 # No board misses a round, however busy the machine is.
                 "round.deadline_min_s": 120, "round.silence_s": 120}
        if self.window:
            keys["data.window.rows"] = self.window
        if self.evaluation == "holdout":
            keys["evaluate.holdout"] = 0.3
        if self.start:
            keys["model.start"] = self.start
        if self.endless:
            keys["rate.horizon"] = "open"
        else:
            keys |= {"rate.controller": "fixed", "rate.value": self.rate}
        if self.local:
            keys["training.local_rate"] = min(self.rate, 0.02)
        hidden = f'{{ type = "dense", units = {HIDDEN} }}'
        last = f'{{ type = "dense", units = {outputs}, trainable = {json.dumps("local" if self.local else True)} }}'
        layers = ['{ type = "flatten" }', hidden, '{ type = "tanh" }', *[hidden] * self.linear_layers, last]
        return "".join(f"{key} = {json.dumps(value)}\n" for key, value in keys.items()) + \
            f"model.layers = [{', '.join(layers)}]\n"


@dataclass(frozen=True)
class BoardPlan:
    name: str
    models: str
    keep: int  # data.keep with data.delete_old; 0: neither
    reads: str
    swaps_columns: bool
    pauses: bool


@dataclass(frozen=True)
class Plan:
    seed: int
    job: Job
    boards: list[BoardPlan]
    events: list[str]


def draw_job(dice: random.Random) -> Job:
    keys = {key: dice.choice(values) for key, values in JOB_CHOICES.items()}
    if keys["local"] and keys["evaluation"] == "test data":  # the coordinator has no complete model
        keys["evaluation"] = "holdout"
    return Job(**keys)


def draw(seed: int) -> Plan:
    dice = random.Random(seed)
    boards: list[BoardPlan] = []
    for name in ["attic", "cellar"][:dice.randint(1, 2)]:
        keys = {key: dice.choice(values) for key, values in BOARD_CHOICES.items()}
        keys["pauses"] &= bool(boards)  # one board has to vote
        boards.append(BoardPlan(name, **keys))
    return Plan(seed, draw_job(dice), boards, dice.choices(EVENTS, k=5))
