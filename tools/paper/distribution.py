"""What a wrong `data.distribution` costs: both settings on the same samples, from equal to clearly
unequal data, and the one that "auto" chooses."""

import argparse

import jobs
import output
import plots
from runs import Run, Runner
from study import Arm, Study, add_seeds, seeds_of

AGENTS, BATCH, STEPS = 10, 25, 700
SPLITS = ["equal", "dirichlet:3", "dirichlet:1", "dirichlet:0.3"]
LOCAL_STEPS = {"equal": 1, "unequal": 10}  # of each setting
AUTO = "auto"
SECONDS = {"equal": 14.0, "unequal": 7.0, AUTO: 0.5}  # of a run on one processor


def add_options(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--quick", action="store_true", help="one seed")
    add_seeds(parser, usual=5, first=11)


def run_of(options: argparse.Namespace, cell: tuple, arm: Arm, seed: int) -> Run:
    """A run with "auto" equals one with the setting that it chooses, which its first round shows."""
    rounds = 1 if arm.name == AUTO else STEPS // LOCAL_STEPS[arm.name]
    keys = {"training.batch": BATCH, "evaluate.every": 0, "data.distribution": arm.name}
    arguments = ["--agents", str(AGENTS), "--seed", str(seed), "--rounds", str(rounds), "--split", cell[0]]
    return Run(jobs.with_keys(jobs.shipped(options.root, "fashion-mlp"), keys), arguments, SECONDS[arm.name])


def measure(options: argparse.Namespace) -> Study:
    study = Study(Runner(options, "distribution"), seeds_of(options), 1,
                  lambda cell, arm, seed: run_of(options, cell, arm, seed))
    study.measure({(split,): [Arm(name) for name in (*LOCAL_STEPS, AUTO)] for split in SPLITS})
    return study


def row_of(study: Study, cell: tuple) -> dict:
    by_seed = {name: study.accuracies(cell, Arm(name)) for name in LOCAL_STEPS}
    by_samples = {AGENTS * BATCH * steps: name for name, steps in LOCAL_STEPS.items()}
    choices = [by_samples[result["samples"]] for result in study.results(cell, Arm(AUTO))]
    by_seed[AUTO] = [by_seed[name][index] for index, name in enumerate(choices)]
    return {"split": cell[0], "choices": choices, "by_seed": by_seed,
            **{name: output.mean(values) for name, values in by_seed.items()}}


def table_of(rows: list[dict]) -> str:
    return output.table(
        ["split", *LOCAL_STEPS, "unequal - equal", "auto chooses unequal", "auto - better one"],
        [[row["split"], *(output.mean_and_spread(row["by_seed"][name]) for name in LOCAL_STEPS),
          f"{100 * (row['unequal'] - row['equal']):+.2f}",
          f"{row['choices'].count('unequal')} of {len(row['choices'])}",
          f"{100 * (row[AUTO] - max(row[name] for name in LOCAL_STEPS)):+.2f}"] for row in rows])


def draw(options: argparse.Namespace, rows: list[dict], name: str) -> list[str]:
    figure, (axis,) = plots.panels(1, 5.0, 3.4)
    for number, setting in enumerate((*LOCAL_STEPS, AUTO)):
        axis.plot([at + 0.1 * (number - 1) for at in range(len(rows))], [row[setting] for row in rows],
                  label=setting, marker="os^"[number], linestyle="none", color=plots.COLOURS[number])
    axis.set_xticks(range(len(rows)), [row["split"] for row in rows])
    axis.set(xlabel="split", ylabel="test accuracy")
    plots.legend_below(figure, [axis], 3)
    figure.tight_layout(rect=(0, 0.08, 1, 1))
    return plots.save(figure, options.out, name)


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    study = measure(options)
    rows = [row_of(study, cell) for cell in study.arms]
    name = "distribution-quick" if options.quick else "distribution"
    text = (f"Test accuracy of the small network on Fashion-MNIST after {STEPS} batches of {BATCH} samples on "
            f"each of {AGENTS} agents, by data.distribution: mean and standard deviation over seeds "
            f"{study.seeds}, differences in points. {study.runner.version}.\n\n{table_of(rows)}")
    data = {"version": study.runner.version, "seeds": study.seeds, "cells": rows}
    output.write_study(options.out, name, text, data)
    return text, data, draw(options, rows, name)
