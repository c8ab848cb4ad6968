"""Unequal data: voting as the setting for it arranges, against full-precision methods, each at its best
local rate and with the same number of passes over the data."""

import argparse
import itertools
import json
import os

import jobs
import output
import plots
from runs import Run, Runner
from study import Arm, Study, add_only, add_seeds, chosen, seeds_of

MODELS = ["mlp", "cnn"]
SPLITS = ["dirichlet:0.1", "classes:1"]
BATCHES = {10: 25, 32: 8}
LOCAL_STEPS, STEPS = 10, 700  # of an agent: in a round, and in all
SECONDS = {"mlp": 0.01, "cnn": 0.1}  # of one batch of every agent, on one processor
FIRST_RATES = {"mlp": 0.1, "cnn": 0.05}  # others follow, see Study.tune()
FIRST_SEED = 11  # the defaults of signet were chosen on smaller ones
REACH = 0.015  # methods further below the best one are not repeated with the other seeds

OURS = "unequal"
METHODS = {"fedavg": "FedAvg", "fedprox": "FedProx", "scaffold": "SCAFFOLD"}
SCHEDULES = {"constant": "constant", "cosine": "falling"}
# name: (label, options)
ANCHORS = {f"{method}, {schedule}": (f"{label}, {how}", ["--method", method, "--schedule", schedule])
           for method, label in METHODS.items() for schedule, how in SCHEDULES.items()}


def add_options(parser: argparse.ArgumentParser) -> None:
    add_only(parser)
    parser.add_argument("--quick", action="store_true",
                        help="the small network, 10 agents, one seed, a third of the steps")
    add_seeds(parser, usual=5, first=FIRST_SEED)


def run_of(options: argparse.Namespace, cell: tuple, arm: Arm, seed: int) -> Run:
    model, split, agents = cell
    told = ["--agents", str(agents), "--seed", str(seed), "--split", split, "--rounds",
            str(options.steps // LOCAL_STEPS)]
    keys = {"training.batch": BATCHES[agents], "evaluate.every": 0}
    if arm.name == OURS:
        keys["data.distribution"] = "unequal"
    else:
        told += [*ANCHORS[arm.name][1], "--rate", repr(arm.rate), "--local-steps", str(LOCAL_STEPS)]
    text = jobs.with_keys(jobs.shipped(options.root, f"fashion-{model}"), keys)
    return Run(text, told, options.steps * SECONDS[model] + 0.5)


def measure(options: argparse.Namespace) -> Study:
    quick = options.quick
    options.steps = 240 if quick else STEPS
    models, agents = (MODELS[:1], [10]) if quick else (MODELS, list(BATCHES))
    study = Study(Runner(options, "unequal"), seeds_of(options), 1,
                  lambda cell, arm, seed: run_of(options, cell, arm, seed))
    cells = chosen(itertools.product(models, SPLITS, agents), options.only)
    tune_anchors(study, cells)
    study.tune({cell: [Arm(OURS)] for cell in cells})
    study.repeat(REACH)
    study.confirm()
    return study


def tune_anchors(study: Study, cells: list[tuple]) -> None:
    """The others begin with the best rate of FedAvg, with the same schedule if there is one."""
    first = [name for name in ANCHORS if name.startswith("fedavg")]
    study.tune({cell: [Arm(name, FIRST_RATES[cell[0]]) for name in first] for cell in cells})

    def begin(cell: tuple, name: str) -> Arm:
        same = [fedavg for fedavg in first if fedavg.endswith(name.split(", ")[1])]
        return Arm(name, study.best(cell, (same or first)[0]).rate)

    study.tune({cell: [begin(cell, name) for name in ANCHORS if name not in first]
                for cell in cells})


def row_of(study: Study, cell: tuple) -> dict:
    row = {"model": cell[0], "split": cell[1], "agents": cell[2], "seeds": study.seeds,
           "version": study.runner.version}
    for name in (OURS, *ANCHORS):
        arm = study.best(cell, name)
        first = study.results(cell, arm)[0]
        row[name] = {
            "rate": arm.rate,
            "test_accuracy": study.accuracy(cell, arm),
            "by_seed": study.accuracies(cell, arm),
            "by_rate": study.by_rate(cell, name),
            "bytes": first["bytes_up_per_agent"] + first["bytes_down_per_agent"],
        }
    return row


def order_of(row: dict) -> tuple:
    return MODELS.index(row["model"]), SPLITS.index(row["split"]), row["agents"]


def with_earlier(rows: list[dict], path: str) -> list[dict]:
    """`rows`, and those of other cells that earlier parts of the study wrote to the JSON file
    `path`."""
    cells = {}
    if os.path.exists(path):
        with open(path, encoding="utf-8") as file:
            earlier = json.load(file)["cells"]
        # Files of earlier versions have other arms.
        cells = {order_of(row): row for row in earlier
                 if row["split"] in SPLITS and row.keys() == rows[0].keys()}
    cells.update({order_of(row): row for row in rows})
    return [cells[key] for key in sorted(cells)]


def best_anchor(row: dict) -> str:
    return max(ANCHORS, key=lambda name: row[name]["test_accuracy"])


def table_of(rows: list[dict]) -> str:
    """A table for each model. Cells are columns: there are more methods than cells of a model."""
    return "\n".join(table_of_model(model, [row for row in rows if row["model"] == model])
                     for model in dict.fromkeys(row["model"] for row in rows))


def table_of_model(model: str, rows: list[dict]) -> str:
    names = [f"{row['split']}, {row['agents']} agents" for row in rows]
    lines = [["unequal", *(output.mean_and_spread(row[OURS]["by_seed"]) for row in rows)]]
    for name, (label, _) in ANCHORS.items():
        lines.append([label, *(f"{output.mean_and_spread(row[name]['by_seed'])} ({row[name]['rate']:g})"
                               for row in rows)])
    differences, shares, seeds = ["unequal - best other"], ["bytes, of FedAvg's"], ["seeds"]
    for row in rows:
        seeds.append(str(len(row["seeds"])))
        best = row[best_anchor(row)]["test_accuracy"]
        differences.append(f"{100 * (row[OURS]['test_accuracy'] - best):+.2f}")
        shares.append(f"1/{row['fedavg, constant']['bytes'] / row[OURS]['bytes']:.0f}")
    return output.table([f"{model} (local rate)", *names], [*lines, differences, shares, seeds])


def draw(options: argparse.Namespace, rows: list[dict], name: str) -> list[str]:
    figure, (axis,) = plots.panels(1, 4.0 + 0.6 * len(rows), 3.8)
    labels = {OURS: "vote, set to unequal data", **{name: text for name, (text, _) in ANCHORS.items()}}
    for number, (arm, label) in enumerate(labels.items()):
        places = [at + 0.1 * (number - len(labels) // 2) for at in range(len(rows))]
        axis.plot(places, [row[arm]["test_accuracy"] for row in rows], label=label,
                  marker="os^DvPX"[number], linestyle="none", color=plots.COLOURS[number])
    axis.set_xticks(range(len(rows)),
                    [f"{row['model']}\n{row['split']}\n{row['agents']} agents" for row in rows],
                    fontsize=7)
    axis.set(ylabel="test accuracy", xlim=(-0.5, len(rows) - 0.5))
    plots.legend_below(figure, [axis], 3)
    figure.tight_layout(rect=(0, 0.16, 1, 1))
    return plots.save(figure, options.out, name)


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    study = measure(options)
    name = "unequal-quick" if options.quick else "unequal"
    rows = with_earlier([row_of(study, cell) for cell in study.arms],
                        os.path.join(options.out, f"{name}.json"))
    text = (f"Test accuracy on Fashion-MNIST after {options.steps} batches of each agent, "
            f"{LOCAL_STEPS} local steps a round: mean over the seeds from {FIRST_SEED} on and standard "
            f"deviation; in brackets the best rate. {', '.join(sorted({row['version'] for row in rows}))}."
            f"\n\n{table_of(rows)}")
    data = {"version": study.runner.version, "seeds": study.seeds, "cells": rows}
    output.write_study(options.out, name, text, data)
    return text, data, draw(options, rows, name)
