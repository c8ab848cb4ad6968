"""Made-up logs like those of real boards, and the jobs of `signet init` that learn from them."""

import datetime
import glob
import json
import math
import os
import random
import re
import struct
from pathlib import Path

from retrained_fleet import write

# In "faults" and "frost", one board is alone in knowing something that has no class name. "external", "no holdout"
# and "private" have the logs of a regression.
KINDS = ("classes", "regression", "faults", "forecast", "frost", "external", "anomalies", "no holdout", "private")
OPTIONS = {"classes": ["--label", "y"], "faults": ["--label", "y"], "forecast": ["--forecast", "y", "--ahead", "6h"],
           "anomalies": ["--anomalies"]}
WEEKS_KEPT = {"large": 10, "medium": 5, "small": 3, "late": 4}
MINUTES = {"large": 10, "medium": 30, "small": 60, "late": 30}  # between the rows of jobs without windows
SIZE = {"large": 40, "medium": 2, "small": 1, "late": 3}  # of a forecast's load
OWN_CLASS = {"large": "bearing", "medium": "dry", "small": "clog"}
CENTRES = {"normal": (0, 0, 0), "idle": (-4, -4, 0), "bearing": (6, 0, 0), "dry": (0, 6, 0), "clog": (0, 0, 6)}
START = datetime.datetime(2025, 1, 6)
TIMES = {"heartbeat_s": 0.25, "silence_s": 4, "rejoin_s": 4, "deadline_min_s": 0.3, "deadline_max_s": 4}
QUICK = "stop.rounds = 400\n"
# The noise has no seed, so it is kept small.
PRIVACY = "privacy = { epsilon = 32, ranges = { u = [7, 13], v = [7, 13], w = [7, 13], y = [-2, 6] } }\n"
EXTERNAL = """name = "j"
round.agents = 3
round.retrain_share = "all"
round.withhold_days = 7
rate = { controller = "cosine", value = 0.06 }
training.zero = "abstain"
vote.tie = "hold"
[model]
type = "external"
parameters = 4
start = "start.safetensors"
"""


def job_of(kind, written, is_older=False):
    """The job that `init` has `written`, with fewer rounds. `is_older`: as version 0.4 wrote it."""
    dropped = {"private": "|stop.early|evaluate|time", "no holdout": "|stop.early|evaluate"}.get(kind, "")
    job = QUICK + re.sub(rf"(?m)^(stop.rounds{dropped})[. ].*\n", "", written)
    if kind == "external":
        job = "stop.rounds = 60\n" + EXTERNAL
    if is_older:
        job = job.replace('retrain_share = "all"', "retrain_share = 0.5")
        job = re.sub(r"round.withhold_days.*\n", "", job)
        job = job.replace("[model]", '[model]\nretrain = "continue"')
    return (PRIVACY if kind == "private" else "") + job


def short_times(kind):
    """The keys with which a board that stalls for a second misses rounds. Only the year is about that."""
    times = {**TIMES, "wait_s": 10 if kind == "external" else 2}  # for Python to start
    return "".join(f"round.{key} = {seconds}\n" for key, seconds in times.items())


def changed(job):
    """With more rounds, and another input where the job can take a logarithm."""
    job = job.replace("stop.rounds = 400", "stop.rounds = 420").replace("stop.rounds = 60", "stop.rounds = 70")
    return job if re.search("privacy|window|derive", job) else re.sub(r'(features = \[.*)"u"', r'\1{ log = "u" }', job)


def write_start(path):
    """The four zeros from which own_parameter.py begins."""
    header = json.dumps({"parameters": {"dtype": "F32", "shape": [4], "data_offsets": [0, 16]}}).encode()
    Path(path).write_bytes(struct.pack("<Q", len(header)) + header + bytes(16))


class World:
    """Three slow sensors u, v and w with a daily cycle, and an answer y. `angle` drifts, and turns at a change."""

    def __init__(self, kind, seed):
        self.kind, self.seed = kind, seed
        self.angle = random.Random(seed).uniform(0, 2 * math.pi)
        self.changed = False

    def weeks_kept(self, board):
        """A log of one week often has no held-out day."""
        return 1 if board == "medium" and self.kind in ("classes", "faults") else WEEKS_KEPT[board]

    def drift(self, lasting_change):
        self.angle += 1.5 if lasting_change else 0.01
        self.changed |= lasting_change

    def rows(self, board, week, later=False, faults=True):
        """One week of [time, u, v, w, y, fault or 0]. `later` rows are for scoring: four weeks, with every class."""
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
            rows.append([START + datetime.timedelta(weeks=week, hours=hours), 10 + u, 10 + v, 10 + w, y,
                         (name or "fault") if fault else 0])
        return rows

    def readings(self, board, hours, slow, fault, dice):
        day = math.sin(hours * math.pi / 12)
        if self.kind in ("classes", "faults"):
            state = fault or ("idle" if hours % 24 < 6 else "normal")
            label = "fault" if self.kind == "faults" and state in OWN_CLASS.values() else state
            return [centre + 0.6 * one + dice.gauss(0, 0.5) + 0.3 * day - 3 * self.changed
                    for centre, one in zip(CENTRES[state], slow)] + [label]
        if self.kind == "anomalies":
            load = day + 0.4 * slow[0]
            return (2 * load + dice.gauss(0, 0.2) + 3 * self.changed, load + dice.gauss(0, 0.1) - 1.5 * bool(fault),
                    4 * load + dice.gauss(0, 0.4), 5 - load + dice.gauss(0, 0.1))
        if self.kind == "forecast":
            usual = 2 + math.sin(hours * math.pi / 12 + self.angle) + 0.2 * slow[0] + dice.gauss(0, 0.05)
            return *slow, SIZE[board] * (usual + 5 * (dice.random() < 0.02))
        along = slow[0] * math.cos(self.angle) + slow[1] * math.sin(self.angle)
        offset = random.Random(f"{self.seed} {board}").uniform(-0.3, 0.3)
        frost = self.kind == "frost" and fault == OWN_CLASS["medium"]
        noise = dice.gauss(0, 0.7 if self.kind == "regression" else 0.15) + 3 * (dice.random() < 0.01)
        return *slow[:2], slow[2] - 6 * frost, abs(along) + 0.7 * along + 0.2 * day + offset + 4 * frost + noise


def in_wrong_unit(rows, sensor=False):
    """The target, or else a sensor, is a thousand times as large."""
    column = 1 if sensor or isinstance(rows[0][4], str) else 4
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
