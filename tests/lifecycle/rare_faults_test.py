#!/usr/bin/python3
"""One board gains a fault of half an hour in months of log. After one run, each board's model in use must find it.

    tests/lifecycle/rare_faults_test.py build/dev Quick    the selection of ctest
    tests/lifecycle/rare_faults_test.py build/dev Further  that of ./dev nights"""

import csv
import glob
import os
import shutil
import sys
from pathlib import Path

from pump_logs import EPISODE, FAULTS, log_text, table
from retrained_fleet import labels, write
from retraining_test import FleetCase, main

NORMAL_ROWS = 10_000
RELEASED_FILES = {path.name: path.read_bytes() for path in (Path(__file__).parent / "../golden/v8/pump").iterdir()}
BALANCED = 'balance_classes = "yes"\n'  # a key of [training]


class Pumps(FleetCase):
    """Each board has the name of its fault. That of `bearing` is the new one."""

    command = ("serve",)

    def write_logs(self, days, own_days, **kind):
        for board in FAULTS:
            episodes = dict.fromkeys(own_days if board == "bearing" else [45], board)
            write(self.fleet.log(board), log_text(board, days, episodes, **kind))

    def begin(self, init=(), keys="", continues=False, agent=""):
        os.mkdir(self.fleet.path("boards"))
        for board in FAULTS:
            self.fleet.switch_on(board, agent)
            shutil.copy(self.fleet.log(board), self.fleet.path("boards", board + ".csv"))
        job = self.fleet.signet("init", "boards", "--name", "j", "--label", "state", *init).stdout
        job = job.replace("[model]", '[model]\nretrain = "continue"') if continues else job
        write(self.fleet.path("job.toml"), job.replace("[training]\n", "[training]\n" + keys))

    def night(self):
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.fleet.decisions()
        return done.stdout

    def answers(self, board, states, **kind):
        """For later rows. A model with a window does not answer the first ones."""
        write(self.fleet.path("later.csv"), table("later", states, **kind))
        predicted = self.fleet.signet("predict", self.fleet.model(board), "later.csv").stdout
        rows = list(csv.DictReader(predicted.splitlines()))
        return list(zip(states[-len(rows):], (row["class"] for row in rows), strict=True))

    def judge(self, said, size=6, label=None):
        states = [state for fault in FAULTS * 4 for state in ["normal"] * 60 + [fault] * EPISODE]
        recalls, alarms = [], []
        for board in FAULTS:
            answers = self.answers(board, states, size=size)
            recalls += [answers.count((fault, label or fault)) / states.count(fault) for fault in FAULTS]
            alarms += [sum(answer != "normal" for _, answer in self.answers(board, ["normal"] * NORMAL_ROWS))]
        print(f"{self.id()}: lowest recall {min(recalls):.2f}, at most {max(alarms)} false alarms in {NORMAL_ROWS}")
        if size >= 6:  # Nearer faults overlap the normal rows.
            self.assertGreaterEqual(min(recalls), 0.8, f"{recalls}\n{said}")
            self.assertLessEqual(max(alarms), NORMAL_ROWS * 2 / 1000, said)
        self.assertNotIn("held back", said)

    def play(self, days=90, new_days=1, episodes=(0,), size=6, label=None, **job):
        """The new fault has an episode on each of these days after the first run."""
        self.open()
        self.write_logs(days, [], size=size, label=label)
        self.begin(**job)
        self.night()
        self.write_logs(days + new_days, [days + day for day in episodes], size=size, label=label)
        said = self.night()
        self.judge(said, size, label)
        return said


class Quick(Pumps):
    def test_a_new_class_in_a_cache_file(self):
        said = self.play(agent='data.memory = "1 MB"')
        self.assertTrue(glob.glob(self.fleet.path("dry", "*cache*")))
        self.assertRegex(said, r"its weakest class is '\w+'")

    def test_a_shared_label_with_balance_and_adaptation(self):
        self.play(label="fault", keys=BALANCED)
        self.assertIn("adapted_from", labels(self.fleet.model("dry")))

    def test_a_continued_job_with_a_shared_label(self):
        self.play(label="fault", continues=True)

    def test_a_model_of_0_7_gives_way(self):
        self.open()
        self.write_logs(91, [45])
        for name, content in RELEASED_FILES.items():
            Path(self.fleet.path("bearing", name)).write_bytes(content)
        self.assertLess(self.answers("bearing", ["bearing"] * 100).count(("bearing", "bearing")), 50)
        self.begin()
        self.judge(self.night())


class Further(Pumps):
    def test_a_shared_label(self):
        self.play(label="fault")

    def test_a_second_episode_that_is_held_out(self):
        self.play(days=60, new_days=30, episodes=(0, 28))

    def test_a_far_fault(self):
        self.play(size=3000, label="fault")

    def test_a_near_fault(self):
        self.play(size=4)

    def test_windows(self):
        self.play(init=("--window", "5"))

    def test_balanced_classes(self):
        self.play(keys=BALANCED)

    def test_a_continued_job_with_a_new_class(self):
        self.play(continues=True)

    def test_a_year(self):
        self.play(days=365, label="fault")


if __name__ == "__main__":
    sys.exit(main())
