"""Made-up logs like those of real boards, and the jobs of `signet init` that learn from them."""

import datetime
import glob
import math
import os
import random
import re

from retrained_fleet import write

# The last three have the logs of a regression.
KINDS = ("classes", "regression", "forecast", "anomalies", "private", "external", "no holdout")
OPTIONS = {"classes": ["--label", "y"], "forecast": ["--forecast", "y", "--ahead", "6h"], "anomalies": ["--anomalies"]}
WEEKS_KEPT = {"large": 10, "medium": 5, "small": 3, "late": 4}
MINUTES = {"large": 10, "medium": 30, "small": 60, "late": 30}  # between the rows of jobs without windows
SIZE = {"large": 40, "medium": 2, "small": 1, "late": 3}  # of a forecast's load
OWN_CLASS = {"large": "bearing", "medium": "dry", "small": "clog"}
CENTRES = {"normal": (0, 0, 0), "idle": (-4, -4, 0), "bearing": (6, 0, 0), "dry": (0, 6, 0), "clog": (0, 0, 6)}
START = datetime.datetime(2025, 1, 6)
QUICK = """state.durability = "snapshot"
round = { agents = 3, retrain_share = 0.5, heartbeat_s = 0.25, silence_s = 4, rejoin_s = 4, wait_s = 2, """ \
    """deadline_min_s = 0.3, deadline_max_s = 4 }
stop.rounds = 400
"""
# The noise has no seed, so it is kept small.
PRIVACY = "privacy = { epsilon = 32, ranges = { u = [7, 13], v = [7, 13], w = [7, 13], y = [-2, 6] } }\n"
EXTERNAL = 'name = "j"\nmodel = { type = "external", parameters = 3, start = "start.safetensors" }\n'


def job_of(kind, written):
    """The job that `init` has `written`, with fewer rounds and shorter waits."""
    if kind == "external":
        return EXTERNAL + QUICK.replace("400", "60")
    dropped = {"private": "|evaluate|time", "no holdout": "|evaluate"}.get(kind, "")
    job = re.sub(rf"(?m)^(round|stop{dropped})[. ].*\n", "", written)
    return (PRIVACY if kind == "private" else "") + QUICK + job


class World:
    """Three slow sensors u, v and w with a daily cycle, and an answer y. `angle` drifts, and turns at a change."""

    def __init__(self, kind, seed):
        self.kind, self.seed = kind, seed
        self.angle = random.Random(seed).uniform(0, 2 * math.pi)
        self.changed = False

    def drift(self, lasting_change):
        self.angle += 1.5 if lasting_change else 0.01
        self.changed |= lasting_change

    def rows(self, board, week, later=False, faults=True):
        """One week of [time, u, v, w, y, fault]. `later` rows are for scoring: four weeks, with every class."""
        dice = random.Random(f"{self.seed} {board} {week} {later}")
        minutes = 20 if self.kind == "anomalies" else 60 if later or self.kind == "forecast" else MINUTES[board]
        keep = 0.85 ** (minutes / 60)
        slow = [dice.gauss(0, 1) for _ in range(3)]
        begin = dice.uniform(24, 140)
        rows = []
        for row in range((4 if later else 1) * 7 * 1440 // minutes):
            hours = row * minutes / 60
            slow = [keep * one + dice.gauss(0, math.sqrt(1 - keep * keep)) for one in slow]
            fault = faults and 0 <= hours % 168 - begin < 14
            name = list(OWN_CLASS.values())[int(hours // 168) % 3] if later else OWN_CLASS.get(board)
            u, v, w, y = self.readings(board, hours, slow, fault and (name or "normal"), dice)
            rows.append([START + datetime.timedelta(weeks=week, hours=hours), 10 + u, 10 + v, 10 + w, y, int(fault)])
        return rows

    def readings(self, board, hours, slow, fault, dice):
        day = math.sin(hours * math.pi / 12)
        if self.kind == "classes":
            state = fault or ("idle" if hours % 24 < 6 else "normal")
            return [centre + 0.6 * one + dice.gauss(0, 0.5) + 0.3 * day - 3 * self.changed
                    for centre, one in zip(CENTRES[state], slow)] + [state]
        if self.kind == "anomalies":
            load = day + 0.4 * slow[0]
            return (2 * load + dice.gauss(0, 0.2) + 3 * self.changed, load + dice.gauss(0, 0.1) - 1.5 * bool(fault),
                    4 * load + dice.gauss(0, 0.4), 5 - load + dice.gauss(0, 0.1))
        if self.kind == "forecast":
            usual = 2 + math.sin(hours * math.pi / 12 + self.angle) + 0.2 * slow[0] + dice.gauss(0, 0.05)
            return *slow, SIZE[board] * (usual + 5 * (dice.random() < 0.02))
        along = slow[0] * math.cos(self.angle) + slow[1] * math.sin(self.angle)
        offset = random.Random(f"{self.seed} {board}").uniform(-0.3, 0.3)
        return *slow, abs(along) + 0.7 * along + 0.2 * day + offset + dice.gauss(0, 0.15) + 3 * (dice.random() < 0.01)


def in_wrong_unit(rows):
    """The target, or else a sensor, is a thousand times as large."""
    column = 1 if isinstance(rows[0][4], str) else 4
    return [row[:column] + [1000 * row[column]] + row[column + 1:] for row in rows]


def write_log(path, rows):
    lines = [["time", "u", "v", "w", "y"], *rows]
    write(path, "".join(",".join(f"{cell:.3f}" if isinstance(cell, float) else str(cell) for cell in line[:5])
                        + "\n" for line in lines))


def write_logs(path, weeks, newest_weeks):
    """As logrotate leaves them: the current file has the newest weeks, and each older week has a file."""
    for old in glob.glob(glob.escape(path) + ".*"):
        os.remove(old)
    for number, rows in enumerate(reversed(weeks[:-newest_weeks]), 1):
        write_log(f"{path}.{number}", rows)
    write_log(path, [row for rows in weeks[-newest_weeks:] for row in rows])
