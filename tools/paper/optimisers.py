"""Votes beside federated methods with an optimiser on the server: all with the same samples, and each with the
bytes that it needs for them."""

import argparse

import jobs
import output
from runs import Run, Runner
from study import Arm, Study, add_seeds, seeds_of

AGENTS, BATCH, STEPS = 10, 25, 700
SPLITS = ["dirichlet:0.1", "classes:1"]
SECONDS = 8.0  # of a run with local steps on one processor
# name: local steps, keys
VOTES: dict[str, tuple[int, dict]] = {
    "default": (1, {"data.distribution": "auto"}),
    "unequal": (10, {"data.distribution": "unequal"}),
    "carry with local steps": (10, {"data.distribution": "unequal", "vote.feedback": "carry"}),
}
# name: method, local steps, first rate. With 30 local steps, floats take about the bytes of the default.
OTHERS = {"FedAvgM": ("fedavgm", 10, 0.15), "FedAdam": ("fedadam", 10, 0.005),
          "FedAdam, 30 local steps": ("fedadam", 30, 0.0075)}


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--quick", action="store_true", help="one seed, one split")
    add_seeds(parser, usual=3, first=11)


def run_of(options: argparse.Namespace, cell: tuple, arm: Arm, seed: int) -> Run:
    arguments = ["--agents", str(AGENTS), "--seed", str(seed), "--split", cell[0]]
    keys: dict = {}
    if arm.name in VOTES:
        steps, keys = VOTES[arm.name]
    else:
        method, steps, _ = OTHERS[arm.name]
        arguments += ["--method", method, "--schedule", "cosine", "--rate", repr(arm.rate),
                      "--local-steps", str(steps)]
    job = jobs.with_keys(jobs.shipped(options.root, "fashion-mlp"),
                         {"training.batch": BATCH, "evaluate.every": 0, **keys})
    return Run(job, [*arguments, "--rounds", str(round(STEPS / steps))], SECONDS * (3 if steps == 1 else 1))


def measure(options: argparse.Namespace) -> Study:
    study = Study(Runner(options, "optimisers"), seeds_of(options), 1,
                  lambda cell, arm, seed: run_of(options, cell, arm, seed))
    arms = [*map(Arm, VOTES), *(Arm(name, rate) for name, (_, _, rate) in OTHERS.items())]
    study.tune({(split,): list(arms) for split in (SPLITS[-1:] if options.quick else SPLITS)})
    study.repeat()
    return study


def rows_of(study: Study) -> list[dict]:
    rows = []
    for name in (*VOTES, *OTHERS):
        arms = {cell: study.best(cell, name) for cell in study.arms}
        first = study.results(*next(iter(arms.items())))[0]
        rows.append({"method": name, "rounds": first["rounds"], "samples": first["samples"],
                     "bytes": first["bytes_up_per_agent"] + first["bytes_down_per_agent"],
                     "rates": {cell[0]: arm.rate for cell, arm in arms.items()},
                     "by_seed": {cell[0]: study.accuracies(cell, arm) for cell, arm in arms.items()}})
    return rows


def table_of(rows: list[dict]) -> str:
    def result(row: dict, split: str) -> str:
        rate = row["rates"][split]
        return output.mean_and_spread(row["by_seed"][split]) + (f" ({rate:g})" if rate else "")

    splits = list(rows[0]["by_seed"])
    return output.table(["method (rate)", "rounds", "MB an agent", *splits],
                        [[row["method"], str(row["rounds"]), f"{row['bytes'] / 1e6:.1f}",
                          *(result(row, split) for split in splits)] for row in rows])


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    study = measure(options)
    rows = rows_of(study)
    text = (f"Test accuracy of the small network on Fashion-MNIST after {STEPS} batches of {BATCH} samples on "
            f"each of {AGENTS} agents: mean and standard deviation over seeds {study.seeds}. "
            f"{study.runner.version}.\n\n{table_of(rows)}")
    data = {"version": study.runner.version, "seeds": study.seeds, "rows": rows}
    output.write_study(options.out, "optimisers-quick" if options.quick else "optimisers", text, data)
    return text, data, []
