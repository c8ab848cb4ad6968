"""Judges a board's model on later rows, against a new model of all boards' rows and against its earlier models."""

import glob
import os
import shutil
import statistics
from pathlib import Path

from processes import require
from retrained_fleet import content
from year_world import write_log

# How much more error than a new model is chance: a factor, and for shares of mistakes a margin on top. Each is about
# 1.5 times the largest difference between two new models that `year_test.py --scatter --seeds 100-117` prints.
LIMITS = {"classes": (1, 0.07), "faults": (1, 0.13), "anomalies": (1, 0.03), "regression": (1.03, 0),
          "frost": (1.5, 0), "forecast": (1.13, 0), "no holdout": (1.35, 0), "private": (1.3, 0)}
# The same for the best model that a board has ever had, which may have been lucky with any week's rows.
FACTOR, MARGIN = 1.35, 0.08
# Without held-out rows, a board takes each model unseen, and private models are noisy.
FACTOR_WITHOUT_HOLDOUT = 2
WORSE = "is worse than"


class Scorer:
    def __init__(self, fleet, world):
        self.fleet, self.world = fleet, world
        self.best = {}  # for each board, the content of its best model
        self.later, self.error = [], 0.0  # of the last look_at()
        self.recalls = {}
        self.worst = 0.0  # against new models: the largest ratio, or difference of shares

    def new_models(self, history, seed):
        """The content of each board's model, trained from scratch on `history`."""
        shutil.rmtree(self.fleet.path("new"), ignore_errors=True)
        os.makedirs(self.fleet.path("new", "boards"))
        for board, weeks in history.items():
            write_log(self.fleet.path("new", "boards", board + ".csv"), [row for rows in weeks for row in rows])
        done = self.fleet.signet("simulate", "job.toml", "--boards", "new/boards", "--export", "new/m.safetensors",
                                 "--seed", str(seed), "--threads", "1")
        require(done.returncode == 0, done.stderr)
        return {board: content(next(path for mark in (board + ".", "best.", "")
                                    for path in glob.glob(self.fleet.path("new", f"m.{mark}safetensors"))))
                for board in history}

    def measure(self, model):
        """The error of `predict` on later.csv, and the share that it finds of each class or fault."""
        Path(self.fleet.path("scored.safetensors")).write_bytes(model)
        if self.world.kind == "forecast":
            return self.fleet.ask("evaluate", "scored.safetensors", "later.csv")["answers"]["mean_error"], {}
        done = self.fleet.signet("predict", "scored.safetensors", "later.csv")
        require(done.returncode == 0, done.stderr)
        header, *lines = [line.split(",") for line in done.stdout.splitlines()]
        pairs = list(zip(self.later, lines, strict=True))
        if "y" in header:
            return sum(abs(float(line[header.index("y")]) - row[4]) for row, line in pairs) / len(pairs), {}
        hits = {}
        for row, line in pairs:
            if self.world.kind == "anomalies":
                hits.setdefault(bool(row[5]), []).append(line[header.index("anomaly")] == str(int(bool(row[5]))))
            else:
                hits.setdefault(row[5] or row[4], []).append(line[header.index("class")] == row[4])
        recalls = {name: sum(found) / len(found) for name, found in hits.items()}
        return 1 - sum(recalls.values()) / len(recalls), recalls

    def look_at(self, board, week, in_use):
        self.later = self.world.rows(board, week + 1, later=True)
        write_log(self.fleet.path("later.csv"), self.later)
        self.error, self.recalls = self.measure(in_use)

    def against_new(self, board, new):
        """ "" if the model of look_at() is as good as the `new` ones on average."""
        error = statistics.mean(self.measure(model)[0] for model in new)
        self.worst = max(self.worst, self.error - error if self.recalls else self.error / error)
        factor, margin = LIMITS[self.world.kind]
        is_worse = self.error > factor * error + margin
        return f"{board} {WORSE} a new model: its error is {self.error:.3f} against {error:.3f}" if is_worse else ""

    def against_earlier(self, board, in_use):
        """ "" if the model of look_at() has lost nothing that the board had."""
        best = self.best.setdefault(board, in_use)
        least, known = (self.error, self.recalls) if best == in_use else self.measure(best)
        if self.error <= least:
            self.best[board] = in_use
        for name, recall in known.items():
            if recall >= 0.8 and self.recalls[name] < recall / 2:
                return f"{board} {WORSE} before: it finds {self.recalls[name]:.0%} of '{name}' in place of {recall:.0%}"
        factor = FACTOR_WITHOUT_HOLDOUT if self.world.kind in ("private", "no holdout") else FACTOR
        is_worse = self.error > factor * max(least, 1e-3) + (MARGIN if self.recalls else 0)
        return f"{board} {WORSE} before: its error is {self.error:.3f} against {least:.3f}" if is_worse else ""
