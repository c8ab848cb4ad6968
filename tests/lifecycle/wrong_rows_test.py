#!/usr/bin/python3
"""Rows that have gone wrong on one board are a problem of the job until they are repaired, or the owner accepts them.

    tests/lifecycle/wrong_rows_test.py build/dev"""

import datetime
import glob
import os
import random
import shlex

from processes import wait_for
from retrained_fleet import content, write
from retraining_test import FleetCase, main

WEEK = 168  # rows


class WrongRows(FleetCase):
    command = ("serve",)

    def add_rows(self, count, factor=1.0, outside=None):
        """The other values are those of the board c."""
        for board in "abc":
            draw = random.Random(f"{board}{self.hour}")
            with open(self.fleet.log(board), "a", encoding="utf-8") as file:
                for hour in range(self.hour, self.hour + count):
                    cold, wind = draw.gauss(5, 5), draw.uniform(0, 10)
                    power = (factor if board == "c" else 1) * (2000 - 80 * cold + 30 * wind) + draw.gauss(0, 150)
                    shown = outside if board == "c" and outside is not None else f"{cold:.2f}"
                    time = datetime.datetime(2026, 1, 5) + datetime.timedelta(hours=hour)
                    file.write(f"{time},{shown},{wind:.2f},{power:.0f}\n")
        self.hour += count

    def new_logs(self, count, factor=1.0):
        for board in "abc":
            write(self.fleet.log(board), "time,outside,wind,power\n")
        self.add_rows(count, factor)

    def begin(self):
        self.open()
        self.hour = 0
        self.new_logs(12 * WEEK)
        os.mkdir(self.fleet.path("boards"))
        for board in "abc":
            write(self.fleet.path("boards", board + ".csv"), content(self.fleet.log(board)).decode())
            self.fleet.switch_on(board)
        job = self.fleet.signet("init", "boards", "--boards", "--name", "j", "--target", "power").stdout
        write(self.fleet.path("job.toml"), "round.deadline_min_s = 30\n" + job)
        self.assertEqual(self.night(), {})

    def problems(self):
        return {one["problem"]: one for one in self.fleet.health()["problems"] if one["remedy"]}

    def night(self):
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait", "--rounds", "200")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.fleet.decisions()
        return self.problems()

    def obey(self, problem):
        done = self.fleet.signet(*shlex.split(problem["command"])[1:])
        self.assertEqual(done.returncode, 0, done.stderr)
        self.fleet.decisions()

    def test_a_model_that_is_wrong_on_the_newest_week_is_reported_until_its_error_falls(self):
        self.begin()
        for _ in range(3):
            self.add_rows(WEEK, 1.6)
            self.assertEqual(self.night()["wrong_model"]["text"], "the model is wrong on the newest rows: 'c'")
            self.assertEqual(self.fleet.models()["c"]["state"], "current")
        self.add_rows(WEEK)
        self.assertEqual(self.night(), {})

    def test_the_owner_can_accept_a_larger_error(self):
        self.begin()
        self.add_rows(WEEK, 1.6)
        self.obey(self.night()["wrong_model"])
        self.add_rows(24, 1.6)
        self.assertEqual(self.night(), {})

    def test_a_frozen_sensor_is_reported_until_it_changes_or_is_accepted(self):
        self.begin()
        self.add_rows(70, outside="5.125")
        self.assertEqual(self.night()["dead_column"]["text"], "a sensor is empty or frozen: 'outside' on 'c'")
        self.add_rows(WEEK)
        self.assertEqual(self.night(), {})
        self.add_rows(12, outside="")
        self.obey(self.night()["dead_column"])
        self.add_rows(12, outside="")
        self.assertEqual(self.night(), {})

    def test_a_hold_outlasts_rows_that_can_be_learned_and_the_loss_of_the_model(self):
        self.begin()
        self.add_rows(12 * WEEK, 2.5)
        self.assertIn("worse_night", self.night())
        held = content(self.fleet.model("c"))
        self.new_logs(24 * WEEK, 2.5)
        self.assertIn("worse_night", self.night())
        self.assertEqual(content(self.fleet.model("c")), held)

        self.fleet.switch_off("c")
        for file in glob.glob(self.fleet.path("c", "model*")):
            os.remove(file)
        self.fleet.switch_on("c")
        wait_for("the report", lambda: "lost_hold" in self.problems(), 0.05)
        self.obey(self.night()["lost_hold"])
        self.assertNotIn("lost_hold", self.night())

    def test_repaired_rows_end_a_hold(self):
        self.begin()
        self.add_rows(12 * WEEK, 2.5)
        self.assertIn("worse_night", self.night())
        self.new_logs(24 * WEEK)
        self.assertEqual(self.night(), {})


if __name__ == "__main__":
    main()
