#!/usr/bin/python3
"""A retraining continues the last good model, unless there is a reason for a new one.

    tests/lifecycle/continuing_test.py build/dev"""

import math
import random
import re
import struct
import sys

from processes import wait_for
from retrained_fleet import content, labels, write
from retraining_test import FleetCase, main, rows

CONTINUES = {"model.retrain": '"continue"', "stop.rounds": "300", "training.adapt": '"yes"'}

REGRESSION = {"data.label": "", "data.targets": '["y"]', "model.loss": '"mean_squared_error"', "training.adapt": ""}


def table(count, seed, row, header="a,b,y"):
    dice = random.Random(seed)
    return header + "\n" + "".join(",".join(f"{cell:.3f}" if cell != "" else "" for cell in row(dice)) + "\n"
                                   for _ in range(count))


def with_scale(scale):
    """The column b is empty for None."""
    def row(dice):
        a, b = dice.gauss(0, 1), dice.gauss(0, 1)
        return a, "" if scale is None else b * scale, a + b + dice.gauss(0, 0.1)
    return row


class Continuing(FleetCase):
    command = ("serve",)

    def rounds(self, *changes, options=()):
        self.train(CONTINUES, *changes, options=options)
        return self.fleet.ask("status")["round"]

    def test_each_reason_for_a_new_model(self):
        self.open("a", "b", keys=True)
        self.assertEqual([self.rounds(), self.rounds(options=("--seed", "2"))], [300, 100])
        self.assertEqual(content(self.fleet.path("runs/2/continued.model")), content(self.fleet.path("runs/1/offered")))
        self.assertRegex(self.fleet.signet("runs").stdout, r"\n2 .* 100 after run 1 ")
        self.assertEqual(self.fleet.ask("status")["continued"], "1")
        write(self.fleet.path("printed.toml"), self.fleet.signet("runs", "2", "--job").stdout)
        self.assertIn(b"training.weight_decay = 0.001", content(self.fleet.path("printed.toml")))
        self.fleet.ask("start", "printed.toml", "--wait")
        self.assertEqual(self.rounds(options=("--fresh",)), 300)
        self.fleet.ask("rename", "a", "attic")
        self.fleet.ask("rename", "attic", "a")
        self.assertEqual(self.rounds(), 100)
        self.fleet.ask("revoke", "b")
        self.fleet.switch_off("b")
        self.assertEqual([self.rounds(), self.rounds()], [300, 100])
        for log in rows(1500, 1, classes=4), rows(1500, 1, classes=4, extra=True):
            write(self.fleet.log("a"), log)
            self.assertEqual(self.rounds(), 300)
        write(self.fleet.log("a"), rows(3000, 1, classes=4, extra=True))
        self.assertEqual([self.rounds(), self.rounds()], [100, 300])
        self.assertEqual(self.rounds({"evaluate.holdout": "0.3"}), 300)

    def test_a_new_model_is_trained_at_once_when_a_scale_has_moved(self):
        self.open("a")
        for scale, rounds in (None, 300), (None, 100), (1, 300), (5, 100), (1000, 300), (1, 300):
            write(self.fleet.log("a"), table(1500, 1, with_scale(scale)))
            self.assertEqual(self.rounds(REGRESSION), rounds, scale)
        self.assertEqual(self.fleet.coordinator.text().count("a new model: the scale of 'b' has moved"), 3)
        self.assertEqual([run["continued"] for run in self.fleet.ask("runs")["runs"]], ["", "1", "", "3", "", ""])
        self.assertLess(self.fleet.ask("evaluate", self.fleet.model("a"), self.fleet.log("a"))["mean_error"], 0.12)

    def test_the_starting_model_stays_if_later_rounds_only_learn_noise(self):
        def row(dice):
            inputs = [dice.gauss(0, 1) for _ in range(16)]
            return *inputs, 2 * inputs[0] + dice.gauss(0, 1)

        self.open()
        self.add("a", text=table(2000, 1, row, ",".join("abcdefghijklmnopy")))
        wide = {"model.layers": '[{ type = "dense", units = 64 }, { type = "relu" }, { type = "dense" }]'}
        results = []
        for seed in "1234":
            self.rounds(REGRESSION, wide, options=("--seed", seed))
            status = self.fleet.ask("status")
            self.assertEqual((status["jobs"][0]["healthy"], status["quality"]["warnings"]), (True, []))
            results.append((status["quality"]["loss"], labels(self.fleet.model("a"))["digest"]))
        losses = [loss for loss, _ in results]
        self.assertEqual(losses, sorted(losses, reverse=True))
        self.assertLess(len(set(results)), len(results))

    def test_a_new_fault_outside_the_held_out_samples_is_learned(self):
        self.open("a", "b")
        shared = {"training.adapt": ""}
        self.rounds(shared)
        # Equal rows are held out together, and these are not.
        write(self.fleet.log("b"), rows(1500, "b") + "9,9,empty\n" * 60)
        write(self.fleet.path("fault.csv"), "u,level\n9,9\n")
        self.assertIn("busy", self.fleet.signet("predict", self.fleet.model("a"), "fault.csv").stdout)
        self.fleet.await_boards()
        # The boards compare only on held-out samples, so they may decline the model.
        self.assertIn("run 2 is done", self.fleet.signet("start", "job.toml", "--wait").stdout)
        self.assertEqual(self.fleet.ask("status")["round"], 100)
        self.assertIn("empty", self.fleet.signet("predict", "runs/2/offered", "fault.csv").stdout)

    def test_rotated_votes_keep_their_batch_and_a_tenth_of_the_step(self):
        self.open("a", "b")
        rotated = {"vote.feedback": '"rotated"', "stop.rounds": "25", "training.batch": "32", "training.adapt": ""}
        self.assertEqual([self.rounds(rotated), self.rounds(rotated)], [25, 25])
        job = self.fleet.signet("runs", "2", "--job").stdout
        self.assertIn("training.batch = 32\n", job)
        self.assertIn("training.weight_decay = 0.001", job)
        status = self.fleet.ask("status")
        self.assertEqual((status["continued"], status["rule"]), ("1", "rotated votes"))
        self.assertTrue(status["jobs"][0]["healthy"])
        start = struct.unpack("<99f", content(self.fleet.path("runs/2/continued.model"))[-4 * 99:])
        size = max(math.hypot(*start) / 99 ** 0.5, 1.4 / 99 ** 0.25)
        # The last of K rounds has 1 / K of the step.
        self.assertAlmostEqual(status["rate"] / (size / 25 ** 0.5 / 25), 0.1, 4)

    def test_a_continued_run_keeps_its_rule_and_survives_a_kill(self):
        self.open()
        for board, lacking in ("a", "empty"), ("b", "busy"):
            self.add(board, text=re.sub(f".*{lacking}\n", "", rows(1500, board)))
        self.assertEqual([self.rounds(), self.rounds()], [300, 100])
        self.assertIn('vote.feedback = "carry"', self.fleet.signet("runs", "2", "--job").stdout)
        self.fleet.ask("resume", "2", "--rounds", "3000")
        wait_for("rounds", lambda: self.fleet.ask("status")["round"] > 100, 0.01)
        self.fleet.coordinator.kill()
        self.fleet.await_coordinator()
        wait_for("the end", lambda: self.fleet.ask("status")["state"] == "done", 0.1)
        self.assertEqual(self.fleet.ask("status")["round"], 3000)

    def test_boards_get_a_whitened_model_as_it_was_evaluated_and_can_continue_it(self):
        self.open()
        for board in "a", "b":
            self.add(board, text=rows(1500, board, extra=True))
        whitened = {"data.normalise": '"whiten"', "training.adapt": ""}
        for number, rounds in enumerate((300, 100), 1):
            self.assertEqual(self.rounds(whitened), rounds)
            for model in f"runs/{number}/offered", self.fleet.model("a"):
                self.assertGreater(self.fleet.ask("evaluate", model, self.fleet.log("a"))["accuracy"], 0.95)
        self.assertNotIn("not whitened", self.fleet.coordinator.text())

    def test_a_planned_early_end_survives_a_kill(self):
        self.open()
        self.add("a", text=rows(6000, 1, wrong=0.3))
        self.write_job({"stop.rounds": "1000000", "stop.early": '"yes"', "evaluate.every": "1000"})
        self.fleet.ask("start", "job.toml")
        wait_for("the plan", lambda: "has stopped improving" in self.fleet.coordinator.text(), 0.01)
        planned = int(re.search(r"ends after (\d+)", self.fleet.coordinator.text())[1])
        self.fleet.coordinator.kill()
        self.fleet.await_coordinator()
        wait_for("the end", lambda: self.fleet.ask("status")["state"] == "done", 0.1)
        self.assertEqual(self.fleet.ask("status")["round"], planned)
        self.assertIn(f"{planned} rounds done; ended early, because", self.fleet.signet("status").stdout)


if __name__ == "__main__":
    sys.exit(main())
