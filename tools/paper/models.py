"""Does the automatic rate suit users' own models? PyTorch models train through `signet simulate --trainer`, beside
AdamW at its best rate on the pooled data, all with the same number of samples. With --rotated, rotated votes in a
quarter of the rounds take the place of AdamW."""

import argparse
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import output
from runs import Run, Runner
from study import Arm, Study, add_only, add_seeds, chosen, seeds_of

ROUNDS, ROTATED_ROUNDS = 400, 100
# The families of model_families.py, and AdamW's first rate for each; others follow, see Study.tune().
FIRST_RATES = {"dense": 0.01, "batch-norm": 0.015, "residual-cnn": 0.015, "residual-batch-norm": 0.015,
               "fine-tuning": 0.01, "1d-cnn": 0.015, "lstm": 0.04, "transformer": 0.02, "embedding": 0.03,
               "autoencoder": 0.007, "unscaled-targets": 0.05, "plain-cnn": 0.015, "gru-forecast": 0.03}
ADAMW = "pooled AdamW"
VOTES: dict[str, list[str]] = {"equal": [], "unequal": ["--unequal"]}
SCALED = {f"equal, loss x {scale}": ["--loss-scale", scale] for scale in ("0.01", "100")}
ROTATED = {f"{split}, rotated": [*options, "--keys", 'vote.feedback = "rotated"'] for split, options in VOTES.items()}


def add_options(parser: argparse.ArgumentParser) -> None:
    add_only(parser)
    parser.add_argument("--quick", action="store_true", help="only the dense network and the autoencoder")
    parser.add_argument("--scales", action="store_true", help="also multiply the loss by 0.01 and by 100")
    parser.add_argument("--rotated", action="store_true",
                        help=f"compare the default with rotated votes in {ROTATED_ROUNDS} rounds, instead of AdamW")
    add_seeds(parser, usual=1, first=11)


class ModelRunner(Runner):
    """The job of a Run is the name of a family, and its options are those of model_run.py."""

    def __init__(self, options: argparse.Namespace) -> None:
        super().__init__(options, "models")
        self.module = Path(options.root, "python", "signet.py").resolve()
        self.script = Path(__file__).resolve().with_name("model_run.py")
        # Saved results also depend on the trainer.
        for source in self.module, *sorted(self.script.parent.glob("model_*.py")):
            self.build += source.read_text()

    def simulate(self, run: Run, path: str) -> None:
        command = [sys.executable, "-B", str(self.script), run.job, *run.options, "--signet", self.program]
        variables = {"PYTHONPATH": str(self.module.parent), "OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1",
                     "PYTHONDONTWRITEBYTECODE": "1"}
        with tempfile.TemporaryDirectory() as folder:
            done = subprocess.run(command, cwd=folder, env={**os.environ, **variables}, stdin=subprocess.DEVNULL,
                                  capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise RuntimeError(f"{' '.join(command)}\nended with exit code {done.returncode}:\n{done.stderr.strip()}")
        run.result = json.loads(done.stdout)
        output.write_json(path, run.result)


class ModelStudy(Study):
    def accuracies(self, cell: tuple, arm: Arm) -> list[float]:
        return [result["score"] for result in self.results(cell, arm)]


def run_of(cell: tuple, arm: Arm, seed: int) -> Run:
    method = ["--adamw", repr(arm.rate)] if arm.name == ADAMW else {**VOTES, **SCALED, **ROTATED}[arm.name]
    rounds = ROTATED_ROUNDS if arm.name in ROTATED else ROUNDS
    return Run(cell[0], ["--seed", str(seed), "--rounds", str(rounds), *method], 5 if arm.name == ADAMW else 25)


def measure(options: argparse.Namespace) -> Study:
    study = ModelStudy(ModelRunner(options), seeds_of(options), 1, run_of)
    only = options.only or (["dense", "autoencoder"] if options.quick else None)
    votes = [Arm(name) for name in [*VOTES, *(SCALED if options.scales else ())]]
    cells = chosen([(family,) for family in FIRST_RATES], only)
    if options.rotated:
        study.try_arms({cell: [*votes, *map(Arm, ROTATED)] for cell in cells})
    else:
        study.tune({cell: [Arm(ADAMW, FIRST_RATES[cell[0]]), *votes] for cell in cells})
    study.repeat()
    return study


def row_of(study: Study, cell: tuple) -> dict:
    row = {"family": cell[0], "parameters": study.results(cell, study.arms[cell][0])[0]["parameters"],
           "by_seed": {name: study.accuracies(cell, study.best(cell, name)) for name in study.names(cell)}}
    if ADAMW in row["by_seed"]:
        row.update(rate=study.best(cell, ADAMW).rate, by_rate=study.by_rate(cell, ADAMW))
    return row


def keeps_up(score: float, default: float) -> bool:
    """Whether an accuracy is within a point of the default's, or a negated error within 3 %."""
    return score >= (default - 0.01 if default >= 0 else 1.03 * default)


def verdict_on_rotated(rows: list[dict]) -> str:
    cases = [keeps_up(output.mean(row["by_seed"][name]), output.mean(row["by_seed"][split]))
             for row in rows for split, name in zip(VOTES, ROTATED)]
    return (f"With {ROTATED_ROUNDS} rounds of ten local steps, rotated votes are within a point, or 3 %, of the "
            f"default in {sum(cases)} of {len(cases)} cases.")


def table_of(rows: list[dict]) -> str:
    def figure(scores: list[float]) -> str:
        mean = output.mean(scores)
        return f"{100 * mean:.1f} %" if mean >= 0 else f"{-mean:.4g}"

    rates = ["AdamW's rate"] if "rate" in rows[0] else []
    return output.table(["family", "parameters", *rates, *rows[0]["by_seed"]],
                        [[row["family"], f"{row['parameters']:,}", *(f"{row['rate']:g}" for _ in rates),
                          *map(figure, row["by_seed"].values())] for row in rows])


def run(options: argparse.Namespace) -> tuple[str, dict, list[str]]:
    study = measure(options)
    rows = [row_of(study, cell) for cell in study.arms]
    text = (f"Test accuracy in %, or else the squared error, after {ROUNDS} rounds: mean over seeds {study.seeds}. "
            f"{study.runner.version}.\n\n{table_of(rows)}")
    if options.rotated:
        text += "\n\n" + verdict_on_rotated(rows)
    data = {"version": study.runner.version, "seeds": study.seeds, "cells": rows}
    name = "models" + ("-rotated" if options.rotated else "") + ("-quick" if options.quick else "")
    output.write_study(options.out, name, text, data)
    return text, data, []
