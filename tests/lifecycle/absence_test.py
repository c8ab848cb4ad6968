#!/usr/bin/python3
"""The boards of a job, the waits for them, and the job's health, with real processes.

    tests/lifecycle/absence_test.py build/dev"""

import glob
import os
import shutil
import signal
import sys
import time

from processes import Daemon, wait_for
from retrained_fleet import Service, content, labels, write
from retraining_test import FAILED, SHORT_WAIT, USELESS, WEAK, FleetCase, main, rows

BRIEF = {"round.agents": "3", "round.retrain_share": "0.5", **SHORT_WAIT}
OTHER = {"name": '"k"', "data.features": '["x", "y"]'}


def other_rows():
    return rows(1500, 1).replace("u,level", "x,y")


class Absence(FleetCase):
    command = ("serve",)

    def health(self, job="j"):
        return self.fleet.health(job)

    def restart(self, between=lambda: None, waits=True):
        self.fleet.coordinator.stop()
        between()
        self.fleet.serve(waits)

    def test_a_dead_board_is_awaited_and_named_until_it_is_let_go(self):
        self.open("a", "b", "c", keys=True)
        self.assertRegex(self.train(BRIEF), r"\nj: last good run \d+ s ago \(run 1\); 3 boards connected\n$")
        self.fleet.switch_off("c")
        self.assertRegex(self.train(BRIEF), r"\nthe run lacked 'c', so its model may not know .*"
                                            r"\nj needs attention: .*\(run 2\); missing: 'c'\n.*`signet forget c`\n$")
        self.assertIn("it needs 3 boards, and had 2", self.train(BRIEF, code=FAILED, options=("--agents", "3")))
        self.fleet.switch_off("b")
        self.assertIn("round.wait_s; missing: 'b', 'c'", self.train(BRIEF, code=FAILED))
        self.fleet.ask("rename", "c", "shed")
        self.restart()
        self.fleet.await_boards()
        self.assertRegex(self.fleet.signet("status").stdout, r"^ *health .*run 4 has failed; missing: 'b', 'shed'\n")
        self.refuses("'b' is not a board of the job 'k'", "forget", "b", "--job", "k")
        self.write_job(BRIEF, {"round.wait_s": "3600"})
        with self.fleet.begin("start", "job.toml", "--wait") as waiting:
            wait_for("the names", lambda: "b, shed to connect" in self.fleet.ask("status")["waiting"], 0.1)
            self.fleet.ask("forget", "b")
            self.fleet.ask("revoke", "shed")
            self.assertEqual(waiting.wait(), 0)
        self.assertEqual((self.health()["healthy"], self.health()["boards"]), (True, 1))

    def test_a_run_that_has_lost_a_class_is_withheld_until_it_is_deployed(self):
        self.open("a")
        # Equal rows are held out together; this rare class has no held-out sample.
        self.add("b", text=rows(600, 1) + "9,9,party\n" * 60)
        self.train()
        self.assertIn({"name": "party", "samples": 0, "accuracy": None, "taken_for": ""},
                      self.fleet.ask("status")["holdout_classes"])
        write(self.fleet.log("b"), rows(600, 1))
        lost = "is withheld: the class 'party' of 'b' is absent"
        self.assertEqual(self.train(code=USELESS).count(lost), 1)
        self.restart()
        self.assertIn(lost, self.health()["text"])
        listed = {"data.classes": '["empty", "quiet", "busy", "party"]'}
        self.assertIn("'party' of 'b' was no longer measured", self.train(listed, code=USELESS))
        self.assertEqual(self.states()["a"], ("current", "1"))
        self.fleet.ask("deploy", "3")
        self.assertEqual((self.health()["healthy"], self.fleet.ask("status")["withheld"]), (True, ""))
        self.train()

    def test_a_run_gives_way_to_another_job_whose_boards_it_does_not_blame(self):
        self.open("a")
        self.add("other", text=other_rows())
        own = {"data.features": '["u", "level"]', "round.silence_s": "6"}
        self.train(own)
        self.assertEqual(self.states(), {"a": ("current", "1"), "other": ("other_data", "")})
        self.assertFalse(os.path.exists(self.fleet.model("other")))
        self.fleet.switch_off("a")
        self.write_job(OTHER, file="other.toml")
        with self.fleet.begin("start", "job.toml", "--wait") as first:
            wait_for("the decline", lambda: "declined" in [one["state"] for one in self.fleet.ask("agents")["agents"]])
            self.assertNotIn("other", self.fleet.ask("status")["waiting"])
            self.assertFalse(any(one["failed"] for one in self.fleet.ask("agents")["agents"]))
            self.refuses("run 2 is in progress", "start", "other.toml")
            self.assertEqual(self.fleet.ask("start", "other.toml", "--wait")["id"], "3")
            self.assertIsNone(first.poll())
            self.fleet.switch_on("a")
            self.assertEqual(first.wait(), 0)
        self.assertNotRegex(self.fleet.signet("models").stdout + self.fleet.signet("agents").stdout,
                            "other data|declined the job")
        self.assertEqual([(job["good_run"], job["healthy"]) for job in self.fleet.ask("status")["jobs"]],
                         [("2", True), ("3", True)])

    def test_a_board_without_data_follows_a_job_that_gains_a_column(self):
        self.open("a")
        os.makedirs(self.fleet.path("new", "empty"))
        write(self.fleet.path("new", "agent.toml"),
              f'name = "new"\ncoordinator = "{self.fleet.address}"\ndata.path = "empty"\n')
        self.fleet.switch_on("new")
        self.train({"data.features": '["level"]'})
        self.train()
        self.assertEqual(self.states()["new"], ("current", "2"))
        self.assertEqual(self.health()["boards"], 1)

    def test_predictions_follow_the_model_after_a_rename_and_a_new_column(self):
        self.open(keys=True)
        write(self.fleet.log("a"), rows(1500, 1))
        folder = self.fleet.path("a")
        agent = self.fleet.agents["a"] = Service(self.fleet.agent_command("a"), folder, self.fleet.path("logs", "a"))
        self.train({"data.features": '["level"]'})
        service = Daemon([self.fleet.program("signet-agent"), "predict", "a.j.safetensors", "--config", "agent.toml"],
                         folder, self.fleet.path("logs", "predict"))
        self.addCleanup(service.crash)
        wait_for("the service", lambda: "waiting for new samples" in service.text())
        self.fleet.ask("rename", "a", "attic")
        self.fleet.agents = {"attic": agent}
        self.train()

        def uses_new_column():
            with open(self.fleet.log("a"), "a") as log:
                log.write("2.9,0,busy\n")
            return ",busy," in service.text()

        wait_for("a prediction from the new column", uses_new_column, 0.2)
        agent.kill()
        self.train()
        self.assertEqual(self.states(), {"attic": ("current", "3")})
        self.assertEqual(glob.glob(folder + "/attic*"), [])

    def test_a_restored_backup_rolls_no_board_back_and_names_those_that_it_lacks(self):
        self.open("a", keys=True)
        self.train(WEAK)
        self.fleet.ask("deploy", "1", "--force")
        backup = {}
        self.restart(lambda: backup.update({path: content(path) for path in glob.glob(self.fleet.path("signet.*"))}))
        self.add("later")
        self.train()
        good = content(self.fleet.model("a"))

        def restore():
            shutil.rmtree(self.fleet.path("runs", "2"))
            for path, saved in backup.items():
                with open(path, "wb") as file:
                    file.write(saved)

        self.restart(restore, waits=False)
        wait_for("the board", lambda: self.fleet.ask("status")["unknown_boards"] == ["a board at 127.0.0.1"], 0.1)
        self.fleet.agents.pop("later").stop(signal.SIGKILL)
        wait_for("the report", lambda: self.fleet.models()["a"]["id"] == "2", 0.1)
        self.assertEqual((self.fleet.models()["a"]["offered"], content(self.fleet.model("a"))), ("", good))
        self.fleet.ask("deploy", "1", "--force")
        self.assertEqual(self.states(), {"a": ("current", "1")})

    def test_health_names_a_stopped_log_and_a_wrong_unit(self):
        self.open("a", "stopped")
        os.utime(self.fleet.log("stopped"), (time.time() - 5.5 * 86400,) * 2)
        header, *lines = rows(1500, 3).splitlines()
        self.add("wrong", text="\n".join([header, *(line.replace(",", "e4,", 1) for line in lines)]) + "\n")
        self.assertIn("; odd data: 'wrong'; no new data for 5 days: 'stopped'\n", self.train())

    def test_the_result_names_a_board_that_missed_many_rounds(self):
        self.open("a", "b")
        self.assertRegex(self.train_and_lose("b", {"round.agents": "2"}), r"\n'b' missed \d+ of 1000 rounds\n")

    def test_old_logs_of_an_anomaly_job_are_deleted_unless_another_job_may_need_them(self):
        self.open()
        self.add("a", 'data.keep = 1000\ndata.delete_old = "yes"')
        job = self.fleet.signet("init", self.fleet.log("a"), "--anomalies", "--window", "8", "--ignore", "state").stdout
        self.assertIn("derive", job)
        write(self.fleet.path("odd.toml"), job)
        old = self.fleet.log("a") + ".1"

        def train_until(file, words):
            loads = self.fleet.agents["a"].text().count("data loaded")
            self.fleet.ask("start", file, "--agents", "1", "--rounds", "100000000")
            # Until then, the board watches its logs for the stopped job, which would delete the file.
            wait_for("the data", lambda: self.fleet.agents["a"].text().count("data loaded") > loads, 0.1)
            write(old, rows(500, 2))
            os.utime(old, (time.time() - 9 * 86400,) * 2)
            wait_for(words, lambda: words in self.fleet.agents["a"].text(), 0.1)
            wait_for("rounds", lambda: self.fleet.ask("status")["round"] > 2)
            self.fleet.ask("stop")

        write(self.fleet.log("a"), rows(10000, 1))
        train_until("odd.toml", "deleted by data.delete_old")
        self.write_job()
        train_until("job.toml", "the job 'anomalies' may need it")
        self.assertTrue(os.path.exists(old))

    def test_keep_runs_bounds_the_exported_models(self):
        self.open("a", configuration='keep_runs = 2\nexport = "out.onnx"')
        for _ in range(5):
            self.train()
        models = glob.glob(self.fleet.path("out*.safetensors"))
        self.assertEqual({labels(path)["run"] for path in models},
                         {run["run"] for run in self.fleet.ask("runs")["runs"]})
        self.assertLessEqual(len(glob.glob(self.fleet.path("out*.onnx"))), len(models))


if __name__ == "__main__":
    sys.exit(main())
