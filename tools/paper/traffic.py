"""Accuracy against bytes and against rounds: Signet's default and its rotated votes beside tuned FedAvgM, in 4 bits and
with EDEN's 1 bit. All methods get whitened inputs, and the same number of samples as far as whole batches allow."""

import argparse
import gzip
import os

import numpy as np

import jobs
import output
import plots
from runs import Run, Runner
from study import Arm, Study, add_only, add_seeds, chosen, seeds_of

FASHION = "/usr/share/datasets/fashion-mnist"
AGENTS, SAMPLES, BATCH = 10, 64_000, 64
GOAL = 0.87  # the accuracy whose cost is compared
OURS, ROTATED, IN_FOUR_BITS, EDEN = "Signet", 'Signet, "rotated"', "FedAvgM, 4 bits", "FedAvgM, EDEN"
METHODS = [OURS, ROTATED, IN_FOUR_BITS, EDEN]
CODINGS = {IN_FOUR_BITS: "--four-bits", EDEN: "--eden"}
FIRST_RATE, FIRST_MOMENTUM = 0.63, 0.5  # others follow, see Study.tune()
# The numbers of rounds, around those with which a method reaches the goal.
LADDERS = {
    "equal": {OURS: [30, 40, 60, 100], ROTATED: [5, 6, 7, 10, 14],
              IN_FOUR_BITS: [3, 4, 5, 7], EDEN: [4, 5, 6, 7, 8, 10]},
    "dirichlet:1": {OURS: [40, 60, 80, 100], ROTATED: [6, 8, 10, 14, 18],
                    IN_FOUR_BITS: [5, 7, 10, 14], EDEN: [10, 14, 18, 25]},
    "dirichlet:0.1": {OURS: [70, 100, 140, 200], ROTATED: [30, 50, 70, 100],
                      IN_FOUR_BITS: [50, 100, 140, 250], EDEN: [50, 100, 250, 333, 500]},
    "classes:1": {OURS: [100, 140, 200, 500], ROTATED: [50, 70, 100, 120],
                  IN_FOUR_BITS: [50, 100, 250], EDEN: [50, 100, 250, 500]},
}
JOB = """name = "traffic"
[data]
format = "npy"
classes = 10
normalise = "whiten"
[model]
input = [1, 14, 14]
layers = [{ type = "flatten" }, { type = "dense", units = 64 }, { type = "relu" }, { type = "dense", units = 32 },
  { type = "relu" }, { type = "dense", units = 10 }]
[evaluate]
every = 0
"""


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--quick", action="store_true", help="one seed")
    add_only(parser)
    add_seeds(parser, usual=3, first=11)


def write_small_pictures(folder: str) -> None:
    """Fashion-MNIST with 14 x 14 pixels."""
    def read(name: str, skip: int) -> np.ndarray:
        with gzip.open(f"{FASHION}/{name}-ubyte.gz") as file:
            return np.frombuffer(file.read(), np.uint8, offset=skip)

    os.makedirs(folder, exist_ok=True)
    for part, name in ("train", "train"), ("test", "t10k"):
        pictures = read(f"{name}-images-idx3", 16).reshape(-1, 14, 2, 14, 2).mean((2, 4))
        np.save(f"{folder}/{part}-features.npy", pictures.round().astype(np.uint8))
        np.save(f"{folder}/{part}-labels.npy", read(f"{name}-labels-idx1", 8))


def run_of(data: str, cell: tuple, arm: Arm, seed: int) -> Run:
    split, rounds = cell
    arguments = ["--data", data, "--agents", str(AGENTS), "--seed", str(seed), "--split", split,
                 "--rounds", str(rounds)]
    if arm.name == OURS:
        return Run(jobs.with_keys(JOB, {"training.batch": SAMPLES // rounds}), arguments)
    steps = SAMPLES // BATCH // rounds
    if arm.name == ROTATED:
        keys = {"vote.feedback": "rotated", "training.batch": BATCH, "training.local_steps": steps}
        return Run(jobs.with_keys(JOB, keys), arguments)
    arguments += ["--method", "fedavgm", CODINGS[arm.name], "--nesterov", "--clip", "3", "--schedule", "cosine",
                  "--rate", repr(arm.rate), "--momentum", repr(arm.momentum), "--local-steps", str(steps)]
    return Run(jobs.with_keys(JOB, {"training.batch": BATCH}), arguments)


def tune_ladder(study: Study, split: str, name: str) -> None:
    """Each point's search begins with the best settings of the point before."""
    arm = Arm(name, FIRST_RATE, FIRST_MOMENTUM)
    for rounds in LADDERS[split][name]:
        study.tune({(split, rounds): [arm]})
        arm = study.best((split, rounds), name)


def measure(options: argparse.Namespace, data: str) -> Study:
    study = Study(Runner(options, "traffic"), seeds_of(options), 1,
                  lambda cell, arm, seed: run_of(data, cell, arm, seed))
    for (split,) in chosen([(split,) for split in LADDERS], options.only):
        for name in OURS, ROTATED:
            study.try_arms({(split, rounds): [Arm(name)] for rounds in LADDERS[split][name]})
        for name in CODINGS:
            tune_ladder(study, split, name)
    study.repeat()
    return study


def bytes_of(result: dict) -> int:
    return result["bytes_up_per_agent"] + result["bytes_down_per_agent"]


def whitening_bytes(runner: Runner, data: str) -> int:
    """What a board exchanges to whiten its inputs. The simulation counts this only for votes."""
    arguments = ["--data", data, "--agents", str(AGENTS), "--rounds", "1"]
    whitened, plain = (Run(jobs.with_keys(JOB, {"data.normalise": word}), arguments) for word in ("whiten", "none"))
    runner.run_all([whitened, plain])
    return bytes_of(whitened.result) - bytes_of(plain.result)


def rows_of(study: Study, whitening: int) -> list[dict]:
    rows = []
    for cell in sorted(study.arms, key=lambda cell: (list(LADDERS).index(cell[0]), cell[1])):
        for name in study.names(cell):
            arm = study.best(cell, name)
            results = study.results(cell, arm)
            size = output.mean([bytes_of(result) for result in results]) + (whitening if name in CODINGS else 0)
            rows.append({"split": cell[0], "method": name, "rounds": cell[1], "rate": arm.rate,
                         "momentum": arm.momentum, "samples": results[0]["samples"],
                         "by_seed": study.accuracies(cell, arm), "megabytes": size / 1e6})
    return rows


def points_of(rows: list[dict], split: str, method: str) -> list[dict]:
    return [row for row in rows if (row["split"], row["method"]) == (split, method)]


def cheapest(points: list[dict]) -> str:
    """The point that reaches the goal with the fewest bytes, or else the most accurate one."""
    enough = [row for row in points if round(output.mean(row["by_seed"]), 6) >= GOAL]
    row = (min(enough, key=lambda row: row["megabytes"]) if enough
           else max(points, key=lambda row: output.mean(row["by_seed"])))
    return (f"{row['megabytes']:.3f} MB, {'' if enough else 'only '}{100 * output.mean(row['by_seed']):.2f} %, "
            f"{row['rounds']}")


def summary_of(rows: list[dict]) -> str:
    splits = dict.fromkeys(row["split"] for row in rows)
    lines = [[split, *(cheapest(points_of(rows, split, method)) for method in METHODS)] for split in splits]
    return output.table(["split", *METHODS], lines)


def table_of(rows: list[dict]) -> str:
    return output.table(["split", "method", "rounds", "rate", "momentum", "MB an agent", "test accuracy"],
                        [[row["split"], row["method"], str(row["rounds"]), output.number(row["rate"], 3),
                          output.number(row["momentum"], 2), f"{row['megabytes']:.3f}",
                          output.mean_and_spread(row["by_seed"])] for row in rows])


def plot(rows: list[dict], folder: str) -> list[str]:
    splits = list(dict.fromkeys(row["split"] for row in rows))
    figure, axes = plots.panels(2 * len(splits), width=3.2, height=3.3, columns=len(splits))
    for number, panel in enumerate(axes):
        split = splits[number % len(splits)]
        key, label = ("megabytes", "MB of an agent, both ways") if number < len(splits) else ("rounds", "rounds")
        for style, method in enumerate(METHODS):
            own = points_of(rows, split, method)
            panel.plot([row[key] for row in own], [output.mean(row["by_seed"]) for row in own], marker="o",
                       markersize=3, label=method, **plots.style(style))
        panel.axhline(GOAL, color="grey", linewidth=0.8)
        panel.set(xscale="log", xlabel=label, title=split, ylabel="" if number % len(splits) else "test accuracy")
        panel.xaxis.get_major_locator().set_params(subs=(1, 2, 5))
        panel.minorticks_off()
        panel.xaxis.set_major_formatter("{x:g}")
    figure.tight_layout(rect=(0, 0.03, 1, 1))
    plots.legend_below(figure, axes, len(METHODS))
    return plots.save(figure, folder, "traffic")


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    pictures = os.path.join(options.out, "small-fashion")
    write_small_pictures(pictures)
    study = measure(options, pictures)
    rows = rows_of(study, whitening_bytes(study.runner, pictures))
    text = (f"Fashion-MNIST with 14 x 14 pixels, after up to {SAMPLES} samples on each of {AGENTS} agents: mean and "
            f"standard deviation over seeds {study.seeds}. {study.runner.version}.\n\n{table_of(rows)}\n"
            f"The cheapest point with {100 * GOAL:.0f} %, or else the best one: bytes, accuracy and rounds.\n\n"
            f"{summary_of(rows)}")
    data = {"version": study.runner.version, "seeds": study.seeds, "rows": rows}
    output.write_study(options.out, "traffic", text, data)
    return text, data, plot(rows, options.out)
