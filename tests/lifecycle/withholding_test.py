#!/usr/bin/python3
"""What a retraining may lose is not offered, and a board mends its model files; with real processes.

    tests/lifecycle/withholding_test.py build/dev"""

import os
import shutil
import sys

from processes import wait_for
from retrained_fleet import content, write
from retraining_test import SHORT_WAIT, TOO_SLOW, USELESS, WEAK, FleetCase, main, rows

ALL = {"round.agents": "3", "round.retrain_share": '"all"', **SHORT_WAIT}
RARE = "9,9,party\n" * 60


class Withholding(FleetCase):
    command = ("serve",)

    def health(self):
        return self.fleet.health()

    def test_a_run_without_a_board_is_withheld_until_all_boards_get_it(self):
        self.open("a", "b", "c")
        self.train(ALL)
        self.fleet.switch_off("c")
        write(self.fleet.log("b"), rows(1500, "b", wrong=0.6))
        text = self.train(ALL, code=USELESS)
        self.assertRegex(text, "trained without 'c'; missing: 'c'\n.*`signet forget c`\n$")
        self.assertEqual(self.states(), {"a": ("current", "1"), "b": ("current", "1")})
        wait_for("the present result", lambda: self.fleet.models()["b"]["accuracy"] < 0.7, 0.05)
        self.assertRegex(self.health()["text"], r"run 2 is withheld: it was trained without 'c'; missing: 'c'$")
        self.fleet.ask("deploy", "2", "a")
        self.assertEqual(self.fleet.decisions()["a"]["state"], "declined")
        self.assertEqual([one["problem"] for one in self.health()["problems"]], ["bad_run", "absent"])
        self.fleet.ask("deploy", "2")
        self.fleet.decisions()
        self.assertEqual([(one["problem"], one["boards"]) for one in self.health()["problems"]],
                         [("bad_run", []), ("absent", ["c"]), ("worse_night", ["b"]), ("declined", ["a"])])
        self.fleet.ask("forget", "c")
        write(self.fleet.log("b"), rows(1500, "b"))
        self.train(ALL)

    def test_a_board_that_is_lost_midway_or_pauses_throughout_is_absent(self):
        self.open("a", "b", "c")
        self.train(ALL)
        self.assertIn("it was trained without 'c'", self.train_and_lose("c", ALL))
        self.fleet.switch_on("c")
        self.fleet.restart("c", paused=True)
        self.assertIn("it was trained without 'c'; paused: 'c'", self.train(ALL, code=USELESS))
        self.assertEqual(self.states(), dict.fromkeys("abc", ("current", "1")))
        self.assertIn("the run lacked 'c' (paused)", self.train(ALL, {"round.withhold_days": "0"}))
        self.assertEqual(self.fleet.decisions()["c"]["offered"], "4")

    def test_the_model_in_use_is_scored_only_on_its_own_inputs(self):
        self.open("a")
        self.train()
        before = self.fleet.decisions()["a"]["accuracy"]
        self.train(TOO_SLOW, {"data.features": '[{ log = "u" }, "level"]'}, code=USELESS)
        self.fleet.await_boards()
        self.assertEqual(self.fleet.models()["a"]["accuracy"], before)

    def test_the_class_of_a_board_without_held_out_samples_is_guarded(self):
        self.open()
        for board, text in ("a", rows(1500, 1)), ("b", "u,level,state\n" + RARE):
            self.add(board, text=text)
        self.train()
        self.assertEqual([one["holdout_samples"] > 0 for one in self.fleet.ask("agents")["agents"]], [True, False])
        self.train()
        self.fleet.switch_off("b")
        self.assertIn("the class 'party' of 'b' is absent", self.train(SHORT_WAIT, code=USELESS))

    def test_a_run_without_evaluations_is_withheld_if_its_loss_has_risen(self):
        self.open("a")
        job = {"evaluate.holdout": "", "data.label": "", "data.targets": '["level"]', "data.features": '["u"]',
               "model.loss": '"mean_squared_error"'}
        self.train(job)
        text = self.train(job, WEAK, {"rate.controller": '"fixed"', "rate.value": "100"}, code=USELESS)
        self.assertIn("withheld: its training loss has risen", text)
        self.assertEqual(self.states(), {"a": ("current", "1")})

    def test_a_rare_class_is_kept_in_a_file_of_its_own(self):
        self.open()
        folder = os.path.dirname(self.fleet.log("a"))
        write(self.fleet.path("a", "agent.toml"),
              f'name = "a"\ncoordinator = "{self.fleet.address}"\ndata.path = "{folder}"\n')
        self.add("a", text=rows(1500, 1) + RARE)
        self.train()
        write(self.fleet.log("a"), rows(1500, 2))
        self.assertIn("Put the rows of the class back", self.train(code=USELESS))
        write(folder + "/rare.csv", "u,level,state\n" + RARE)
        self.train()
        self.assertIn("party", self.fleet.signet("predict", self.fleet.model("a"), folder + "/rare.csv").stdout)

    def test_the_first_run_after_a_restore_is_withheld(self):
        self.open("a")
        self.train()
        self.fleet.coordinator.stop()
        backup = content(self.fleet.path("signet.deployments"))
        self.fleet.serve()
        self.add("b", text=rows(600, 1) + RARE)
        self.train()
        self.fleet.switch_off("b")
        self.fleet.coordinator.stop()
        shutil.rmtree(self.fleet.path("runs", "2"))
        write(self.fleet.path("signet.deployments"), backup.decode())
        self.fleet.serve()
        self.assertIn("does not know the last model of 'a'", self.train(code=USELESS))
        self.fleet.ask("deploy", "3")
        self.train()

    def test_a_damaged_model_is_replaced(self):
        self.open("a")
        self.train()
        paths = own, copy = self.fleet.model("a"), self.fleet.path("a", "model.safetensors")
        sound = content(own)
        cut, zeros, headless = sound[:-9], sound[:-200] + bytes(200), bytes(64) + sound[64:]
        for damage in ({own: cut}, {copy: zeros}, {own: headless}, {copy: headless}, {own: zeros, copy: cut}):
            self.fleet.switch_off("a")
            for path, broken in damage.items():
                with open(path, "wb") as file:
                    file.write(broken)
            self.fleet.switch_on("a")
            wait_for("sound files", lambda: all(os.path.exists(one) and content(one) == sound for one in paths), 0.05)
        self.assertEqual(content(own + ".damaged"), zeros)


if __name__ == "__main__":
    sys.exit(main())
