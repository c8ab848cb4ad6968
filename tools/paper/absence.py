"""Liars and absent agents where the agents' data are unequal: the default rule and rotated votes,
beside FedAvg with the best of three ways to combine the agents' changes."""

import argparse

import jobs
import output
import plots
from runs import Run, Runner
from study import Arm, Study, add_seeds, seeds_of

AGENTS, BATCH, ROUNDS, LOCAL_STEPS = 20, 12, 70, 10
SPLITS = ["classes:1", "dirichlet:0.1"]
SECONDS = 0.1  # of one round on one processor
FIRST_RATE = 0.15  # others follow, see Study.tune()
REACH = 0.015  # ways further below the best one are not repeated with the other seeds
COMBINATIONS = ["mean", "median", "trimmed"]
OURS, DEFAULT, CLEAN = "vote", "default", "none"


def conditions(rounds: int) -> dict[str, list[str]]:
    """The options of each condition. One agent is away for the middle half of the rounds."""
    liars = {f"3 of 20: {kind}": ["--liars", f"0.15:{kind}"]
             for kind in ("flip", "random", "constant", "collude", "bias", "reverse")}
    return {CLEAN: [], **liars, "each there for a third": ["--presence", "0.33"],
            "one away for the middle half": ["--away", f"{rounds // 4}-{rounds - rounds // 4 - 1}"]}


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--quick", action="store_true", help="one seed, one split")
    add_seeds(parser, usual=3, first=11)


def run_of(options: argparse.Namespace, cell: tuple, arm: Arm, seed: int) -> Run:
    split, condition = cell
    keys: dict[str, object] = {"training.batch": BATCH, "evaluate.every": 0}
    rounds = ROUNDS * LOCAL_STEPS if arm.name == DEFAULT else ROUNDS
    told = ["--agents", str(AGENTS), "--seed", str(seed), "--rounds", str(rounds), "--split", split,
            *conditions(rounds)[condition]]
    if arm.name in (OURS, DEFAULT):
        keys |= {"vote.feedback": "rotated"} if arm.name == OURS else {"data.distribution": "auto"}
    else:
        told += ["--method", "fedavg", "--schedule", "cosine", "--rate", repr(arm.rate),
                 "--local-steps", str(LOCAL_STEPS), "--combine", arm.name]
    text = jobs.with_keys(jobs.shipped(options.root, "fashion-mlp"), keys)
    return Run(text, told, ROUNDS * SECONDS * (5 if arm.name == DEFAULT else 1))


def measure(options: argparse.Namespace) -> Study:
    """The rate of each way to combine is the best one without liars and absent agents. The default, which
    votes after each batch, has one seed."""
    splits = SPLITS[:1] if options.quick else SPLITS
    study = Study(Runner(options, "absence"), seeds_of(options), 1,
                  lambda cell, arm, seed: run_of(options, cell, arm, seed))
    arms = [Arm(OURS), *(Arm(name, FIRST_RATE) for name in COMBINATIONS)]
    study.tune({(split, CLEAN): arms for split in splits})
    best = {split: [study.best((split, CLEAN), name) for name in (OURS, *COMBINATIONS)]
            for split in splits}
    study.try_arms({(split, condition): best[split] for split in splits
                    for condition in conditions(ROUNDS) if condition != CLEAN})
    study.repeat(REACH)
    study.try_arms({cell: [Arm(DEFAULT)] for cell in study.arms})
    return study


def row_of(study: Study, split: str, condition: str) -> dict:
    cell = (split, condition)
    arms = {name: study.best(cell, name) for name in (OURS, DEFAULT, *COMBINATIONS)}
    row: dict = {"split": split, "condition": condition,
                 "rates": {name: arms[name].rate for name in COMBINATIONS},
                 "by_seed": {name: study.accuracies(cell, arm) for name, arm in arms.items()},
                 **{name: study.accuracy(cell, arm) for name, arm in arms.items()}}
    row["combine"] = max(COMBINATIONS, key=lambda name: row[name])
    row["fedavg"] = row[row["combine"]]
    return row


def rows_of(study: Study) -> list[dict]:
    rows = [row_of(study, split, condition) for split in dict.fromkeys(cell[0] for cell in study.arms)
            for condition in conditions(ROUNDS)]
    clean = {row["split"]: row for row in rows if row["condition"] == CLEAN}
    for row in rows:
        row["lost"] = {name: clean[row["split"]][name] - row[name] for name in (OURS, DEFAULT, "fedavg")}
    return rows


def table_of(rows: list[dict]) -> str:
    def cell(row: dict, name: str) -> str:
        lost = f" ({-100 * row['lost'][name]:+.2f})" if row["condition"] != CLEAN else ""
        return output.number(row[name]) + lost

    return output.table(
        ["split", "liars or absent", "default", "rotated", "FedAvg, best of three"],
        [[row["split"], row["condition"], cell(row, DEFAULT), cell(row, OURS),
          f"{cell(row, 'fedavg')}, {row['combine']}"] for row in rows])


def draw(options: argparse.Namespace, rows: list[dict], name: str) -> list[str]:
    splits = list(dict.fromkeys(row["split"] for row in rows))
    figure, axes = plots.panels(len(splits), 5.0, 3.8)
    for axis, split in zip(axes, splits):
        chosen = [row for row in rows if row["split"] == split]
        labels = {DEFAULT: "default", OURS: "rotated", "fedavg": "FedAvg, best of three"}
        for number, (key, label) in enumerate(labels.items()):
            axis.plot([row[key] for row in chosen], range(len(chosen)), label=label,
                      marker="^os"[number], linestyle="none", color=plots.COLOURS[number])
        axis.set_yticks(range(len(chosen)), [row["condition"] for row in chosen], fontsize=7)
        axis.set(xlabel="test accuracy", title=split)
    axes[0].legend(loc="lower left")
    figure.tight_layout()
    return plots.save(figure, options.out, name)


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    study = measure(options)
    rows = rows_of(study)
    name = "absence-quick" if options.quick else "absence"
    seeds = f"seed {study.seeds[0]} alone" if len(study.seeds) == 1 else f"mean over seeds {study.seeds}"
    text = (f"Test accuracy of the small network on Fashion-MNIST after {ROUNDS} rounds of {LOCAL_STEPS} "
            f"local steps, {AGENTS} agents with batches of {BATCH}, {seeds}; in brackets the "
            f"difference to the first row in points. {study.runner.version}.\n\n{table_of(rows)}")
    data = {"version": study.runner.version, "seeds": study.seeds, "agents": AGENTS, "cells": rows}
    output.write_study(options.out, name, text, data)
    return text, data, draw(options, rows, name)
