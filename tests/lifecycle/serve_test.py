#!/usr/bin/python3
"""`signet-coordinator serve` and the commands start, stop, resume and runs, with real processes.

    tests/lifecycle/serve_test.py build/dev"""

import glob
import json
import os
import re
import shutil
import signal
import sqlite3
import sys
import tempfile
import time
import unittest
from contextlib import closing
from dataclasses import replace

from fleet import Fleet, write_text
from lifecycle_test import become_ordinary_user, copy_programs
from model_files import read_model
from plan import BoardPlan, Job, Plan
from processes import wait_for
from served import Served

JOB = Job("softmax_cross_entropy", "holdout", window=0, gathers=True, local=False, endless=False, start="")
BOARDS = [BoardPlan(name, "service", keep=0, reads="file", swaps_columns=False, pauses=False)
          for name in ("attic", "cellar")]
CONFIGURATION, DATA, REFUSED = 3, 4, 7
UP, DOWN = "bytes_up_per_agent", "bytes_down_per_agent"


def without_sizes(job: Job) -> str:
    text = re.sub(r"model\.input = .*\n", "", job.text(len(BOARDS)))
    return text.replace('units = 3, ', '')


class Serve(unittest.TestCase):
    folder: str

    def setUp(self) -> None:
        self.fleet = Fleet(Plan(1, JOB, BOARDS, []), os.path.join(self.folder, self.id()[-30:]), self.folder)
        self.addCleanup(self.fleet.__exit__)
        self.served = Served(self.fleet)
        self.served.begin()
        self.fleet.enrol_boards(self.served.control)

    def numbers(self) -> list[str]:
        return sorted(set(os.listdir(os.path.join(self.fleet.home, "runs"))) - {"active", "last"})

    def states(self) -> dict[str, str]:
        return {agent["name"]: agent["state"] for agent in self.served.ask("agents")["agents"]}

    def await_decisions(self) -> None:
        def states() -> set[str]:
            return {model["state"] for board in self.served.ask("models")["boards"] for model in board["models"]}

        wait_for("the boards' decisions", lambda: "pending" not in states(), 0.1)

    def test_boards_wait_without_a_job(self) -> None:
        self.served.await_idle("idle")
        self.assertEqual(self.states(), {"attic": "idle", "cellar": "idle"})
        self.assertEqual(self.served.ask("runs"), {"runs": []})
        self.assertIn("signet start JOB", self.served.command("status").stdout)
        self.served.refuses(REFUSED, "no run is in progress", "stop")
        self.served.refuses(REFUSED, "there is no run to resume", "resume")
        self.served.refuses(REFUSED, "there is no run 5", "resume", "5")
        self.served.refuses(2, "there is no run '5'", "runs", "5")
        self.served.ask("rename", "attic", "roof")
        self.fleet.boards[1].agent.end(signal.SIGKILL)
        wait_for("the board to be missed", lambda: self.states() == {"roof": "idle", "cellar": "absent"}, 0.2)

    def test_a_wrong_job_or_a_second_start_disturbs_nothing(self) -> None:
        self.served.start(JOB, "--rounds", "6")
        before = self.served.await_idle("done")
        text = JOB.text(len(BOARDS))
        self.served.write_job(text + "training.bach = 3\n")
        self.served.refuses(CONFIGURATION, "training.bach", "start", "job.toml")
        self.served.write_job(text + 'model.start = "gone.safetensors"\n')
        self.served.refuses(CONFIGURATION, "gone.safetensors", "start", "job.toml")
        self.served.write_job(text + 'model.start = "test/test.csv"\n')
        self.served.refuses(REFUSED, "model.start: test/test.csv", "start", "job.toml")
        self.served.write_job(text)
        self.served.refuses(DATA, "missing.csv", "start", "job.toml", "--data", "missing.csv")
        other = os.path.join(self.served.desk, "other.csv")
        write_text(other, "a,b\n1,2\n")
        self.served.refuses(REFUSED, other, "start", "job.toml", "--data", "other.csv")
        self.served.refuses(REFUSED, "set --rounds to more than 6", "resume")
        self.served.refuses(REFUSED, "has done 6 rounds", "resume", "--rounds", "6")
        ageing = {"uptime_s": 0, "jobs": [], "bytes_up": 0, "bytes_down": 0, UP: 0, DOWN: 0}
        self.assertEqual({**self.served.ask("status"), **ageing}, {**before, **ageing})
        self.assertEqual(self.numbers(), ["1"])

        self.served.start(JOB)
        run = self.served.await_rounds()["run"]
        self.served.write_job(text)
        self.served.refuses(REFUSED, "run 2 is in progress", "start", "job.toml")
        self.served.refuses(REFUSED, "run 2 is in progress", "resume", "1")
        self.assertEqual(self.served.await_rounds()["run"], run)
        self.assertEqual(self.numbers(), ["1", "2"])

    def test_a_killed_coordinator_continues_from_its_own_copies(self) -> None:
        job = replace(JOB, evaluation="test data", start="starts/foreign.safetensors")
        self.served.start(job, "--rounds", "40")
        undisturbed = self.served.await_idle("done")
        self.served.start(job, "--rounds", "40")
        self.served.await_status("some rounds", id="2", round=5)
        self.served.restart(signal.SIGKILL)
        status = self.served.await_status("the end", id="2", state="done")
        self.assertEqual(status["round"], 40)
        self.assertEqual(status["test_loss"], undisturbed["test_loss"])
        self.assertEqual(sum(map(sum, status["confusion"])), 60)

    def test_results_by_board_and_class_stay(self) -> None:
        self.served.start(JOB, "--rounds", "12")
        first = self.served.await_idle("done")
        self.served.start(replace(JOB, rate=0.01), "--rounds", "9")
        self.served.await_status("the end", id="2", state="done")
        self.await_decisions()
        listed = self.served.ask("runs", "1", "2")
        one, two = listed["runs"]
        self.assertEqual((one["round"], two["round"], one["accuracy"]), (12, 9, first["holdout_accuracy"]))
        self.assertEqual(read_model(one["model"]).run, first["run"])
        self.assertEqual([board["name"] for board in one["boards"]], ["attic", "cellar"])
        self.assertEqual(min(board["accuracy"] for board in one["boards"]), first["holdout_worst_accuracy"])
        self.assertEqual(one["classes"], first["holdout_classes"])
        self.assertRegex(self.served.command("runs", "1", "2").stdout, r"rate\.value +0\.05 +0\.01")
        self.assertIn("stop.rounds = 12\n", self.served.command("runs", "1", "--job").stdout)
        self.assertEqual(len(self.served.ask("rounds")), 9)
        rows = self.served.command("rounds", "--csv", "--last", "2").stdout.splitlines()
        self.assertEqual([row.split(",")[0] for row in rows], ["round", "7", "8"])

        self.served.restart(signal.SIGKILL)
        self.assertEqual(self.served.ask("runs", "1", "2"), listed)
        self.assertEqual([agent["holdout_accuracy"] for agent in self.served.ask("agents")["agents"]],
                         [board["accuracy"] for board in two["boards"]])
        shutil.rmtree(os.path.dirname(two["model"]))
        self.served.await_status("the deleted run to go", id="1")
        self.fleet.end_coordinator(signal.SIGTERM)
        self.assertEqual(json.loads(self.fleet.signet("runs", "1", "--json")), {"runs": [one], "differing_keys": []})

    def test_the_number_of_a_deleted_run_is_not_used_again(self) -> None:
        def train() -> str:
            number = self.served.start(JOB, "--rounds", "3")
            self.served.await_idle("done")
            return number

        runs = os.path.join(self.fleet.home, "runs")
        shutil.rmtree(os.path.join(runs, train()))
        self.assertEqual(train(), "2")
        os.remove(os.path.join(runs, "last"))  # Earlier releases do not write this file.
        self.served.restart(signal.SIGTERM)
        shutil.rmtree(os.path.join(runs, "2"))
        self.served.restart(signal.SIGKILL)
        self.assertEqual(train(), "3")

    def test_a_run_that_another_program_reads_during_the_start_is_listed_as_before(self) -> None:
        self.served.start(JOB, "--rounds", "3")
        self.served.await_idle("done")
        self.await_decisions()
        before = self.served.ask("runs")["runs"][0]
        self.fleet.end_coordinator(signal.SIGTERM)
        [state_file] = glob.glob(os.path.join(self.fleet.home, "runs", "1", "*.signet"))
        with closing(sqlite3.connect(state_file, isolation_level=None)) as reader:
            reader.execute("BEGIN EXCLUSIVE")  # `signet status` has such a lock while it reads the run.
            began = time.monotonic()
            self.served.begin()
            self.assertEqual(self.served.ask("runs")["runs"][0]["state"], "unreadable")
            self.assertGreater(time.monotonic() - began, 2, "the coordinator has not waited for the reader")
        wait_for("the run to be read", lambda: self.served.ask("runs")["runs"][0]["state"] == "done", 0.1)
        after = self.served.ask("runs")["runs"][0]
        self.assertEqual([after[key] for key in ("job", "run", "standing")],
                         [before[key] for key in ("job", "run", "standing")])
        self.assertEqual(self.served.ask("status")["run"], before["run"])

    def test_models_are_named_in_the_new_folder_after_a_copy_or_a_move(self) -> None:
        self.served.start(JOB, "--rounds", "6")
        self.served.await_idle("done")
        for name in ("copied", "moved"):
            self.fleet.end_coordinator(signal.SIGTERM)
            old, self.fleet.home = self.fleet.home, os.path.join(self.fleet.folder, name)
            shutil.copytree(old, self.fleet.home)
            if name == "moved":
                shutil.rmtree(old)
            self.served = Served(self.fleet)
            model = os.path.join(self.fleet.home, "runs", "1", JOB.name + ".safetensors")
            self.assertEqual(json.loads(self.fleet.signet("runs", "--json"))["runs"][0]["model"], model)
            self.served.begin()
            self.assertEqual(self.served.ask("status")["model"], model)
            self.assertEqual(self.served.ask("runs")["runs"][0]["model"], model)
        self.fleet.end_coordinator(signal.SIGTERM)
        for board in self.fleet.boards:  # The resumed run then writes no new model.
            board.agent.end(signal.SIGTERM)
        self.served.begin()
        self.served.ask("resume", "--rounds", "9")
        self.assertEqual(self.served.ask("status")["model"], model)

    def test_a_run_is_done_only_when_its_model_is_written(self) -> None:
        share = os.path.join(self.fleet.home, "share")
        model = os.path.join(share, "m.safetensors")
        for board in self.fleet.boards:
            board.agent.end(signal.SIGKILL)
        self.served.start(JOB, "--rounds", "6")
        self.served.ask("stop")
        os.mkdir(share)
        os.symlink(model, os.path.join(self.fleet.home, "runs", "1", JOB.name + ".safetensors"))
        self.served.ask("resume")
        wait_for("the run", lambda: self.served.ask("status")["state"] == "waiting", 0.1)
        os.rmdir(share)
        self.fleet.start_boards()
        status = self.served.await_status("the end", state="stopped")
        self.assertEqual((status["ended"], status["model"]), ("6 rounds done, but the model was not written", ""))
        self.assertIn("the model was not written", status["problem"])
        os.mkdir(share)
        self.served.ask("resume")
        done = self.served.await_idle("done")
        self.assertEqual((done["problem"], done["model"], done["quality"]), ("", model, status["quality"]))
        self.assertEqual(read_model(model).score, done["test_accuracy"])

    def test_status_and_runs_show_the_same_verdict_in_the_unit_of_the_target(self) -> None:
        self.served.start(replace(JOB, loss="mean_squared_error"), "--rounds", "6")
        status = self.served.await_idle("done")
        quality, (run,) = status["quality"], self.served.ask("runs")["runs"]
        self.assertLess(quality["mean_error"], quality["loss"] ** 0.5)
        self.assertEqual(status["holdout_mean_error"], quality["mean_error"])
        for key in ("verdict", "targets", "mean_error", "trivial_mean_error", "worst_mean_error"):
            self.assertTrue(quality[key], key)
            self.assertEqual(run[key], quality[key])
        for text in (self.served.command("status").stdout, self.served.command("runs").stdout,
                     self.fleet.coordinator.text()):
            self.assertIn(f"mean error {quality['mean_error']:.4g}", text)
            self.assertIn(f"{quality['trivial_mean_error']:.4g}", text)

    def test_open_sizes_come_from_the_boards_also_after_a_kill(self) -> None:
        self.served.start_text(without_sizes(JOB), "--agents", "3")
        self.served.await_status("two boards", state="waiting", agents_ready=2)
        self.served.restart(signal.SIGKILL)
        self.served.await_status("two boards", state="waiting", agents_ready=2, id="1")
        self.served.ask("stop")
        self.served.await_idle("stopped")
        self.served.start_text(without_sizes(JOB), "--data", "test/test.csv")
        run = self.served.await_rounds()["run"]
        self.served.restart(signal.SIGKILL)
        self.assertEqual(self.served.await_rounds()["run"], run)
        self.served.finish()
        self.assertIn("model.input = [2]\n", self.served.command("runs", "2", "--job").stdout)

    def test_a_board_declines_a_job_and_takes_part_in_the_next_run(self) -> None:
        attic = self.fleet.boards[0]
        log = attic.logger.path("log.csv")
        shutil.move(log, log + "-saved")
        write_text(log, "a,b\n1,2\n")
        for text in (without_sizes(JOB), JOB.text(len(BOARDS))):
            self.served.start_text(text)
            wait_for("the board to decline", lambda: self.states() == {"attic": "declined", "cellar": "ready"}, 0.2)
            failed, other = self.served.ask("agents")["agents"]
            self.assertEqual((failed["failed"], failed["key"], other["failed"]), (True, "enrolled", False))
            self.assertRegex(failed["remark"], "declined the job: .*not in the header")
            self.assertIn("attic cannot take part", self.served.ask("status")["waiting"])
            self.served.ask("stop")
        shutil.move(log + "-saved", log)
        self.served.start(JOB)
        self.served.await_rounds()
        self.assertFalse(any(agent["failed"] for agent in self.served.ask("agents")["agents"]))
        self.assertEqual(len(self.fleet.daemons), 1 + len(BOARDS))

    def test_a_job_that_fits_no_board_fails_until_one_has_a_path_for_it(self) -> None:
        attic, job = self.fleet.boards[0], replace(JOB, name="second")
        self.served.await_idle("idle")
        texts = [text.replace('"state"', '"mood"') for text in (without_sizes(job), job.text(1))]
        for text in texts:
            number = self.served.start_text(text, "--agents", "1")
            ended = self.served.await_status("the failure", id=number, state="failed")["ended"]
            self.assertRegex(ended, "no board can take part. 'attic', 'cellar': .*not in the header")
        attic.agent.end(signal.SIGTERM)
        write_text(os.path.join(attic.folder, "moods.csv"), attic.logger.files["log.csv"].text.replace("state", "mood"))
        with open(os.path.join(attic.folder, "agent.toml"), "a", encoding="utf-8") as file:
            file.write('data.paths.second = "moods.csv"\n')
        self.served.await_idle("failed")
        number = self.served.start_text(texts[0], "--agents", "1", "--rounds", "3")
        self.served.await_status("the end", id=number, state="done")
        boards = self.served.ask("runs", number)["runs"][0]["boards"]
        self.assertEqual([(board["samples"] > 0, "declined" in board["remark"]) for board in boards],
                         [(True, False), (False, True)])

    def test_a_run_has_all_boards_and_rotated_rows_and_tells_if_rows_are_lost(self) -> None:
        def train() -> tuple[list[int], list[str]]:
            number = self.served.start(replace(JOB, evaluation="none"), "--agents", "1", "--rounds", "3")
            status = self.served.await_idle("done")
            (run,) = self.served.ask("runs", number)["runs"]
            self.assertEqual(run["warnings"], status["quality"]["warnings"])
            return [board["samples"] for board in run["boards"]], run["warnings"]

        logger = self.fleet.boards[0].logger
        logger.rotate(is_old=False)
        logger.append(12, with_header=False)
        self.served.await_idle("idle")
        self.assertEqual(train(), ([172, 160], []))
        logger.rotate(is_old=False)
        logger.append(20)
        for name in ("log.csv-20240501", "log.csv-20240502"):
            os.remove(logger.path(name))
        samples, (warning,) = train()
        self.assertEqual(samples, [20, 160])
        self.assertIn("far fewer samples than in the last good run on 'attic' (20 instead of 172)", warning)
        self.assertIn(warning, self.fleet.coordinator.text())
        self.served.restart(signal.SIGKILL)
        self.assertIn("far fewer samples", self.served.command("status").stdout)

    def test_run_gathers_open_sizes_and_obeys_stop(self) -> None:
        self.fleet.end_coordinator(signal.SIGTERM)
        write_text(os.path.join(self.fleet.home, "open.toml"), without_sizes(JOB))
        self.served.control = os.path.join(self.fleet.home, "first.signet.control")
        runs = []
        for fresh in (False, False, True):
            self.fleet.start_daemon("run", "open.toml", *(["--fresh"] if fresh else []))
            runs.append(self.served.await_rounds()["run"])
            self.served.write_job(JOB.text(len(BOARDS)))
            self.served.refuses(REFUSED, "signet-coordinator serve", "start", "job.toml")
            self.served.ask("stop")
            self.fleet.end_coordinator()
        self.assertEqual(runs[0], runs[1])
        listed = json.loads(self.fleet.signet("runs", "--json"))["runs"]
        self.assertEqual({run["run"]: read_model(run["model"]).run for run in listed}, {run: run for run in runs})

    def test_a_run_that_cannot_be_opened_is_named_and_can_be_stopped(self) -> None:
        self.served.start(replace(JOB, evaluation="test data"))
        self.served.await_rounds()
        self.fleet.end_coordinator(signal.SIGKILL)  # Like a full disk, this leaves the run open in its state file.
        shutil.rmtree(os.path.join(self.fleet.home, "runs", "1", "data"))
        self.served.begin()
        wait_for("the problem", lambda: "test" in self.served.ask("status")["problem"], 0.1)
        self.assertEqual(self.served.ask("status")["state"], "stopped")
        self.assertEqual(self.served.ask("runs")["runs"][0]["state"], "stopped")
        self.served.ask("stop")
        self.assertEqual(self.served.ask("status")["problem"], "")
        self.served.start(JOB, "--rounds", "3")
        self.served.await_status("the end", id="2", state="done")


def main() -> int:
    Serve.folder = folder = tempfile.mkdtemp(prefix="signet-serve-")
    try:
        copy_programs(sys.argv.pop(1), folder)
        become_ordinary_user(folder)
        return 0 if unittest.main(exit=False).result.wasSuccessful() else 1
    finally:
        shutil.rmtree(folder)


if __name__ == "__main__":
    sys.exit(main())
