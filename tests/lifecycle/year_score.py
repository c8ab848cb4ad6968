"""Judges a board's model on later rows, against the best model that the board was ever offered or has used."""

from pathlib import Path

from processes import require
from year_world import write_log

# The model in use may have this factor more error than the best one. Shares of mistakes get the margin on top.
FACTOR, MARGIN = 1.35, 0.08
# Without held-out rows, a board takes each model unseen, and private models are noisy.
FACTOR_WITHOUT_HOLDOUT = 2
WORSE = "is worse than its best offer"


class Scorer:
    def __init__(self, fleet, world):
        self.fleet, self.world = fleet, world
        self.best = {}  # for each board, the content of its best model
        self.later, self.error, self.ratio = [], 0.0, 0.0  # of the last complaint()

    def measure(self, model):
        """The error on later.csv, and the recall of each class."""
        Path(self.fleet.path("scored.safetensors")).write_bytes(model)
        if self.world.kind not in ("classes", "anomalies"):
            result = self.fleet.ask("evaluate", "scored.safetensors", "later.csv")
            return result.get("answers", result)["mean_error"], {}
        done = self.fleet.signet("predict", "scored.safetensors", "later.csv")
        require(done.returncode == 0, done.stderr)
        header, *lines = [line.split(",") for line in done.stdout.splitlines()]
        said, truth = (header.index("class"), 4) if self.world.kind == "classes" else (header.index("anomaly"), 5)
        hits = {}
        for row, line in zip(self.later, lines, strict=True):
            hits.setdefault(row[truth], []).append(line[said] == str(row[truth]))
        recalls = {name: sum(found) / len(found) for name, found in hits.items()}
        return 1 - sum(recalls.values()) / len(recalls), recalls

    def complaint(self, board, week, in_use, offered):
        """ "" if the model in use is good enough. `offered` may be None."""
        self.later = self.world.rows(board, week + 1, later=True)
        write_log(self.fleet.path("later.csv"), self.later)
        models = dict.fromkeys(model for model in (in_use, offered, self.best.get(board)) if model)
        results = {model: self.measure(model) for model in models}
        self.best[board] = min(results, key=lambda model: results[model][0])
        (self.error, recalls), (least, known) = results[in_use], results[self.best[board]]
        self.ratio = (self.error - (MARGIN if recalls else 0)) / max(least, 1e-3)
        for name, recall in known.items():
            if recall >= 0.8 and recalls[name] < recall / 2:
                return f"{board} {WORSE}: it finds {recalls[name]:.0%} of '{name}' in place of {recall:.0%}"
        factor = FACTOR_WITHOUT_HOLDOUT if self.world.kind in ("private", "no holdout") else FACTOR
        return f"{board} {WORSE}: its error is {self.error:.3f} against {least:.3f}" if self.ratio > factor else ""
