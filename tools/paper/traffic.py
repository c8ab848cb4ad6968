"""Accuracy against bytes and against rounds: Signet's default and its rule "unequal" beside tuned FedAvgM and FedAdam,
in floats and quantised. All methods train on the same number of samples, and all get whitened inputs."""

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
SPLITS = ["equal", "dirichlet:1", "dirichlet:0.1", "classes:1"]
VOTE_ROUNDS, UNEQUAL_ROUNDS, OTHER_ROUNDS = [40, 60, 100, 200, 500], [25, 50, 100], [4, 10, 25, 100]
OURS, UNEQUAL, IN_BYTES, IN_FOUR_BITS = "Signet", 'Signet, "unequal"', ", 8 bits", "FedAvgM, 4 bits"
FIRST_RATES = {"FedAvgM": 0.1, "FedAdam": 0.02}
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
    if arm.name == UNEQUAL:
        keys = {"data.distribution": "unequal", "training.batch": BATCH, "training.local_steps": steps}
        return Run(jobs.with_keys(JOB, keys), arguments)
    arguments += ["--method", arm.name.partition(",")[0].lower(), "--schedule", "cosine", "--rate", repr(arm.rate),
                  "--local-steps", str(steps)]
    if rounds <= 10:  # A high momentum overshoots in so few rounds.
        arguments += ["--momentum", "0.5"]
    if arm.name.endswith(IN_BYTES):
        arguments.append("--eight-bits")
    if arm.name == IN_FOUR_BITS:
        arguments.append("--four-bits")
    return Run(jobs.with_keys(JOB, {"training.batch": BATCH}), arguments)


def measure(options: argparse.Namespace, data: str) -> Study:
    study = Study(Runner(options, "traffic"), seeds_of(options), 1,
                  lambda cell, arm, seed: run_of(data, cell, arm, seed))
    splits = [split for (split,) in chosen([(split,) for split in SPLITS], options.only)]
    cells = [(split, rounds) for split in splits for rounds in OTHER_ROUNDS]
    study.tune({cell: [Arm(name, rate) for name, rate in FIRST_RATES.items()] for cell in cells})
    # The noise of 4 bits can move the best rate.
    study.tune({cell: [Arm(IN_FOUR_BITS, study.best(cell, "FedAvgM").rate)] for cell in cells})
    for name, lengths in (OURS, VOTE_ROUNDS), (UNEQUAL, UNEQUAL_ROUNDS):
        study.try_arms({(split, rounds): [Arm(name)] for split in splits for rounds in lengths})
    study.try_arms({cell: [Arm(name + IN_BYTES, study.best(cell, name).rate) for name in FIRST_RATES]
                    for cell in cells})
    study.repeat()
    return study


def rows_of(study: Study) -> list[dict]:
    rows = []
    for cell in sorted(study.arms, key=lambda cell: (SPLITS.index(cell[0]), cell[1])):
        for name in study.names(cell):
            arm = study.best(cell, name)
            first = study.results(cell, arm)[0]
            rows.append({"split": cell[0], "method": name, "rounds": cell[1], "rate": arm.rate,
                         "samples": first["samples"], "by_seed": study.accuracies(cell, arm),
                         "megabytes": (first["bytes_up_per_agent"] + first["bytes_down_per_agent"]) / 1e6})
    return rows


def table_of(rows: list[dict]) -> str:
    return output.table(["split", "method", "rounds", "rate", "MB an agent", "test accuracy"],
                        [[row["split"], row["method"], str(row["rounds"]), output.number(row["rate"]),
                          f"{row['megabytes']:.2f}", output.mean_and_spread(row["by_seed"])] for row in rows])


def plot(rows: list[dict], folder: str) -> list[str]:
    splits = list(dict.fromkeys(row["split"] for row in rows))
    methods = [OURS, UNEQUAL, IN_FOUR_BITS, *(name + bits for name in FIRST_RATES for bits in (IN_BYTES, ""))]
    figure, axes = plots.panels(2 * len(splits), width=3.2, height=3.3, columns=len(splits), share_y=False)
    for number, panel in enumerate(axes):
        split = splits[number % len(splits)]
        key, label = ("megabytes", "MB of an agent, both ways") if number < len(splits) else ("rounds", "rounds")
        for style, method in enumerate(methods):
            own = [row for row in rows if (row["split"], row["method"]) == (split, method)]
            panel.plot([row[key] for row in own], [output.mean(row["by_seed"]) for row in own], marker="o",
                       markersize=3, label=method, **plots.style(style))
        lowest = min(output.mean(row["by_seed"]) for row in rows if row["split"] == split)
        panel.set(xscale="log", xlabel=label, title=split, ylim=(max(lowest - 0.005, 0.7), 0.89),
                  ylabel="" if number % len(splits) else "test accuracy")
        panel.xaxis.set_major_formatter("{x:g}")
    figure.tight_layout(rect=(0, 0.03, 1, 1))
    plots.legend_below(figure, axes, len(methods))
    return plots.save(figure, folder, "traffic")


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    pictures = os.path.join(options.out, "small-fashion")
    write_small_pictures(pictures)
    study = measure(options, pictures)
    rows = rows_of(study)
    text = (f"Fashion-MNIST with 14 x 14 pixels, after {SAMPLES} samples on each of {AGENTS} agents: mean and standard "
            f"deviation over seeds {study.seeds}. {study.runner.version}.\n\n{table_of(rows)}")
    data = {"version": study.runner.version, "seeds": study.seeds, "rows": rows}
    output.write_study(options.out, "traffic", text, data)
    return text, data, plot(rows, options.out)
