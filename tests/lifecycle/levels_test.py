#!/usr/bin/python3
"""Pumps that differ and rest name each other's faults, night after night.

    tests/lifecycle/levels_test.py build/dev"""

import csv
import glob
import json
import os
import random
import shutil
import signal
import sys
import time
from datetime import datetime, timedelta
from unittest import mock

from processes import wait_for
from retrained_fleet import content, labels, write
from retraining_test import FleetCase, main

DAY = 1440
# The levels of vibration, current and pressure, and the share of the time in which the pump runs.
PUMPS = {"a": ((21, 30, 26), 0.3), "b": ((27, 24, 32), 0.6), "c": ((33, 36, 20), 0.9),
         "spare": ((15, 42, 38), 0.5), "broken": ((21, 30, 26), 1)}
TRAINED = "abc"
SHIFTS = {"normal": (0, 0, 0), "worn": (3, 0, 0), "dry": (0, 6, 0), "clog": (0, 0, 6)}  # in deviations


def table(pump, seed, states, label=None, has_labels=True):
    """With a `label`, all faults have that one."""
    (levels, running), dice = PUMPS[pump], random.Random(pump + seed)
    lines = ["time,vibration,amps,bar" + (",state" if has_labels else "")]
    for minute, state in enumerate(states):
        rests = state == "normal" and minute % 90 >= 90 * running
        values = (abs(dice.gauss(0, 0.2)) if rests else dice.gauss(level + shift, 1)
                  for level, shift in zip(levels, SHIFTS[state]))
        cells = [str(datetime(2026, 3, 1) + timedelta(minutes=minute)), *(f"{value:.2f}" for value in values)]
        lines.append(",".join(cells + [state if state == "normal" else label or state] * has_labels))
    return "\n".join(lines) + "\n"


class Levels(FleetCase):
    command = ("serve",)
    label = None

    def write_logs(self, days, episodes):
        """`episodes` has the pump and the fault of some days."""
        for pump in TRAINED:
            states = ["normal"] * (days * DAY)
            for day, (owner, fault) in episodes.items():
                if owner == pump:
                    states[day * DAY + 600:day * DAY + 640] = [fault] * 40
            write(self.fleet.log(pump), table(pump, "log", states, self.label))

    def begin(self, keys="", agent="", options=("--label", "state")):
        os.mkdir(self.fleet.path("boards"))
        for pump in TRAINED:
            self.fleet.switch_on(pump, agent)
            shutil.copy(self.fleet.log(pump), self.fleet.path("boards", pump + ".csv"))
        job = self.fleet.signet("init", "boards", "--name", "j", "--faults", *options).stdout
        write(self.fleet.path("job.toml"), job.replace("[model]\n", "[model]\n" + keys))

    def night(self):
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return self.fleet.decisions()

    def count_answers(self, pump, state, rows, answer):
        write(self.fleet.path("later.csv"), table(pump, "later " + state, [state] * rows, has_labels=False))
        predicted = self.fleet.signet("predict", self.fleet.model(pump), "later.csv").stdout
        return [row["class"] for row in csv.DictReader(predicted.splitlines())].count(answer)

    def check_pumps(self, pumps, fault):
        for pump in pumps:
            self.assertGreaterEqual(self.count_answers(pump, fault, 100, self.label or fault), 80, pump)
            self.assertGreaterEqual(self.count_answers(pump, "normal", 5000, "normal"), 4975, pump)

    def test_a_mild_fault_beside_a_plain_one_over_three_nights(self):
        self.label = "fault"
        self.open(keys=True)
        episodes = {3: ("a", "dry")}
        self.write_logs(20, episodes)
        self.begin()
        for day, episode in (None, None), (20, ("c", "worn")), (21, ("b", "clog")):
            if day:
                episodes[day] = episode
                self.write_logs(day + 1, episodes)
            decisions = self.night()
            self.assertEqual({model["state"] for model in decisions.values()}, {"current"}, decisions)
            # A fault after the first night may raise an alarm, but one that the first model has learned must not.
            problems = {one["problem"] for one in self.fleet.health()["problems"]}
            self.assertLessEqual(problems, {"unanswered_alarms"} if day else set())
            self.check_pumps(TRAINED, "dry")
        self.check_pumps(TRAINED, "clog")

    def test_a_continued_job_with_large_logs_and_boards_that_cannot_train(self):
        self.open()
        self.write_logs(70, {3: ("a", "dry"), 9: ("b", "clog")})
        self.begin('retrain = "continue"\n', 'data.memory = "1 MB"')
        self.night()
        self.assertTrue(glob.glob(self.fleet.path("c", "*cache*")))
        scale = labels(self.fleet.model("a"))["deviation"]

        write(self.fleet.log("spare"), table("spare", "log", ["normal"] * DAY, has_labels=False))
        write(self.fleet.log("broken"), table("broken", "log", ["clog"] * DAY))
        for pump in "spare", "broken":
            self.fleet.switch_on(pump)
        self.write_logs(75, {3: ("a", "dry"), 9: ("b", "clog"), 72: ("c", "dry")})
        decisions = self.night()
        self.assertIn("data.normal_class", decisions["broken"]["reason"])
        self.assertIn("0 samples of the normal class 'normal'", self.fleet.agents["broken"].text())
        self.check_pumps([*TRAINED, "spare"], "clog")
        for pump in *TRAINED, "spare":
            card = labels(self.fleet.model(pump))
            self.assertEqual(card["deviation"], scale)
            for found, level in zip(json.loads(card["mean"]), PUMPS[pump][0], strict=True):
                self.assertAlmostEqual(found, level, delta=0.2)

    def test_the_log_from_before_a_repair_teaches_as_a_board_of_its_own(self):
        """The pumps never rest, so that the repair moves the level by four deviations of the shared scale."""
        def begin_log(pump, days):
            write(self.fleet.log(pump), table(pump, "log", ["normal"] * days * DAY, has_labels=False))

        self.enterContext(mock.patch.dict(PUMPS, {pump: (PUMPS[pump][0], 1) for pump in TRAINED}))
        self.open(keys=True)
        for pump in "bc":
            begin_log(pump, 5)
        write(self.fleet.log("a"), table("a", "log", ["normal"] * 3000 + ["clog"] * 40 + ["normal"] * 3000,
                                         has_labels=False))
        write(self.fleet.path("a/data/log.labels"), "from,to,label\n2026-03-03 02:00,2026-03-03 02:40,clog\n")
        self.begin(options=())
        self.night()
        self.check_pumps(TRAINED, "clog")

        os.mkdir(self.fleet.path("a-old"))
        os.rename(self.fleet.path("a", "data"), self.fleet.path("a-old", "data"))
        PUMPS["a"] = ((21, 30, 22), 1)
        begin_log("a", 1)
        self.fleet.switch_on("a-old")
        decisions = self.night()
        self.assertEqual({(model["state"], model["id"]) for model in decisions.values()}, {("current", "2")}, decisions)
        self.check_pumps(TRAINED, "clog")
        self.assertEqual(self.fleet.health()["problems"], [])

        for age_days, expected in (4, ["no_new_data"]), (0, []):
            os.utime(self.fleet.log("a-old"), (time.time() - age_days * 86400,) * 2)
            self.fleet.switch_off("a-old")
            self.fleet.switch_on("a-old")
            wait_for(f"the problems {expected}",
                     lambda: [one["problem"] for one in self.fleet.health()["problems"]] == expected, 0.05)

    def test_a_board_in_another_unit_is_named_in_the_result_but_needs_no_attention(self):
        self.enterContext(mock.patch.dict(PUMPS, {pump: (PUMPS[pump][0], 1) for pump in TRAINED}))
        self.open()
        self.write_logs(3, {1: ("a", "dry")})
        header, *rows = (line.split(",") for line in content(self.fleet.log("c")).decode().splitlines())
        in_psi = [[*row[:3], f"{14.5 * float(row[3]):.1f}", row[4]] for row in rows]
        write(self.fleet.log("c"), "".join(",".join(row) + "\n" for row in [header, *in_psi]))
        self.begin()
        self.night()
        self.fleet.coordinator.stop(signal.SIGKILL)
        self.fleet.serve()
        self.assertIn("The values of 'bar' on 'c' are at least", " ".join(self.fleet.signet("status").stdout.split()))
        self.assertEqual(self.fleet.health()["problems"], [])

    def test_a_resumed_run_and_its_model_keep_the_levels_that_the_run_began_with(self):
        def levels():
            self.assertEqual(self.fleet.decisions()["a"]["state"], "current")
            return json.loads(labels(self.fleet.model("a"))["mean"])

        def begin_endless_run():
            self.fleet.await_boards()
            self.assertEqual(self.fleet.signet("start", "job.toml", "--rounds", "100000000").returncode, 0)
            wait_for("some rounds", lambda: self.fleet.ask("status")["state"] == "collecting"
                     and self.fleet.ask("status")["round"] > 100, 0.05)

        self.open()
        self.write_logs(3, {1: ("b", "clog")})
        self.begin()
        self.night()
        before = levels()
        begin_endless_run()
        self.fleet.signet("stop")
        rounds = json.loads(self.fleet.signet("status", "--json").stdout)["round"]
        self.fleet.switch_off("a")
        self.enterContext(mock.patch.dict(PUMPS, a=((21.5, 30, 26), 0.3)))
        self.write_logs(3, {1: ("b", "clog")})
        self.fleet.switch_on("a")
        done = self.fleet.signet("resume", "--rounds", str(rounds + 300))
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        wait_for("the model of the resumed run", lambda: self.fleet.models()["a"]["id"] == "2", 0.05)
        self.assertEqual(levels(), before)
        self.night()
        self.assertAlmostEqual(levels()[0], before[0] + 0.5, delta=0.02)

    def test_a_restart_in_mid_run_changes_no_bit(self):
        self.open()
        self.write_logs(5, {1: ("a", "dry"), 3: ("b", "clog")})
        self.begin()
        job = self.fleet.path("job.toml")
        with open(job, encoding="utf-8") as file:
            text = file.read()
        write(job, "round.deadline_min_s = 100\n" + text.replace('stop.early = "yes"', 'stop.early = "no"'))
        self.night()
        self.fleet.await_boards()
        started = self.fleet.begin("start", "job.toml")
        self.assertEqual(started.wait(), 0, started.communicate())
        wait_for("some rounds", lambda: 100 < self.fleet.ask("status").get("round", 0) < 1400)
        self.fleet.coordinator.stop(signal.SIGKILL)
        self.fleet.serve(waits=False)
        models = [self.fleet.path("runs", run, "j.safetensors") for run in "12"]
        wait_for("the second run", lambda: [run["good"] for run in self.fleet.ask("runs")["runs"]] == [True] * 2, 0.1)
        first, second = map(labels, models)
        self.assertEqual([second[key] for key in ("round", "digest", "deviation")],
                         [first[key] for key in ("round", "digest", "deviation")])


if __name__ == "__main__":
    sys.exit(main())
