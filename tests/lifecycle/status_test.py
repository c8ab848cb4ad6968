#!/usr/bin/python3
"""What the owner reads: stopped timers, rollbacks, retired jobs, and the width of a terminal.

    tests/lifecycle/status_test.py build/dev"""

import contextlib
import datetime
import os
import random
import re
import subprocess
import sys
import termios

from processes import clean_environment, wait_for
from retrained_fleet import content, write
from retraining_test import ENDLESS, FAILED, REGRESSION, SHORT_WAIT, USELESS, WEAK, FleetCase, main

WEEKLY = ("--overdue-after", "8d")
LIST_TIMERS = "systemctl list-timers --all 'signet-retrain@*'"


class Timers(FleetCase):
    command = ("serve",)

    def is_overdue_after(self, days):
        self.fleet.calendar.pass_days(days)
        return "overdue" in [one["problem"] for one in self.fleet.health()["problems"]]

    def restart_coordinator(self):
        self.fleet.coordinator.stop()
        self.fleet.serve()

    def test_the_age_is_saved_until_it_is_removed(self):
        self.open("a", moves_date=True)
        self.train()
        self.assertFalse(self.is_overdue_after(40))
        self.train(options=WEEKLY)
        self.assertFalse(self.is_overdue_after(7.9))
        self.train()
        self.restart_coordinator()
        self.assertFalse(self.is_overdue_after(7.9))
        self.assertTrue(self.is_overdue_after(0.2))
        self.assertRegex(self.fleet.signet("status").stdout, f"(?s)j needs attention.*{re.escape(LIST_TIMERS)}")
        self.train(options=("--overdue-after", "0"))
        self.assertFalse(self.is_overdue_after(40))

    def test_a_rollback_and_an_open_run_are_never_overdue(self):
        self.open("a", moves_date=True)
        for _ in range(2):
            self.train(options=WEEKLY)
        self.fleet.ask("deploy", "1", "--force")
        self.await_state("a", "current")
        self.restart_coordinator()
        self.assertFalse(self.is_overdue_after(40))
        self.assertIn("(run 2), but rolled back to run 1", self.fleet.health()["text"])
        self.write_job(ENDLESS)
        self.fleet.ask("start", "job.toml")
        self.assertFalse(self.is_overdue_after(9))
        self.refuses("is in progress", "retire", "j")
        self.fleet.ask("stop")
        wait_for("the job to be overdue", lambda: self.is_overdue_after(0), 0.1)

    def test_neither_a_trial_nor_a_declined_rollback_hides_a_stopped_timer(self):
        self.open("a", "b", moves_date=True)
        self.offer_weak(WEAK, {"round.agents": "2"})
        self.train({"round.agents": "2"}, options=WEEKLY)
        self.assertTrue(self.is_overdue_after(9))
        self.fleet.ask("deploy", "1")
        self.assertEqual(self.states(), dict.fromkeys("ab", ("declined", "2")))
        self.assertRegex(self.fleet.health()["text"], r"\(run 2\); no run has begun for 9 days$")
        for run, named in ("1", ", but rolled back to run 1 on 'b'"), ("2", ""):
            self.fleet.ask("deploy", run, "b", "--force")
            self.await_state("b", "current")
            self.assertIn(f"(run 2){named}; no run has begun", self.fleet.health()["text"])

    def test_a_retired_job_is_silent_and_returns_with_its_guards(self):
        needs_all = {"round.agents": "2", "round.retrain_share": '"all"', **SHORT_WAIT}
        self.open("a", "b", moves_date=True)
        self.train(needs_all, options=WEEKLY)
        self.train({"name": '"typo"', "data.label": '"stat"'}, SHORT_WAIT, code=FAILED)
        self.assertIn("`signet retire typo`", self.fleet.signet("status").stdout)
        model = content(self.fleet.model("a"))
        self.refuses("there is no job 'other'", "retire", "other")
        for job in "typo", "j":
            self.assertIn(LIST_TIMERS, self.fleet.signet("retire", job).stdout)
        self.restart_coordinator()
        self.assertEqual((self.fleet.ask("status")["jobs"], self.fleet.models()), ([], {}))
        self.assertEqual((len(self.fleet.ask("runs")["runs"]), content(self.fleet.model("a"))), (2, model))
        self.fleet.switch_off("b")
        self.assertIn("is withheld", self.train(needs_all, code=USELESS))
        self.assertFalse(self.is_overdue_after(9))


class Terminal(FleetCase):
    command = ("serve",)

    def screen(self, width, *arguments):
        ours, theirs = os.openpty()
        self.addCleanup(os.close, ours)
        termios.tcsetwinsize(theirs, (24, width))
        with subprocess.Popen([self.fleet.program("signet"), *arguments], cwd=self.fleet.folder, stdout=theirs,
                              env=clean_environment(self.fleet.folder, TERM="xterm")) as process:
            os.close(theirs)
            data = b""
            with contextlib.suppress(OSError):  # The program has closed the terminal.
                while piece := os.read(ours, 4096):
                    data += piece
        self.assertEqual(process.returncode, 0)
        return data.decode().replace("\r\n", "\n")

    def test_two_jobs_fit_one_screen(self):
        self.open("pump-house-north", "b")
        self.train({"round.agents": "2"})
        self.train(REGRESSION, {"name": '"levels"', "round.agents": "2"})
        self.fleet.switch_off("b")
        for command in "status", "runs", "models", "agents":
            for width in 40, 80, 120:
                text = self.screen(width, command)
                self.assertLessEqual(max(map(len, text.splitlines())), width, text)
                self.assertNotIn(self.fleet.path(), text)
        status = self.screen(80, "status")
        self.assertLessEqual(status.count("\n"), 22, status)
        self.assertRegex(status, r"(?s)^j: .*in use +run 1 on 2 boards\n +result [^\n]*trivial answer.*"
                                 r"\nlevels: .*in use +run 2 on 2 boards\n +result [^\n]*trivial answer")
        self.assertIn("pump-house-north", self.screen(80, "models"))
        full, piped = self.screen(80, "status", "--full"), self.fleet.signet("status").stdout
        self.assertIn(self.fleet.path(), piped)
        self.assertEqual(*([line[:12] for line in text.splitlines()] for text in (full, piped)))
        self.assertIn("the figures are those of run 2 of the job 'levels'", self.screen(80, "agents"))

    def test_a_result_has_false_alarms_teachers_and_new_classes(self):
        def log(seed, fault):
            """One row in fifteen has the fault, and one normal row in a hundred looks like it."""
            dice = random.Random(seed)
            states = [fault if row % 15 == 0 else "ok" for row in range(6000)]
            return "u,state\n" + "".join(
                f"{dice.gauss(centres[state if dice.random() > 0.01 else fault], 1):.4f},{state}\n" for state in states)

        centres = {"ok": 0, "leak": 20, "laek": -20}
        self.open()
        for board in "a", "b":
            self.add(board, text=log(board, "leak"))
        self.assertNotIn("new class", self.train({"round.agents": "2"}))
        write(self.fleet.log("b"), log("b", "laek"))
        self.fleet.await_boards()
        said = self.screen(40, "start", "job.toml", "--wait").split("\x1b[K")[-1]  # after the progress
        self.assertLessEqual(max(map(len, said.splitlines())), 40, said)

        (normal,) = [one for one in self.fleet.ask("status")["holdout_classes"] if one["name"] == "ok"]
        alarms = 1000 * (1 - normal["accuracy"])
        self.assertTrue(5 < alarms < 20, alarms)
        self.fleet.coordinator.stop()
        self.fleet.serve()
        for text in said, self.screen(80, "status"), self.fleet.signet("status").stdout:
            words = " ".join(text.split())
            self.assertIn(f"{alarms:.1f} in 1,000 held-out samples of 'ok'", words)
            self.assertRegex(words, r"'l..k': recall 100.0 %, measured on 1 board|'ok': recall 9.\.. %, measured on 2")
            self.assertIn("'laek', which the last good run lacked", words)
        self.assertNotIn("new class", self.train({"round.agents": "2"}))

    def test_a_marked_fault_is_reported_as_learned_until_it_is_not(self):
        def at(minute):
            return datetime.datetime(2026, 3, 1) + datetime.timedelta(minutes=minute)

        def log(board, level, clogged=()):
            dice = random.Random(board)
            return "time,flow\n" + "".join(f"{at(row)},{dice.gauss(level + 12 * (row in clogged), 1):.2f}\n"
                                           for row in range(4 * 1440))

        def mark(first, end):
            write(os.path.splitext(self.fleet.log("a"))[0] + ".labels", f"from,to,label\n{at(first)},{at(end)},clog\n")

        job = {"data.label": "", "data.normal_class": '"normal"', "data.classes": '"gather"',
               "data.features": '["flow"]', "data.normalise": '"level"', "round.agents": "2", "evaluate.every": "10",
               "stop.target_accuracy": "0.9"}
        self.open()
        self.add("a", text=log("a", 20, range(1000, 1080)))
        self.add("b", text=log("b", 30))
        mark(800, 1300)  # generously
        said = self.train(job)
        self.assertRegex(said, r"(?s)^run 1 is done: false alarms in \d of 2,\d{3} held-out samples of 'normal'.*"
                               r"weakest class is 'clog'.*The model finds [12]?\d % .*generous ends.*unmarked faults")
        self.assertIn("The run ignores stop.target_accuracy", said)
        self.assertEqual(self.fleet.ask("status")["round"], 200)
        self.fleet.coordinator.stop()
        self.fleet.serve()
        for command in ["status"], ["runs"], ["runs", "1"], ["models"], ["agents"]:
            text = self.screen(120, *command)
            self.assertIn("false alarms", text)
            self.assertNotRegex(text, r"(?i)untested|trivial|100\.0+ %")
        self.assertIn("TRIVIAL", self.fleet.signet("runs").stdout)

        mark(300, 380)  # a wrong time
        said = self.train(job, code=USELESS)
        self.assertRegex(said, r"(?s)has not learned 'clog'.*run 2 gave no useful model.*Unmarked faults")


if __name__ == "__main__":
    sys.exit(main())
