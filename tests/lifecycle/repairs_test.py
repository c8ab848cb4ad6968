#!/usr/bin/python3
"""The owner marks a fault once. Repairs, new set points, drift and rotated logs do not take it from the fleet.

    tests/lifecycle/repairs_test.py build/dev"""

import glob
import gzip
import os
import re
from unittest import mock

from alarms_test import DAY, LEVELS
from laptop_test import LaptopCase
from processes import wait_for
from retrained_fleet import content, write
from retraining_test import main


class RepairCase(LaptopCase):
    def setUp(self):
        super().setUp()
        self.enterContext(mock.patch.dict(LEVELS))

    def move(self, board, flow, bar):
        own = LEVELS[board]
        LEVELS[board] = (own[0] + flow, own[1] + bar, own[2])

    def problems(self):
        return {one["problem"]: one for one in self.fleet.health()["problems"]}

    def repair_east(self):
        """The repair of a second clog takes the readings away from those of a clog."""
        self.night()
        self.mark("east", *self.east.run(60, "clog"), "clog")
        self.move("east", 5, -5)


class Eras(RepairCase):
    def test_a_repair_keeps_the_fault_known_night_after_night(self):
        self.begin()
        self.repair_east()
        for days in 2, 7:
            for pump in self.pumps.values():
                pump.run(days * DAY)
            self.night()
            self.check_knowledge(f"{days} more days after the repair")
            self.await_watcher("east")
            self.assertEqual(self.board("east")["unanswered"], 0)
            self.assertLessEqual(self.fleet.models()["east"]["alarms"]["unanswered_in_1000"], 2)

    def test_a_dismissed_set_point_is_learned_and_so_is_the_return_from_it(self):
        self.begin()
        self.night()
        for step in 5, -5:
            self.move("west", -step, step)
            self.mark("west", *self.west.run(2 * DAY), "normal")
            self.night()
            self.check_knowledge(f"after a step of {step}")


class ErasOfWindows(RepairCase):
    window = 8

    def test_a_repair_keeps_the_fault_known(self):
        self.begin()
        self.repair_east()
        for pump in self.pumps.values():
            pump.run(5 * DAY)
        self.night()
        self.check_knowledge("after the repair")


class Drift(RepairCase):
    def test_a_drift_that_hides_the_fault_is_reported_until_its_level_is_accepted(self):
        self.begin(step_minutes=10, rows=3000)
        self.night()
        for _ in range(6):
            self.move("west", 1, -1)
            self.west.run(200)
        for days in 8, 6:
            self.west.run(144 * days)
            self.night()
            drift = wait_for("the report", lambda: self.problems().get("drift"), 0.05)
            self.assertRegex(drift["text"], "^a drift may hide faults: '(bar|flow)' on 'west'$")
        self.paste(drift["command"])
        wait_for("the mark", lambda: self.marks("west") == [("normal", "taken")], 0.05)
        self.night()
        self.check_knowledge("after the mark")
        wait_for("the end of the report", lambda: "drift" not in self.problems(), 0.05)


class KeptRows(RepairCase):
    def kept(self):
        return glob.glob(self.fleet.path("east", "model.faults", "*"))

    def samples(self):
        return {one["name"]: one["samples"] for one in self.fleet.ask("agents")["agents"]}["east"]

    def test_a_fault_outlasts_its_file_counts_once_and_goes_with_its_mark(self):
        self.begin()
        self.east.run(3 * DAY)
        leak = self.east.run(120, "leak")
        self.mark("east", *leak, "leak")
        self.move("east", 5, -5)
        self.east.rotate()
        rotated = self.east.path + ".1"
        with gzip.open(rotated + ".gz", "wb") as file:
            file.write(content(rotated))
        os.remove(rotated)
        self.east.run(6 * DAY)
        for _ in range(2):
            self.night()
            self.assertEqual(len(self.kept()), 2)
        whole = self.samples()
        self.assertTrue(10 * DAY < whole <= 12 * DAY + 120, whole)

        os.remove(rotated + ".gz")
        self.fleet.restart("east")
        self.night()
        self.check_knowledge("after the rotation")
        self.assertGreaterEqual(self.named("west", "leak", "leak"), 170)
        self.assertLess(self.samples(), whole)

        self.mark("east", leak[0], "--withdraw")
        wait_for("the deletion", lambda: len(self.kept()) == 1, 0.05)


class Continued(RepairCase):
    def test_a_job_continues_its_model_only_while_the_marks_stay(self):
        self.begin()
        job = content(self.fleet.path("job.toml")).decode()
        write(self.fleet.path("job.toml"), re.sub(r"(?m)^\[model\]", '[model]\nretrain = "continue"', job))
        continued = []
        for has_clog in False, False, True, False:
            self.west.run(300)
            if has_clog:
                self.mark("west", *self.west.run(60, "clog"), "clog")
            self.night()
            continued.append(bool(self.fleet.ask("status").get("continued")))
        self.assertEqual(continued, [False, True, False, True])


if __name__ == "__main__":
    main()
