"""Made-up logs that grow, drift, change and rotate, and the jobs that learn from them."""

import glob
import math
import os
import random

from retrained_fleet import write

KINDS = ("classifier", "regression", "forecast")
FILES_KEPT = 4  # one for each week
START = 1_767_225_600
HOURS = 7 * 24

COMMON = '''name = "j"
data.format = "csv"
evaluate.holdout = 0.2
state.durability = "snapshot"
round = { agents = 1, heartbeat_s = 0.25, silence_s = 4, rejoin_s = 4, wait_s = 3, deadline_max_s = 4 }
stop.rounds = 200
'''
LAYERS = 'model.layers = [{{ type = "dense", units = 16 }}, {{ type = "relu" }}, {{ type = "dense", units = {} }}]\n'
JOBS = {
    "classifier": 'data.label = "y"\ndata.classes = ["a", "b", "c"]\ndata.ignore = ["time"]\n'
                  'model.input = [2]\n' + LAYERS.format(3),
    "regression": 'data.targets = ["y"]\ndata.ignore = ["time"]\nmodel.loss = "mean_squared_error"\n'
                  'training.adapt = "yes"\nmodel.input = [2]\n' + LAYERS.format(1),
    "forecast": 'data.targets = ["y"]\ndata.ahead = "1h"\ndata.row_interval = "1h"\n'
                'data.derive = "changes"\ndata.window.rows = 6\nmodel.loss = "mean_absolute_error"\n'
                'training.adapt = "yes"\n' + LAYERS.format(1),
}


class World:
    """The answer y depends on the inputs u and v by an angle, which drifts, and which a lasting change turns."""

    def __init__(self, kind: str, seed: int) -> None:
        self.kind, self.seed = kind, seed
        self.angle = random.Random(seed).uniform(0, 2 * math.pi)

    def job(self) -> str:
        return COMMON + JOBS[self.kind]

    def drift(self, lasting_change: bool) -> None:
        self.angle += 1.5 if lasting_change else 0.01

    def rows(self, board: str, week: int, weeks: int = 1, broken: bool = False) -> list[str]:
        """Rows from `week` on, as the world is now. `broken` labels are unrelated to the inputs."""
        dice = random.Random(f"{self.seed} {board} {week} {weeks}")
        offset = random.Random(f"{self.seed} {board}").uniform(-0.3, 0.3)
        per_week = HOURS if self.kind == "forecast" else 2 * HOURS
        lines, effect = [], 0.0
        for row in range(week * per_week, (week + weeks) * per_week):
            u, v = dice.gauss(0, 1), dice.gauss(0, 1)
            x, z = (dice.gauss(0, 1), dice.gauss(0, 1)) if broken else (u, v)
            along = x * math.cos(self.angle) + z * math.sin(self.angle)
            value = abs(along) + 0.7 * along + offset + dice.gauss(0, 0.15)
            if self.kind == "classifier":
                answer = "abc"[(along + dice.gauss(0, 0.1) > -0.45) + (along > 0.45)]
            else:  # The inputs of a forecast act an hour later.
                answer = f"{effect if self.kind == 'forecast' else value:.3f}"
            effect = value
            lines.append(f"{START + row * 3600 * HOURS // per_week},{u:.3f},{v:.3f},{answer}\n")
        return lines


def write_log(path: str, lines: list[str]) -> None:
    write(path, "time,u,v,y\n" + "".join(lines))


def write_logs(path: str, weeks: list[list[str]], newest_weeks: int) -> None:
    """As logrotate leaves them: the current file has the newest weeks, and each older week has a file."""
    for old in glob.glob(glob.escape(path) + ".*"):
        os.remove(old)
    for number, lines in enumerate(reversed(weeks[:-newest_weeks]), 1):
        write_log(f"{path}.{number}", lines)
    write_log(path, [line for lines in weeks[-newest_weeks:] for line in lines])
