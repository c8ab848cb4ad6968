#!/usr/bin/python3
"""Offers of models, `signet models`, `deploy` and `start --wait`, with real processes.

    tests/lifecycle/retraining_test.py build/dev"""

import glob
import json
import os
import random
import shutil
import signal
import sys
import tempfile
import unittest

from lifecycle_test import become_ordinary_user, copy_programs
from processes import Daemon, wait_for
from retrained_fleet import RetrainedFleet, content, labels, write

REFUSED, FAILED, STOPPED, USELESS = 7, 8, 10, 12
CLASSES = ["empty", "quiet", "busy", "party"]
JOB = {"name": '"j"', "data.format": '"csv"', "data.label": '"state"', "round.agents": "1", "stop.rounds": "200",
       "evaluate.holdout": "0.2", "state.durability": '"snapshot"',
       "model.layers": '[{ type = "dense", units = 16 }, { type = "relu" }, { type = "dense" }]'}
# A linear model cannot follow the rings, but finds the innermost or outermost one by the level.
WEAK = {"model.layers": '[{ type = "dense" }]'}
DEEP = '[{ type = "dense", units = 16 }, { type = "dense", units = 16 }, { type = "dense" }]'
ENDLESS = {"stop.rounds": "100000000"}
# For runs whose wait for a board has to end. The other boards still have time to reconnect, and miss no round.
SHORT_WAIT = {"round.wait_s": "6", "round.silence_s": "6", "round.deadline_min_s": "30"}
REGRESSION = {"data.label": "", "data.features": '["u"]', "data.targets": '["level"]',
              "model.loss": '"mean_absolute_error"'}
TOO_SLOW = {"rate.controller": '"fixed"', "rate.value": "1e-9"}


def rows(count, seed, classes=3, extra=False, wrong=0.0):
    """The class follows from |u|; `level` only hints at it."""
    dice = random.Random(seed)
    lines = ["u,level,state" + (",extra" if extra else "")]
    for _ in range(count):
        state = dice.randrange(classes)
        u, level = dice.choice((-1, 1)) * (state + dice.random()), state + dice.gauss(0, 1)
        label = dice.randrange(classes) if dice.random() < wrong else state
        lines.append(f"{u:.4f},{level:.4f},{CLASSES[label]}" + (f",{u * u:.4f}" if extra else ""))
    return "\n".join(lines) + "\n"


class FleetCase(unittest.TestCase):
    folder = ""
    command = ("run",)

    def open(self, *boards, configuration="", keys=False, agent="", moves_date=False):
        self.fleet = RetrainedFleet(self.folder, tempfile.mkdtemp(dir=self.folder), configuration, keys, self.command,
                                    moves_date)
        self.addCleanup(self.fleet.close)
        self.fleet.serve()
        for board in boards:
            self.add(board, agent)

    def add(self, board, agent="", text=None):
        write(self.fleet.log(board), text or rows(1500, board))
        self.fleet.switch_on(board, agent)

    def write_job(self, *changes, file="job.toml"):
        job = dict(JOB)
        for change in changes:
            job.update(change)
        write(self.fleet.path(file), "".join(f"{key} = {value}\n" for key, value in job.items() if value))

    def train(self, *changes, code=0, options=()):
        self.write_job(*changes)
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait", *options)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def offer_weak(self, *changes):
        """A much weaker model may have lost a class, and then reaches the boards only by `deploy`.
        Otherwise they decline it."""
        self.write_job(*changes)
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait")
        if "is withheld" in done.stdout:
            self.fleet.ask("deploy", self.fleet.ask("status")["id"])
        elif done.returncode != 0:
            self.assertIn("is done, but the boards have declined its model", done.stdout)
        self.fleet.decisions()

    def train_and_lose(self, board, changes):
        """Switches the board off after its first vote. Until then, its slow link keeps the run from ending."""
        def has_voted():
            status = self.fleet.ask("status")
            return status["state"] == "collecting" and status["round"] > 0

        self.fleet.restart(board, delay_s=0.1)
        self.write_job(changes, {"stop.rounds": "1000", "round.deadline_min_s": "30"})
        self.fleet.await_boards()
        with self.fleet.begin("start", "job.toml", "--wait") as waiting:
            wait_for("rounds", has_voted, 0.05)
            self.fleet.switch_off(board)
            return waiting.stdout.read()

    def states(self, job="j"):
        return {board: (model["state"], model["id"]) for board, model in self.fleet.decisions(job).items()}

    def refuses(self, text, *arguments):
        done = self.fleet.signet(*arguments)
        self.assertEqual(done.returncode, REFUSED)
        self.assertIn(text, done.stderr)

    def await_state(self, board, state):
        wait_for(f"{board} to be {state}", lambda: self.fleet.models().get(board, {}).get("state") == state, 0.05)
        return self.fleet.models()[board]


class Retraining(FleetCase):
    def test_a_better_model_is_taken_a_worse_one_declined_and_there_is_a_way_back(self):
        self.open("a", "b", keys=True)
        adapts = {"training.adapt": '"yes"'}
        self.assertIn("its model is in use on 'a', 'b'", self.train(WEAK, adapts))
        weak = content(self.fleet.model("a"))
        self.train(adapts)
        self.assertEqual(self.states(), {"a": ("current", "2"), "b": ("current", "2")})
        good = content(self.fleet.model("a"))
        self.assertEqual(content(self.fleet.path("a", "model.safetensors")), good)
        offered = labels(self.fleet.path("runs/2/offered"))
        self.assertEqual(labels(self.fleet.model("a"))["adapted_from"], offered["digest"])

        self.offer_weak(WEAK, adapts)
        self.assertEqual(content(self.fleet.model("a")), good)
        self.assertGreater(self.fleet.models()["a"]["accuracy"], 0.9)
        table = self.fleet.signet("models").stdout
        self.assertRegex(table, r"j +a +2 +\S+ \S+ +9\d\.\d % +declined run 3 +connected")
        self.assertRegex(table, r"a, run 3: it is worse .* "
                                r"[4-7]\d\.\d % against the old model's 9\d\.\d % on \d+0 held-out samples")

        self.add("late")
        self.assertEqual(self.await_state("late", "declined")["id"], "2")
        self.assertIn("adapted_from", labels(self.fleet.model("late")))

        self.fleet.ask("deploy", "1")
        self.assertEqual(self.states()["a"], ("declined", "2"))
        write(self.fleet.log("a"), "the log is broken\n")
        self.fleet.ask("deploy", "1", "a", "--force")
        self.assertEqual(self.states(), {"a": ("current", "1"), "b": ("declined", "2"), "late": ("declined", "2")})
        self.assertEqual(content(self.fleet.model("a")), weak)

        before = self.fleet.models()
        self.fleet.coordinator.stop()
        self.assertEqual(self.fleet.models(), before)
        self.fleet.serve()
        self.fleet.await_boards()
        self.assertEqual(self.fleet.models(), before)

    def test_a_stopped_useless_or_failed_run_replaces_nothing(self):
        self.open("a", agent="model.every_s = 0.1")
        self.train()
        newest = self.fleet.path("a", "model.safetensors")
        good = content(newest)
        for name in ('"j"', '"other"'):
            self.write_job(ENDLESS, TOO_SLOW, {"name": name})
            self.fleet.await_boards()
            with self.fleet.begin("start", "job.toml", "--wait") as waiting:
                wait_for("rounds", lambda: self.fleet.ask("status")["state"] == "collecting")
                wait_for("rounds", lambda: self.fleet.ask("status")["training_s"] > 0.5)
                self.fleet.ask("stop")
                self.assertEqual(waiting.wait(), STOPPED)
        wait_for("the file of the other job", lambda: os.path.exists(self.fleet.model("a", "other.training")), 0.05)
        self.assertFalse(os.path.exists(self.fleet.model("a", "other")))
        write(self.fleet.log("a"), rows(1500, 1, wrong=1))
        self.fleet.agents["a"].kill()
        self.assertIn("not clearly better than the trivial answer", self.train(code=USELESS))
        self.train({"rate.controller": '"fixed"', "rate.value": "1000", "data.normalise": '"feature"',
                    "model.layers": DEEP}, code=FAILED)
        self.fleet.await_boards()
        self.assertEqual((content(self.fleet.model("a")), content(newest)), (good, good))
        self.assertEqual(self.states(), {"a": ("current", "1")})
        self.assertEqual([run["good"] for run in self.fleet.ask("runs")["runs"]], [True, False, False, False, False])

    def test_a_start_says_what_its_run_waits_for(self):
        self.open()
        self.write_job()
        with self.fleet.begin("start", "job.toml", "--wait") as waiting:
            self.assertIn("run 1 has started", waiting.stderr.readline())
            self.assertRegex(waiting.stderr.readline(), r"run 1: waiting for \d more agent")
            self.fleet.ask("stop")
            self.assertEqual(waiting.wait(), STOPPED)

    def test_run_gives_its_boards_the_best_model_and_compares_the_next(self):
        fleet = self.fleet = RetrainedFleet(self.folder, tempfile.mkdtemp(dir=self.folder))
        write(fleet.log("a"), rows(60, 1, wrong=0.5))
        write(fleet.path("test.csv"), rows(1000, 2))

        def run(*changes):
            self.write_job({"evaluate.holdout": "", "evaluate.every": "20"}, *changes)
            agent = Daemon(fleet.agent_command("a"), fleet.path("a"), fleet.path("logs/a"),
                           STATE_DIRECTORY=fleet.path("a"))
            Daemon([fleet.program("signet-coordinator"), "run", "job.toml", "--fresh", "--data", "test.csv", "--config",
                    "coordinator.toml"], fleet.folder, fleet.path("logs/coordinator")).end()
            agent.end()
            return labels(fleet.model("a"))["digest"]

        best = run({"stop.rounds": "1500", "training.weight_decay": "0",
                    "model.layers": JOB["model.layers"].replace("16", "128")})
        self.assertEqual(best, labels(fleet.path("j.best.safetensors"))["digest"])
        self.assertEqual(json.loads(fleet.signet("status", "--json").stdout)["test_accuracy"],
                         float(labels(fleet.path("j.best.safetensors"))["test_accuracy"]))
        self.assertRegex(fleet.signet("status").stdout, r"result of +\S*j.best.safetensors\n")
        self.assertRegex(fleet.signet("runs").stdout, r"j.best.safetensors\n")
        self.assertRegex(fleet.ask("runs")["runs"][0]["model"], r"j.safetensors$")
        write(fleet.log("a"), rows(29, 1))
        self.assertEqual(run(WEAK), best)

    def test_bad_input_leaves_the_model_in_use(self):
        self.open("a")
        self.train(WEAK)
        self.fleet.switch_off("a")
        self.fleet.ask("forget", "a")
        self.add("b")
        self.train()
        offered = self.fleet.path("runs/2/offered")
        whole, weak = content(offered), content(self.fleet.model("a"))
        flipped = whole[:-1] + bytes([whole[-1] ^ 1])
        for damaged, reason in ((flipped, "the file is damaged"), (whole[:-9], "is cut off")):
            with open(offered, "wb") as file:
                file.write(damaged)
            self.fleet.switch_on("a")
            wait_for(reason, lambda: reason in self.fleet.models()["a"]["reason"], 0.05)
            self.assertIn(reason, self.fleet.agents["a"].text())
            self.fleet.switch_off("a")
        self.assertEqual(content(self.fleet.model("a")), weak)

        self.fleet.ask("deploy", "2")
        os.chmod(self.fleet.path("a"), 0o555)
        self.fleet.switch_on("a")
        self.assertIn("cannot write its model file", self.await_state("a", "failed")["reason"])
        os.chmod(self.fleet.path("a"), 0o755)
        self.assertEqual(self.await_state("a", "current")["id"], "2")

        self.refuses("there is no board 'c'", "deploy", "2", "c")
        shutil.rmtree(self.fleet.path("runs/1"))
        self.refuses("there is no run 1", "deploy", "1", "--force")

    def test_a_power_cut_during_the_swap_is_repaired(self):
        self.open("a")
        self.train(WEAK)
        newest, decisions = self.fleet.path("a", "model.safetensors"), self.fleet.path("a", "model.offers")
        before = {path: content(path) for path in (newest, decisions)}
        self.train()
        self.fleet.switch_off("a")
        for path, data in {**before, newest + ".new-1-0": b"half a model"}.items():
            with open(path, "wb") as file:
                file.write(data)
        self.fleet.switch_on("a")
        wait_for("the copy", lambda: content(newest) == content(self.fleet.model("a")))
        self.assertEqual(self.await_state("a", "current")["id"], "2")
        self.train()
        self.assertFalse(os.path.exists(newest + ".new-1-0"))

        self.fleet.switch_off("a")
        for path in glob.glob(self.fleet.path("a", "*.safetensors")):
            os.remove(path)
        self.fleet.switch_on("a")
        wait_for("the model to come back", lambda: os.path.exists(newest))

    def test_a_start_during_another_run_waits_even_across_a_restart(self):
        self.open("a")
        self.write_job(ENDLESS, file="long.toml")
        self.write_job()
        self.write_job({"name": '"k"'}, file="other.toml")
        self.fleet.await_boards()
        with self.fleet.begin("start", "long.toml", "--wait") as long:
            wait_for("rounds", lambda: self.fleet.ask("status")["round"] > 0)
            self.refuses("run 1 is in progress", "start", "job.toml")
            with self.fleet.begin("start", "job.toml", "--wait", "--timeout-s", "2") as one, \
                    self.fleet.begin("start", "other.toml", "--wait", "--timeout-s", "2") as other:
                for waiting in (one, other):
                    self.assertIn("waiting for another run", waiting.stderr.readline())
                self.fleet.coordinator.kill()
                wait_for("the restart", lambda: len(self.fleet.coordinator.starts) == 2)
                self.fleet.await_coordinator()
                self.fleet.ask("stop")
                self.assertEqual([waiting.wait() for waiting in (long, one, other)], [STOPPED, 0, 0])
        self.assertEqual({self.states(job)["a"] for job in "jk"}, {("current", "2"), ("current", "3")})

    def test_runs_and_replaced_models_do_not_fill_the_disks(self):
        self.open("a", "b", configuration="keep_runs = 2")
        self.train(WEAK)
        self.fleet.switch_off("b")
        self.fleet.ask("forget", "b")
        earlier = self.fleet.path("a", "model.j.2025-01-01-000000.safetensors")
        shutil.copy(self.fleet.path("runs/1/offered"), earlier)
        os.utime(earlier, (0, 0))
        for _ in range(8):
            self.train({"training.adapt": '"yes"'})
        self.assertEqual([run["id"] for run in self.fleet.ask("runs")["runs"]], ["1", "8", "9"])
        self.assertEqual(sorted(os.listdir(self.fleet.path("runs"))), ["1", "8", "9", "active", "last"])
        self.assertEqual(len(glob.glob(self.fleet.path("a", "*.safetensors"))), 2 + 5 + 1)
        self.assertLessEqual(len(glob.glob(self.fleet.path("a", "*.reference"))), 1 + 5)
        self.assertTrue(os.path.exists(earlier))

    def test_a_private_board_decides_and_does_not_tell(self):
        self.open("a")
        self.train()
        self.add("private", "privacy.epsilon_max = 10")
        self.await_state("private", "private")
        self.offer_weak(WEAK)
        hidden = self.fleet.decisions()["private"]
        self.assertEqual({key: value for key, value in hidden.items() if value},
                         {"job": "j", "state": "private", "offered": "2"})
        self.assertEqual(labels(self.fleet.model("private"))["run"], self.fleet.models()["a"]["run"])
        self.assertIn("the model of run 2 is declined", self.fleet.agents["private"].text())

    def test_an_endless_run_renews_the_model_after_a_comparison(self):
        self.open("a", agent="model.every_s = 0.2")
        self.train()
        first = labels(self.fleet.model("a"))["run"]
        self.write_job(ENDLESS, WEAK, {"rate.horizon": '"open"'})
        self.fleet.ask("start", "job.toml")
        wait_for("comparisons", lambda: self.fleet.agents["a"].text().count("is declined: it is worse") > 2, 0.05)
        self.fleet.ask("stop")
        self.assertEqual(labels(self.fleet.model("a"))["run"], first)
        self.write_job(ENDLESS, {"rate.horizon": '"open"'})
        self.fleet.ask("start", "job.toml")
        wait_for("the new model", lambda: labels(self.fleet.model("a"))["run"] != first, 0.05)
        taken = labels(self.fleet.model("a"))["round"]
        wait_for("its renewal", lambda: labels(self.fleet.model("a"))["round"] != taken, 0.05)

    def test_models_are_compared_without_a_holdout_and_with_other_columns(self):
        self.open("a")
        self.train({"evaluate.holdout": ""})
        write(self.fleet.log("a"), rows(749, 1))
        self.assertIn("its model is declined by 'a'", self.train({"evaluate.holdout": ""}))
        self.assertIn("only 749 samples against the old model's 1500", self.await_state("a", "declined")["reason"])
        write(self.fleet.log("a"), rows(750, 1))
        self.train()
        self.assertEqual(self.states(), {"a": ("current", "3")})
        self.offer_weak({"data.features": '["level"]'})
        self.assertIn("held-out samples", self.await_state("a", "declined")["reason"])
        write(self.fleet.log("a"), rows(1500, 2, extra=True))
        self.train()
        self.assertEqual(self.states(), {"a": ("current", "5")})
        self.train({"data.label": "", "data.targets": '["extra"]', "data.ignore": '["state"]',
                    "model.loss": '"mean_squared_error"'})
        self.assertIn("another task", self.await_state("a", "current")["reason"])

    def test_a_model_that_follows_a_lasting_change_is_taken_once_the_owner_accepts_it(self):
        """Two thirds of the second log are from before the change, and there the old model is exact."""
        dice = random.Random(1)
        lines = ["time,u,y\n"]
        for minute in range(240 * 60):
            u = dice.gauss(0, 1)
            time = f"2025-01-{1 + minute // 1440:02} {minute // 60 % 24:02}:{minute % 60:02}"
            lines.append(f"{time},{u:.3f},{u if minute < 80 * 60 else -u:.3f}\n")
        job = {**WEAK, "data.label": "", "data.targets": '["y"]', "data.features": '["u"]', "data.stretch": '"1h"',
               "model.loss": '"mean_squared_error"'}
        self.open()
        self.add("a", text="".join(lines[:1 + 80 * 60]))
        self.train(job)
        write(self.fleet.log("a"), "".join(lines[:1 + 120 * 60]))
        self.assertIn("a much worse night than the last good one: 'a'", self.train(job, code=USELESS))
        write(self.fleet.log("a"), "".join(lines))
        self.assertIn("a much worse night than the last good one: 'a'", self.train(job, code=USELESS))
        self.fleet.ask("deploy", "3", "--force")
        self.assertEqual(self.states(), {"a": ("current", "3")})
        self.train(job)
        self.assertTrue(self.fleet.health()["healthy"], self.fleet.health()["text"])

    def test_a_board_prints_the_balanced_accuracy_by_which_it_decides(self):
        self.open("a")
        for _ in range(2):
            said = self.train({"training.balance_classes": '"yes"'})
        run, model = self.fleet.ask("runs", "2")["runs"][0], self.await_state("a", "current")
        self.assertIn(f"is done: {100 * run['balanced_accuracy']:.2f} % balanced", said)
        self.assertAlmostEqual(run["trivial_balanced_accuracy"], 1 / 3)
        figure = f"{100 * model['balanced_accuracy']:.1f} %"
        self.assertIn(f"a balanced accuracy of {figure} against", model["reason"])
        self.assertIn(f"{figure} balanced", self.fleet.signet("models").stdout)
        self.assertRegex(self.fleet.signet("status").stdout, r"test result .* % balanced.*\n.*test accuracy")

    def spoil_unit(self, board):
        header, *lines = rows(1500, 3).splitlines()
        write(self.fleet.log(board), "\n".join([header, *(line.replace(",", "e4,", 1) for line in lines)]) + "\n")

    def test_an_outvoted_board_keeps_its_model_across_a_restart_until_a_deployment(self):
        self.open("a", "b", "c")
        self.train(REGRESSION)
        self.spoil_unit("b")
        self.fleet.restart("a", delay_s=0.02)
        self.write_job(REGRESSION, {"round.agents": "3", "state.durability": ""})
        self.fleet.await_boards()
        with self.fleet.begin("start", "job.toml", "--wait") as waiting:
            wait_for("rounds", lambda: (now := self.fleet.ask("status"))["id"] == "2" and now["round"] > 0)
            self.fleet.coordinator.kill()
            said = waiting.stdout.read()
        self.assertIn("odd data: 'b' (new models are held back)", said)
        self.assertEqual(self.states()["b"], ("held_back", "1"))
        self.assertRegex(self.fleet.signet("models").stdout, r"j +b +1 .*run 2 is held back")
        self.fleet.ask("deploy", "2", "b")
        self.assertIn(self.states()["b"], [("current", "2"), ("declined", "1")])
        self.assertNotIn("held back", self.fleet.health()["text"])

    def test_odd_data_only_warn_in_a_classifier(self):
        self.open("a", "b", "c")
        self.train()
        self.spoil_unit("b")
        self.assertRegex(self.train(), "odd data: 'b'[;\n]")
        self.assertIn(self.states()["b"], [("current", "2"), ("declined", "1")])

    def test_a_short_log_does_not_keep_a_model_of_another_unit(self):
        def train(count, unit, spread=1.0, offset=2.0):
            values = [row * 7 % 100 / 100 * spread for row in range(count)]
            write(self.fleet.log("a"), "u,y\n" + "".join(f"{u:.4f},{unit * (offset + u):.4f}\n" for u in values))
            self.train({"evaluate.holdout": "", "data.label": "", "data.targets": '["y"]',
                        "model.loss": '"mean_absolute_error"'})
            return self.states()["a"]

        self.open("a")
        self.assertEqual(train(1500, 1000), ("current", "1"))
        self.assertEqual(train(300, 1000), ("declined", "1"))
        self.assertEqual(train(300, 1000, spread=0.02, offset=2.1), ("declined", "1"), "a quiet log")
        self.assertEqual(train(300, 1), ("current", "4"))

    def test_a_wrong_unit_does_not_hide_behind_a_larger_board(self):
        """No board is 50 times as large as the next one."""
        def loads(size):
            dice = random.Random(size)
            return "time,kw\n" + "".join(f"2025-01-{1 + hour // 24:02} {hour % 24:02}:00,"
                                         f"{size * (hour % 24 + dice.gauss(0, 1)):.3f}\n" for hour in range(28 * 24))

        def train(job):
            write(self.fleet.path("job.toml"), job)
            self.fleet.await_boards()
            done = self.fleet.signet("start", "job.toml", "--wait", "--agents", "4", "--rounds", "100")
            self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
            return done.stdout

        def errors():
            """Of the networks of the boards whose logs stay sound."""
            return [self.fleet.ask("evaluate", self.fleet.model(board), self.fleet.log(board))["mean_error"]
                    for board in "bcd"]

        self.open()
        for board, size in zip("abcd", (1, 2, 3, 40)):
            self.add(board, text=loads(size))
        job = self.fleet.signet("init", self.fleet.log("a"), "--name", "j", "--forecast", "kw", "--ahead", "1h").stdout
        self.assertNotIn("odd data", train(job))
        before = errors()
        write(self.fleet.log("a"), loads(1000))
        self.assertRegex(train(job), "needs attention: .*; odd data: 'a'[;\n]")
        for old, new in zip(before, errors(), strict=True):
            self.assertLess(new, 1.25 * old)
        self.assertNotEqual(self.states()["a"][0], "held_back")  # The last house that heats is as far.
        self.assertRegex(self.fleet.signet("agents").stdout, r"\na .*its values vary far more")
        self.assertNotIn("odd data", train(job.replace("[data]\n", '[data]\nnormalise = "board"\n')))
        self.assertEqual(self.fleet.decisions()["a"]["offered"], "3")

    def test_a_blended_forecast_is_offered_although_the_trivial_answer_beats_it(self):
        """No model beats the last value of a random walk."""
        dice, level, lines = random.Random(1), 0.0, ["time,kw"]
        for hour in range(28 * 24):
            level += dice.gauss(0, 1)
            lines.append(f"2025-01-{1 + hour // 24:02} {hour % 24:02}:00,{level:.3f}")
        self.open()
        self.add("a", text="\n".join(lines) + "\n")
        job = self.fleet.signet("init", self.fleet.log("a"), "--name", "j", "--forecast", "kw", "--ahead", "1h").stdout
        write(self.fleet.path("job.toml"), job)
        done = self.fleet.signet("start", "job.toml", "--wait", "--agents", "1", "--rounds", "100")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertIn("It can still be used, because its forecasts are blended", done.stdout)
        self.fleet.coordinator.stop()
        self.fleet.serve()
        status = self.fleet.ask("status")
        self.assertIn(status["quality"]["verdict"], ("no_better", "hardly_better"))
        self.assertEqual(status["model_outcome"], "useful")
        self.assertEqual(content(status["offered_model"]), content(self.fleet.path("runs/1/offered")))
        self.assertEqual(self.states(), {"a": ("current", "1")})
        self.assertTrue(self.fleet.health()["healthy"])
        exported = self.fleet.signet("export", self.fleet.model("a"), "--to", "m.onnx")
        self.assertIn("ONNX does not blend", exported.stderr)

    def test_only_a_much_higher_live_error_needs_attention(self):
        self.open("a")
        self.train()
        os.makedirs(self.fleet.path("a", "live"))
        for error, is_healthy in (0.7, True), (0.8, False):
            write(self.fleet.path("a", "live", "model.j.error"),
                  f'{{"error": {error}, "trivial_error": 0.5, "count": 48, "until_s": 1}}\n')
            self.fleet.restart("a")
            wait_for("the live error", lambda: self.fleet.models()["a"]["live_error"] == error)
            health = self.fleet.health()
            self.assertEqual([one["problem"] for one in health["problems"]], ["inaccurate"])
            self.assertEqual((health["healthy"], "trivial" not in health["text"]), (is_healthy, is_healthy))

    def test_a_class_that_was_given_up_does_not_count_in_the_comparison(self):
        self.open("a")
        self.add("b", text=rows(1500, 1, classes=4))
        self.train()
        self.fleet.switch_off("b")
        self.assertIn("which only this board had", self.fleet.signet("forget", "b").stdout)
        self.train()
        self.fleet.switch_on("b")
        self.assertRegex(self.fleet.decisions()["b"]["reason"], r"an accuracy of (9\d|100)\.\d % against")

    def test_a_useless_first_run_leaves_no_model_in_use_until_it_is_deployed(self):
        self.open()
        self.add("a", text=rows(1500, "a", wrong=1))
        self.assertIn("no earlier model on the boards is replaced", self.train(TOO_SLOW, code=USELESS))
        wait_for("the run's file", lambda: os.path.exists(self.fleet.model("a", "j.training")))
        self.assertEqual(glob.glob(self.fleet.path("a", "*.safetensors")), [self.fleet.model("a", "j.training")])
        self.assertEqual(self.fleet.models(), {})
        self.fleet.ask("deploy", "1")
        self.assertEqual(self.states(), {"a": ("current", "1")})

    def test_a_board_without_labels_takes_what_the_others_have_not_declined(self):
        self.open("a")
        self.add("unlabelled", text="u,level\n1,2\n")
        for changes, state in (([WEAK], ("current", "1")), ([], ("current", "2")), ([WEAK], ("declined", "2"))):
            self.offer_weak(*changes)
            self.assertEqual(self.states()["unlabelled"], state)

    def test_each_board_completes_a_model_with_its_scale_or_its_layers(self):
        self.open("a", "b")
        write(self.fleet.path("test.csv"), rows(500, 9))
        local = {"name": '"local"', "data.classes": '["empty", "quiet", "busy"]', "stop.rounds": "400",
                 "model.layers": JOB["model.layers"].replace('"dense" }', '"dense", trainable = "local" }')}
        for _ in range(2):
            self.train(local, {"seed": "3"})
            self.train({"data.normalise": '"board"'})
        self.add("late")
        self.assertEqual(self.states(), {board: ("current", "4") for board in ("a", "b", "late")})
        self.assertEqual(self.states("local"), {"a": ("current", "3"), "b": ("current", "3"), "late": ("declined", "")})
        for model in (self.fleet.model("late"), self.fleet.model("a", "local")):
            self.assertGreater(self.fleet.ask("evaluate", model, "test.csv")["accuracy"], 0.85)

    def test_the_live_error_of_a_forecast_is_reported_unless_the_board_is_private(self):
        self.open("a")
        self.train()
        self.fleet.switch_off("a")
        for board, agent in (("a", ""), ("private", "privacy.epsilon_max = 10")):
            os.makedirs(self.fleet.path(board, "live"))
            write(self.fleet.path(board, "live", "model.j.error"),
                  '{"error": 0.25, "trivial_error": 0.5, "count": 48, "until_s": 1}\n')
            self.add(board, agent)
        self.assertIsNone(self.await_state("private", "private")["live_error"])
        wait_for("the live error", lambda: self.fleet.models()["a"]["live_forecasts"] == 48)
        self.assertRegex(self.fleet.signet("models").stdout, r"j +a +1 .* 0\.25 \(trivial 0\.5\) +current")

    def test_a_run_just_after_a_restart_waits_for_the_boards(self):
        self.open("a")
        self.add("slow", text=rows(1500, 1, classes=4))
        self.train()
        starts = self.fleet.agents["slow"].starts
        wait_for("the agent's next process, as the first one ends with its run", lambda: len(starts) == 2)
        self.fleet.await_boards()
        slow = starts[-1]
        slow.freeze()
        self.fleet.coordinator.stop()
        self.fleet.serve(waits=False)
        self.fleet.ask("start", "job.toml")
        wait_for("the other board", lambda: self.fleet.ask("status")["agents_ready"] == 1, 0.05)
        slow.thaw()
        wait_for("the end", lambda: self.fleet.ask("status")["state"] == "done", 0.05)
        self.assertIn("party", labels(self.fleet.path("runs/2/j.safetensors"))["classes"])

    def test_an_idle_board_gets_offers_under_a_new_name_and_is_missed_when_it_ends(self):
        self.open("a", keys=True)
        self.train()
        self.offer_weak(WEAK)
        self.fleet.await_boards()
        self.fleet.ask("rename", "a", "b")
        self.fleet.ask("deploy", "2", "b", "--force")
        self.assertEqual(self.await_state("b", "current")["id"], "2")
        self.fleet.agents.pop("a").stop(signal.SIGKILL)
        wait_for("the board to be gone", lambda: self.fleet.ask("status")["agents_live"] == 0, 0.1)

    def test_a_holdout_of_one_class_is_untested_and_its_model_is_offered(self):
        self.open()
        self.add("a", text="time,u,state\n" + "".join(
            f"{1746093600 + i},{i % 7 + 20 * (i < 60)},{'clog' if i < 60 else 'ok'}\n" for i in range(3000)))
        self.assertRegex(self.train({"data.stretch": '"84s"', "data.features": '["u"]', "data.time_column": '"time"'}),
                         "(?s)is done: untested.*in use on 'a'.*does not test 'clog'")
        self.fleet.coordinator.stop()
        for command in "runs", "status":
            self.assertIn("untested", self.fleet.signet(command).stdout)

    def test_a_damaged_file_of_offers_is_put_aside(self):
        self.open("a")
        self.train()
        self.fleet.coordinator.stop(signal.SIGKILL)
        write(self.fleet.path("signet.deployments"), "{")
        self.assertIn("is damaged", self.fleet.signet("runs").stderr)
        self.fleet.serve()
        self.assertIn("`signet deploy` to offer a model again", self.fleet.coordinator.text())
        self.assertEqual(self.await_state("a", "current")["id"], "1")


def main():
    FleetCase.folder = folder = tempfile.mkdtemp(prefix="signet-retraining-")
    try:
        copy_programs(sys.argv.pop(1), folder)
        become_ordinary_user(folder)
        return 0 if unittest.main(exit=False).result.wasSuccessful() else 1
    finally:
        if "SIGNET_KEEP" not in os.environ:
            shutil.rmtree(folder)


if __name__ == "__main__":
    sys.exit(main())
