#!/usr/bin/python3
"""The printed result is that of the offered model, and an anomaly model learns no fault.

    tests/lifecycle/figures_test.py build/dev"""

import datetime
import json
import math
import os
import random
import re
import sys

from retrained_fleet import content, labels, write
from retraining_test import FAILED, FleetCase, main, rows
from year_world import START, World, job_of, write_log


def fan_log(seed, count, hot=(), loud=(), noise=1):
    """A row a minute, with a daily cycle. The rows `hot` and `loud` have faults."""
    dice = random.Random(seed)
    lines = ["time,rpm,celsius,noise"]
    for row in range(count):
        load = math.sin(2 * math.pi * row / 1440)
        lines.append(f"{START + datetime.timedelta(minutes=row)},{dice.gauss(900 - 200 * abs(load), 8):.0f},"
                     f"{dice.gauss(35 + 5 * load + 40 * (row in hot), 0.3):.2f},"
                     f"{noise * dice.gauss(6 + 9 * (row in loud), 1):.4g}")
    return "\n".join(lines) + "\n"


class Figures(FleetCase):
    command = ("serve",)

    def init(self, kind, *options):
        job = self.fleet.signet("init", self.fleet.log("a"), "--name", "j", *options).stdout
        write(self.fleet.path("job.toml"), "round.agents = 1\n" + re.sub(r"(?m)^round.agents.*", "", job_of(kind, job)))
        return job

    def start(self, *options, code=0):
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait", *options)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def simulate(self, boards):
        done = self.fleet.signet("simulate", "job.toml", "--boards", boards, "--json", "report.json")
        self.assertEqual(done.returncode, 0, done.stderr)
        return json.loads(content(self.fleet.path("report.json")))["quality"]

    def test_all_figures_are_those_of_the_offered_model(self):
        self.open(keys=True)
        log = [row for week in range(5) for row in World("regression", 2).rows("small", week)]
        write_log(self.fleet.log("a"), log[:672])
        self.assertIn('stretch = "24h"', self.init("regression", "--target", "y"))
        self.fleet.switch_on("a")
        printed = self.start("--rounds", "1500")
        offered, in_use = labels(self.fleet.path("runs/1/offered")), self.fleet.decisions()["a"]
        error = float(offered["test_mean_error"])
        self.assertLess(int(offered["round"]), 1500)
        self.assertIn(f"the run chooses the model of round {offered['round']}, because it has the best result",
                      self.fleet.coordinator.text())
        self.assertIn(f"mean error {in_use['mean_error']:.4g} y, adapted", printed)
        for _ in "before", "after a restart":
            status, run = self.fleet.ask("status"), self.fleet.ask("runs", "1")["runs"][0]
            self.assertEqual(status["quality"]["evaluated_round"], int(offered["round"]))
            for figure in status["test_mean_error"], run["mean_error"], run["boards"][0]["mean_error"]:
                self.assertAlmostEqual(figure, error)
            self.assertAlmostEqual(status["quality"]["adapted_mean_error"], in_use["mean_error"], places=4)
            self.fleet.coordinator.stop()
            self.fleet.serve()

        write_log(self.fleet.path("all.csv"), log)
        write_log(self.fleet.path("later.csv"), log[672:])
        whole, later = (self.fleet.ask("evaluate", self.fleet.model("a"), name) for name in ("all.csv", "later.csv"))
        self.assertEqual((whole["trained_samples"], later["trained_samples"], later["warnings"]), (672, 0, []))
        self.assertIn("672 of 840 samples are from the time that the model was trained on", whole["warnings"][0])
        self.assertAlmostEqual(whole["new_samples"]["mean_error"], later["mean_error"], places=5)

    def test_unrelated_slow_sensors_get_a_warning(self):
        self.open()
        dice, values, log = random.Random(1), [0] * 4, []
        for row in range(4032):
            values = [0.99 * value + dice.gauss(0, 0.14) for value in values]
            log.append([START + datetime.timedelta(minutes=5 * row), *values])
        write_log(self.fleet.log("a"), log)
        self.assertIn('stretch = "12h"', self.init("regression", "--target", "y"))
        self.assertIn("no better than the trivial answer", " ".join(self.simulate("a/data")["warnings"]))

    def test_a_simulation_of_small_boards_has_a_result(self):
        self.open()
        os.mkdir(self.fleet.path("boards"))
        for board in "abc":
            write(self.fleet.path("boards", board + ".csv"), rows(50, board))
        self.write_job({"evaluate.holdout": "0.1"})
        quality = self.simulate("boards")
        self.assertGreater(quality["accuracy"], 0.7)
        self.assertIn("The result is rough", quality["warnings"][-1])

    def test_a_fault_is_left_out_and_a_lasting_change_needs_the_user(self):
        self.open(keys=True)
        world = World("anomalies", 1)
        log = [row for week in range(3) for row in world.rows("a", week, faults=False)]

        def flagged(of_fault):
            later = world.rows("a", 20)
            write_log(self.fleet.path("later.csv"), later)
            lines = self.fleet.signet("predict", self.fleet.model("a"), "later.csv", "--json").stdout.splitlines()
            found = [json.loads(line)["anomaly"] for line, row in zip(lines, later) if bool(row[5]) == of_fault]
            return sum(found) / len(found)

        write_log(self.fleet.log("a"), log)
        self.init("anomalies", "--anomalies")
        self.fleet.switch_on("a")
        self.start()
        write_log(self.fleet.log("a"), log + world.rows("a", 3))
        self.assertNotIn("--new-normal", self.start())
        self.assertRegex(self.fleet.signet("models").stdout, "a: [4-7] % of its rows are anomalies")
        self.assertRegex(self.fleet.agents["a"].text(), "the training leaves out [4-7] % of the rows")
        self.fleet.ask("deploy", "2", "--force")
        self.assertEqual(self.states(), {"a": ("current", "2")})
        self.assertEqual(flagged(1), 1)

        world.drift(True)
        changed = world.rows("a", 3, faults=False) + world.rows("a", 4, faults=False)
        write_log(self.fleet.log("a"), log + changed)
        self.assertIn("a lasting anomaly: 'a'", self.start())
        self.assertGreater(flagged(0), 0.15)
        write_log(self.fleet.log("a"), changed)
        self.assertIn("--new-normal", self.start(code=FAILED))
        self.fleet.ask("deploy", "3", "a", "--new-normal")
        self.assertEqual(self.fleet.decisions()["a"]["left_out_percent"], 0)
        self.assertNotRegex(self.start(), "lasting anomaly|are anomalies")
        self.assertEqual(flagged(1), 1)
        self.assertLess(flagged(0), 0.1)

    def flagged(self, board, text):
        write(self.fleet.path("later.csv"), text)
        lines = self.fleet.signet("predict", self.fleet.model(board), "later.csv", "--json").stdout.splitlines()
        return sum(json.loads(line)["anomaly"] for line in lines) / len(lines)

    def train_on(self, **logs):
        self.open(keys=True)
        for board, text in logs.items():
            write(self.fleet.log(board), text)
            self.fleet.switch_on(board)
        self.init("anomalies", "--anomalies")
        self.start()

    def test_a_new_board_learns_its_day_and_then_leaves_out_faults(self):
        self.train_on(a=fan_log("a", 1500))
        # The board b trains on its first rows, and c is only given a model.
        write(self.fleet.log("b"), fan_log("b", 40))
        self.fleet.switch_on("b")
        self.start()
        write(self.fleet.log("c"), fan_log("c", 230))
        self.fleet.switch_on("c")
        self.fleet.decisions()
        for board in "bc":
            self.assertGreater(self.flagged(board, fan_log("later", 1440)), 0.2)
            write(self.fleet.log(board), fan_log(board, 1500))
        self.assertNotIn("--new-normal", self.start())
        for board in "bc":
            self.assertEqual(self.fleet.decisions()[board]["left_out_percent"], 0)
            self.assertLess(self.flagged(board, fan_log("later", 1440)), 0.05)
            write(self.fleet.log(board), fan_log(board, 2000, hot=range(1600, 1800)))
        self.start()
        for board in "bc":
            self.assertGreaterEqual(self.fleet.decisions()[board]["left_out_percent"], 10)

    def test_a_dismissed_anomaly_is_learned_and_another_one_is_not(self):
        self.train_on(a=fan_log("a", 1500))
        write(self.fleet.log("a"), fan_log("a", 3000, hot=range(1600, 2400), loud=range(2600, 2800)))
        start, end = (START + datetime.timedelta(minutes=row) for row in (1600, 2400))
        write(self.fleet.path("a", "data", "log.labels"), f"from,to,label\n{start},{end},normal\n")
        self.assertGreater(self.flagged("a", fan_log("later", 100, hot=range(100))), 0.8)
        self.start()
        self.assertLess(self.flagged("a", fan_log("later", 100, hot=range(100))), 0.1)
        self.assertGreater(self.flagged("a", fan_log("later", 100, loud=range(100))), 0.8)

    def test_a_job_with_new_logarithms_is_not_judged_by_the_old_model(self):
        self.train_on(a=fan_log("a", 1500))
        job = content(self.fleet.path("job.toml")).decode()
        write(self.fleet.path("job.toml"), job.replace('"rpm"', '{ log = "rpm" }'))
        self.start()
        self.assertEqual(self.states(), {"a": ("current", "2")})
        self.assertEqual(self.fleet.decisions()["a"]["left_out_percent"], 0)

    def test_odd_data_hold_back_no_model_with_a_baseline(self):
        self.train_on(a=fan_log("a", 400), b=fan_log("b", 400), c=fan_log("c", 400), d=fan_log("d", 400, noise=1e-8))
        self.assertIn("odd data: 'd'", self.start())
        self.assertEqual(self.states(), dict.fromkeys("abcd", ("current", "2")))

    def test_a_sensor_stays_dead_after_its_last_value_has_left_the_log(self):
        def write_days(path, days, dead_from):
            dice = random.Random(days.start)
            write(path, "time,bar,flow\n" + "".join(
                f"{START + datetime.timedelta(minutes=10 * row)},"
                f"{'' if row >= 144 * dead_from else round(dice.gauss(6, 0.1), 2)},{dice.gauss(40, 1):.1f}\n"
                for row in range(144 * days.start, 144 * days.stop)))

        def normal_rows():
            lines = self.fleet.signet("predict", self.fleet.model("a"), "later.csv", "--json").stdout.splitlines()
            return sum(json.loads(line)["anomaly"] == 0 for line in lines)

        self.open(keys=True)
        write_days(self.fleet.path("later.csv"), range(30, 31), 0)
        write_days(self.fleet.log("a"), range(7), 7)
        self.init("anomalies", "--anomalies")
        self.fleet.switch_on("a")
        self.start()
        for run, first in enumerate((5, 10, 15), 2):
            write_days(self.fleet.log("a"), range(first, first + 7), 7)
            self.fleet.await_boards()
            self.fleet.signet("start", "job.toml", "--wait")
            self.fleet.ask("deploy", str(run), "--force")
            self.assertEqual(self.states(), {"a": ("current", str(run))})
            self.assertLess(normal_rows(), 10)
        self.fleet.ask("deploy", "4", "a", "--new-normal")
        self.fleet.decisions()
        self.assertGreater(normal_rows(), 130)


if __name__ == "__main__":
    sys.exit(main())
