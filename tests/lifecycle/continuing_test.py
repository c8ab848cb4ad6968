#!/usr/bin/python3
"""A retraining continues the last good model, unless there is a reason for a new one.

    tests/lifecycle/continuing_test.py build/dev"""

import re
import sys

from processes import wait_for
from retrained_fleet import content, write
from retraining_test import FleetCase, main, rows

CONTINUES = {"model.retrain": '"continue"', "stop.rounds": "300", "training.adapt": '"yes"'}


class Continuing(FleetCase):
    command = ("serve",)

    def rounds(self, *changes, options=()):
        self.train(CONTINUES, *changes, options=options)
        return self.fleet.ask("status")["round"]

    def test_each_reason_for_a_new_model(self):
        self.open("a", "b", keys=True)
        self.assertEqual([self.rounds(), self.rounds(options=("--seed", "2"))], [300, 100])
        self.assertEqual(content(self.fleet.path("runs/2/continued.model")), content(self.fleet.path("runs/1/offered")))
        self.assertIn("training.weight_decay = 0.001", self.fleet.signet("runs", "2", "--job").stdout)
        self.assertEqual([self.rounds(options=("--fresh",)), self.rounds()], [300, 100])
        self.fleet.ask("revoke", "b")
        self.fleet.switch_off("b")
        self.assertEqual([self.rounds(), self.rounds()], [300, 100])
        for log in rows(1500, 1, classes=4), rows(1500, 1, classes=4, extra=True):
            write(self.fleet.log("a"), log)
            self.assertEqual(self.rounds(), 300)
        write(self.fleet.log("a"), rows(3000, 1, classes=4, extra=True))
        self.assertEqual([self.rounds(), self.rounds()], [100, 300])
        self.assertEqual(self.rounds({"evaluate.holdout": "0.3"}), 300)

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


if __name__ == "__main__":
    sys.exit(main())
