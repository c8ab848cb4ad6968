"""Does the split of the data matter? A job without settings, beside the plain majority and Adam on the pooled
data, all with the same samples."""

import argparse

import jobs
import output
import plots
from runs import Run, Runner
from study import Arm, Study, add_only, add_seeds, chosen, seeds_of

AGENTS = 10
# model: rounds, batch, seconds of a run on one processor
BUDGETS = {"mlp": (1000, 64, 34.0), "cnn": (705, 25, 100.0)}
CELLS = [("mlp", "equal"), ("mlp", "dirichlet:0.1"), ("mlp", "classes:1"), ("cnn", "classes:1")]
DEFAULT, PLAIN, ADAM = "auto", "equal", "adam"
FIRST_RATE = 0.002  # others follow, see Study.tune()


def add_options(parser: argparse.ArgumentParser) -> None:
    add_only(parser)
    parser.add_argument("--quick", action="store_true", help="one seed, the small network")
    add_seeds(parser, usual=3, first=11)


def run_of(options: argparse.Namespace, cell: tuple, arm: Arm, seed: int) -> Run:
    """Adam gets the mean gradient of equal shards, so that its runs serve all splits."""
    model, split = cell
    rounds, batch, seconds = BUDGETS[model]
    keys: dict = {"training.batch": batch, "evaluate.every": 0}
    arguments = ["--agents", str(AGENTS), "--seed", str(seed), "--rounds", str(rounds)]
    if arm.name == ADAM:
        arguments += ["--method", "adam", "--schedule", "cosine", "--rate", repr(arm.rate)]
    else:
        arguments += ["--split", split]
        keys["data.distribution"] = arm.name
    return Run(jobs.with_keys(jobs.shipped(options.root, f"fashion-{model}"), keys), arguments, seconds)


def measure(options: argparse.Namespace) -> Study:
    """The plain majority has one seed."""
    study = Study(Runner(options, "distribution"), seeds_of(options), 1,
                  lambda cell, arm, seed: run_of(options, cell, arm, seed))
    cells = chosen(CELLS, options.only or (["mlp"] if options.quick else None))
    study.tune({cell: [Arm(DEFAULT), Arm(ADAM, FIRST_RATE)] for cell in cells})
    study.repeat()
    study.try_arms({cell: [Arm(PLAIN)] for cell in cells})
    return study


def row_of(study: Study, cell: tuple) -> dict:
    arms = {name: study.best(cell, name) for name in (PLAIN, DEFAULT, ADAM)}
    return {"model": cell[0], "split": cell[1], "rate": arms[ADAM].rate,
            "carry_from": [result["carry_from"] for result in study.results(cell, arms[DEFAULT])],
            "by_seed": {name: study.accuracies(cell, arm) for name, arm in arms.items()},
            **{name: study.accuracy(cell, arm) for name, arm in arms.items()}}


def table_of(rows: list[dict]) -> str:
    def line(row: dict) -> list[str]:
        plain, default, adam = (output.mean_and_spread(row["by_seed"][name]) for name in (PLAIN, DEFAULT, ADAM))
        return [row["model"], row["split"], plain, default,
                ", ".join(str(first or "never") for first in row["carry_from"]),
                f"{adam} ({row['rate']:g})", f"{100 * (row[DEFAULT] - row[ADAM]):+.2f}"]

    return output.table(["model", "split", "equal", "default", "carry from round", "pooled Adam (rate)",
                         "default - Adam"], [line(row) for row in rows])


def draw(options: argparse.Namespace, rows: list[dict], name: str) -> list[str]:
    figure, (axis,) = plots.panels(1, 5.0, 3.4)
    for number, (key, label) in enumerate({PLAIN: "equal", DEFAULT: "default", ADAM: "pooled Adam"}.items()):
        axis.plot([at + 0.1 * (number - 1) for at in range(len(rows))], [row[key] for row in rows],
                  label=label, marker="os^"[number], linestyle="none", color=plots.COLOURS[number])
    axis.set_xticks(range(len(rows)), [f"{row['model']}\n{row['split']}" for row in rows])
    axis.set(ylabel="test accuracy")
    plots.legend_below(figure, [axis], 3)
    figure.tight_layout(rect=(0, 0.08, 1, 1))
    return plots.save(figure, options.out, name)


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    study = measure(options)
    rows = [row_of(study, cell) for cell in study.arms]
    name = "distribution-quick" if options.quick else "distribution"
    text = (f"Test accuracy on Fashion-MNIST with {AGENTS} agents: mean and standard deviation over seeds "
            f"{study.seeds}, differences in points. {study.runner.version}.\n\n{table_of(rows)}")
    data = {"version": study.runner.version, "seeds": study.seeds, "cells": rows}
    output.write_study(options.out, name, text, data)
    return text, data, draw(options, rows, name)
