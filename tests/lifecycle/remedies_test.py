#!/usr/bin/python3
"""Causes each problem of the health line, follows its printed remedy, and sees the next night end well.

    tests/lifecycle/remedies_test.py build/dev"""

import os
import re
import resource
import shlex
import shutil
import sys
import time
from pathlib import Path

from processes import wait_for
from retrained_fleet import content, write
from retraining_test import FAILED, REGRESSION, SHORT_WAIT, TOO_SLOW, USELESS, WEAK, FleetCase, main, rows
from year_world import QUICK, World, job_of, write_log, write_start

ALL = {"round.agents": "2", "round.retrain_share": '"all"', "round.withhold_days": "7", **SHORT_WAIT}
RARE = "9,9,party\n" * 60
TRAINER = {path.name: path.read_text() for path in (Path(__file__).with_name("own_parameter.py"),
                                                    Path(__file__).resolve().parents[2] / "python" / "signet.py")}


class Remedies(FleetCase):
    command = ("serve",)

    def night(self, code=0):
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait")
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def begin(self, job=ALL, log_of_b=None, keys=False, moves_date=False):
        self.open("a", keys=keys, moves_date=moves_date)
        self.add("b", text=log_of_b)
        self.train(job)

    def remedy(self, problem):
        """The only remedy that `signet status` prints, which must be that of this problem."""
        def with_remedy():
            return [one for one in self.fleet.health()["problems"] if one["remedy"]]

        wait_for(problem, lambda: problem in [one["problem"] for one in with_remedy()], 0.05)
        health = self.fleet.health()
        self.assertFalse(health["healthy"])
        self.assertNotRegex(health["text"], "`|signet ")
        self.assertLessEqual(max(len(one["text"].split()) for one in health["problems"]), 15)
        (printed,) = re.findall(r"^ *remedy +(?!Confirm or dismiss)(\S.*)", self.fleet.signet("status").stdout, re.M)
        return printed

    def run_command(self, remedy):
        (command,) = re.findall("`signet (.*)`", remedy)
        done = self.fleet.signet(*shlex.split(command))
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def set_keys(self, remedy):
        job = content(self.fleet.path("job.toml")).decode()
        settings = re.findall(r"(round\.\w+) = (\d+)", remedy)
        self.assertTrue(settings, remedy)
        for key, value in settings:
            job = f"{key} = {value}\n" + re.sub(rf"{key} = .*\n", "", job)
        write(self.fleet.path("job.toml"), job)

    def ends_well(self):
        self.night()
        self.fleet.decisions()
        self.assertTrue(self.fleet.health()["healthy"], self.fleet.health()["text"])

    def init(self, *options, keys=QUICK):
        job = self.fleet.signet("init", self.fleet.log("a"), "--name", "j", "--agents", "1", *options).stdout
        write(self.fleet.path("job.toml"), keys + re.sub(r"stop.rounds.*\n", "", job))

    def test_a_dead_board_with_a_class_of_its_own_is_forgotten_under_its_new_name(self):
        self.begin(log_of_b=rows(600, 1) + RARE, keys=True)
        self.fleet.switch_off("b")
        said = self.night(USELESS)
        self.assertEqual((said.count("trained without 'b'"), said.count("`signet forget b`")), (1, 1))
        self.assertRegex(self.fleet.signet("runs").stdout, r"\n2 +j +\S+ \S+ +withheld ")
        self.fleet.ask("rename", "b", "shed")
        self.assertIn("the class 'party'", self.run_command(self.remedy("absent")))
        self.assertRegex(self.fleet.health()["text"], r"\(run 1\); run 2 was withheld; 1 board connected$")
        self.ends_well()

    def test_forget_names_the_deployment_if_it_is_not_known_whose_class_is_lost(self):
        self.begin({**ALL, "evaluate.holdout": ""}, rows(600, 1) + RARE)
        self.fleet.switch_off("b")
        self.night(USELESS)
        self.run_command(self.run_command(self.remedy("absent")))
        self.ends_well()

    def test_a_job_that_needs_all_its_agents_gets_fewer(self):
        self.begin({**ALL, "round.retrain_share": ""})
        self.fleet.switch_off("b")
        self.night(FAILED)
        remedy = self.remedy("absent")
        self.set_keys(remedy)
        self.run_command(remedy)
        self.ends_well()

    def test_a_failed_run_is_resumed_when_its_boards_are_back(self):
        self.begin({**ALL, "round.retrain_share": ""})
        self.fleet.switch_off("b")
        self.night(FAILED)
        self.fleet.switch_on("b")
        self.run_command(self.remedy("bad_run"))
        wait_for("the end", lambda: self.fleet.health()["good_run"] == "2", 0.1)
        self.ends_well()

    def test_a_board_that_is_back_needs_nothing_until_it_has_missed_a_week(self):
        self.begin({**ALL, "round.withhold_days": ""}, moves_date=True)
        for days in 6, 1:
            self.fleet.switch_off("b")
            self.night(USELESS)
            self.fleet.switch_on("b")
            self.fleet.await_boards()
            self.assertEqual((self.fleet.health()["healthy"], self.fleet.health()["absent"]), (days == 6, ["b"]))
            self.fleet.calendar.pass_days(days)
        self.assertIn("Keep 'b' on during the runs", self.remedy("misses_runs"))
        self.ends_well()

    def test_a_job_without_a_limit_gets_one(self):
        self.begin({**ALL, "round.withhold_days": ""}, moves_date=True)
        for board in "a", "b":
            self.fleet.calendar.pass_days(7)
            self.fleet.switch_off(board)
            self.night(USELESS)
            self.fleet.switch_on(board)
        self.set_keys(self.remedy("bad_run"))
        self.fleet.switch_off("a")
        self.assertIn("the run lacked 'a'", self.night())

    def test_a_paused_board_gets_other_hours(self):
        self.begin()
        self.fleet.restart("b", paused=True)
        self.assertIn("paused: 'b' (outside its training hours", self.night(USELESS))
        self.assertRegex(self.remedy("paused"), "the job's timer.*guest.hours.*round.withhold_days")
        self.fleet.restart("b")
        self.ends_well()

    def test_a_slow_board_gets_a_longer_deadline(self):
        self.open("a", "b", "c")
        brief = {"stop.rounds": "60", "evaluate.holdout": ""}
        self.train(ALL, brief)
        self.write_job(ALL, brief, {"round.deadline_min_s": "0.2"})
        self.fleet.restart("b", delay_s=0.5)
        self.night(USELESS)
        self.set_keys(self.remedy("too_slow"))
        self.ends_well()

    def test_a_shrunken_log_is_accepted_by_a_deployment_or_other_data_keys(self):
        self.begin(log_of_b=rows(20000, 1))
        write(self.fleet.log("b"), rows(1500, 2))
        self.assertIn("a shrunken log: 'b' (1500 samples instead of 20000)", self.night(USELESS))
        self.run_command(self.remedy("shrunken_log"))
        self.ends_well()
        write(self.fleet.log("b"), rows(140, 3))
        self.train(ALL, {"training.batch": "48"}, code=USELESS)
        self.train(ALL, {"data.features": '["level", "u"]'})

    def test_a_board_with_unfit_data_is_not_forgotten(self):
        for job in ALL, {**ALL, "round.retrain_share": ""}:
            self.begin(job)
            write(self.fleet.log("b"), rows(1500, 1).replace("state", "status"))
            self.assertNotIn("forget", self.night(USELESS if job is ALL else FAILED))
            self.assertIn("column that the job needs", self.remedy("unfit_data"))
            write(self.fleet.log("b"), rows(1500, 1))
            self.ends_well()

    def test_a_board_that_boots_without_its_log_says_so(self):
        self.begin()
        os.remove(self.fleet.log("b"))
        self.fleet.restart("b")
        self.night(USELESS)
        self.assertRegex(self.remedy("unfit_data"), "a data file is missing.*data.paths.j")
        self.assertIn("data.path: there is no", self.fleet.agents["b"].text())
        write(self.fleet.log("b"), rows(1500, 1))
        self.ends_well()

    def test_a_replaced_board_with_other_work_is_named_until_it_leaves_the_job(self):
        self.begin(log_of_b=rows(600, 1) + RARE, keys=True)
        self.fleet.switch_off("b")
        shutil.rmtree(self.fleet.path("b"))
        self.fleet.ask("revoke", "b")
        self.add("b", text=rows(1500, 1).replace("state", "status"))
        said = self.night()
        self.assertRegex(said, "'b' had this job.*data.paths.j")
        self.run_command(re.findall("`signet forget .*`", said)[0])
        self.assertNotIn("had this job", self.night())

    def test_a_crashed_trainer_is_repaired(self):
        for name, text in TRAINER.items():
            write(os.path.join(self.folder, name), text)
        self.command = ("serve", "--trainer", f"OPENBLAS_NUM_THREADS=1 {sys.executable} {self.folder}/own_parameter.py")
        self.open("a")
        job = job_of("external", "").replace("agents = 3", "agents = 1")
        write(self.fleet.path("job.toml"), "round.wait_s = 10\n" + job)
        write_start(self.fleet.path("start.safetensors"))
        for crash in "", "early", "late":
            write(self.fleet.path("a", "trainer.txt"), f"0 {crash}")
            if crash:
                self.assertIn("no trainer: 'a'", self.night(FAILED))
                self.assertRegex(self.remedy("no_trainer"), "round.wait_s.*journalctl")
                self.assertRegex(self.fleet.agents["a"].text(), "data cannot be read" if crash == "early" else "trunc")
            write(self.fleet.path("a", "trainer.txt"), "0")
            self.ends_well()

    def test_a_lost_class_is_accepted(self):
        self.begin(log_of_b=rows(600, 1) + RARE)
        write(self.fleet.log("b"), rows(600, 1))
        self.night(USELESS)
        self.run_command(self.remedy("bad_run"))
        self.ends_well()

    def test_a_second_job_gets_its_own_log(self):
        self.begin(keys=True)
        self.write_job(ALL, {"name": '"k.2"', "data.label": '"mood"', "round.agents": "1"})
        said = self.night(FAILED)
        self.assertIn("[data.paths]", self.fleet.agents["a"].text())
        (command,) = re.findall("`signet (set [^`]*)`", said)
        self.fleet.switch_off("a")
        os.mkdir(self.fleet.path("a", "data", "moods"))
        write(self.fleet.path("a", "data", "moods", "log.csv"), rows(1500, 4).replace("state", "mood"))
        settings = self.fleet.path("a", "agent.toml")
        write(settings, content(settings).decode().replace("/data/log.csv", "/data"))
        self.fleet.switch_on("a")
        self.fleet.ask(*shlex.split(command.replace("BOARD", "a").replace("PATH", "moods")))
        wait_for("the setting", lambda: self.fleet.ask("set", "a")["settings"][0]["state"] == "applied", 0.05)
        self.fleet.await_boards()
        self.fleet.ask("start", "job.toml", "--rounds", "100000000")
        self.assertEqual([one["remedy"] for one in self.fleet.health("k.2")["problems"] if one["remedy"]],
                         ["Wait for the result of run 3, which has begun."])
        self.fleet.ask("stop")
        self.night()
        self.assertTrue(self.fleet.health("k.2")["healthy"])

    def test_a_dead_board_is_given_up_job_by_job(self):
        self.begin(log_of_b=rows(600, 1) + RARE)
        self.train(ALL, REGRESSION, {"name": '"levels"', "round.agents": "2"})
        self.fleet.switch_off("b")
        (of_levels,) = self.fleet.health("levels")["problems"]
        self.assertNotIn("party", of_levels["remedy"] + self.run_command(f"`{of_levels['command']}`"))
        self.assertTrue(self.fleet.health("levels")["healthy"])
        self.assertIn("the class 'party'", self.run_command(self.remedy("absent")))
        self.assertTrue(self.fleet.health()["healthy"])

    def test_models_that_most_boards_decline_are_examined_and_forced(self):
        self.begin()
        for _ in range(2):
            self.offer_weak(ALL, WEAK)
            self.assertFalse(self.fleet.health()["healthy"])
        force, look = re.findall("`signet .*?`", self.remedy("bad_run"))
        self.assertRegex(self.run_command(look), "a, run 3: it is worse")
        self.run_command(force)
        self.assertEqual(self.states(), dict.fromkeys("ab", ("current", "3")))
        self.assertTrue(self.fleet.health()["healthy"])

    def test_a_first_run_gets_its_boards_and_a_useless_one_another_job(self):
        self.open("a", moves_date=True)
        self.write_job(ALL, TOO_SLOW, {"seed": "2"})
        self.fleet.ask("start", "job.toml")
        wait_for("the run to wait", lambda: "waits for boards" in self.fleet.health()["text"], 0.05)
        self.assertTrue(self.fleet.health()["healthy"])
        self.fleet.calendar.pass_days(60 / 86400)
        remedy = self.remedy("waits_for_boards")
        wait_for("the board that is there", lambda: "\na " in self.run_command(remedy), 0.05)
        self.add("b")
        self.assertIn("change the job", self.remedy("bad_run"))
        self.write_job(ALL)
        self.ends_well()

    def test_a_coordinator_that_cannot_write_gets_its_folder_back(self):
        self.begin()
        self.fleet.ask("start", "job.toml", "--rounds", "100000000")
        wait_for("rounds", lambda: self.fleet.ask("status")["state"] == "collecting", 0.02)
        coordinator, limits = self.fleet.coordinator.starts[-1].pid, resource.getrlimit(resource.RLIMIT_FSIZE)
        resource.prlimit(coordinator, resource.RLIMIT_FSIZE, (1, limits[1]))
        self.assertIn("check that its folder can be written", self.remedy("cannot_save"))
        resource.prlimit(coordinator, resource.RLIMIT_FSIZE, limits)
        wait_for("the run to go on", lambda: self.fleet.signet("status").returncode == 0, 0.05)
        self.fleet.ask("stop")
        self.ends_well()

    def test_a_board_that_cannot_write_is_examined(self):
        self.begin()
        os.chmod(self.fleet.path("b"), 0o500)
        self.addCleanup(os.chmod, self.fleet.path("b"), 0o700)
        self.night()
        self.assertIn("`sudo journalctl -u signet-agent`", self.remedy("failed"))
        self.assertIn("Permission denied", self.fleet.agents["b"].text())
        os.chmod(self.fleet.path("b"), 0o700)
        self.ends_well()

    def test_odd_data_and_a_stopped_log_are_corrected(self):
        self.open("a", "c")
        header, *lines = rows(1500, 3).splitlines()
        self.add("b", text="\n".join([header, *(line.replace(",", "e4,", 1) for line in lines)]) + "\n")
        self.train(ALL)
        self.train(ALL, {"name": '"other"', "data.features": '["level"]'})
        self.assertRegex(self.run_command(self.remedy("odd_data")), r"\nb .*'u'")
        self.fleet.ask("retire", "other")
        self.write_job(ALL)
        write(self.fleet.log("b"), rows(1500, 3))
        os.utime(self.fleet.log("b"), (time.time() - 5.5 * 86400,) * 2)
        self.night()
        self.assertIn("restart the program that writes the log", self.remedy("no_new_data"))
        write(self.fleet.log("b"), rows(1600, 3))
        self.ends_well()

    def test_a_model_that_loses_on_a_board_is_named_also_beside_a_withheld_run(self):
        self.begin()
        swapped = rows(1500, 1).replace("empty", "was").replace("busy", "empty").replace("was", "busy")
        write(self.fleet.log("b"), swapped.replace("quiet", "busy"))
        self.write_job(ALL, TOO_SLOW, {"stop.rounds": "600"})
        self.night(USELESS)
        wait_for("the result", lambda: "worse than the trivial answer: 'b'" in self.fleet.health()["text"], 0.05)
        self.assertIn("(worse than trivial)", self.fleet.signet("models").stdout)
        self.assertIn("Correct wrong values or labels in the log of 'b'", self.fleet.signet("status").stdout)
        write(self.fleet.log("b"), rows(1500, 1))
        self.write_job(ALL)
        self.ends_well()

    def test_a_board_without_a_model_gets_the_last_good_one(self):
        self.begin()
        self.fleet.switch_off("b")
        self.fleet.coordinator.stop()
        for path in *Path(self.fleet.path("b")).glob("model.*"), Path(self.fleet.path("runs/1/offered")):
            path.unlink()
        self.fleet.serve()
        self.fleet.switch_on("b")
        self.fleet.await_boards()
        self.run_command(self.remedy("no_model"))
        self.assertEqual(self.states()["b"], ("current", "1"))
        self.ends_well()

    def test_a_cloned_card_joins_again(self):
        self.begin(keys=True)
        shutil.copytree(self.fleet.path("b"), self.fleet.path("copy"))
        config = self.fleet.path("copy", "agent.toml")
        write(config, content(config).decode().replace(self.fleet.path("b", ""), self.fleet.path("copy", "")))
        self.fleet.switch_on("copy", waits=False)
        self.fleet.ask("start", "job.toml", "--rounds", "100000000")
        self.assertRegex(self.run_command(self.remedy("shared_key")), r"^\S{100,}\n$")
        self.fleet.ask("stop")
        self.fleet.switch_off("copy")
        shutil.rmtree(self.fleet.path("copy"))
        self.add("copy")
        self.fleet.coordinator.stop()  # The remark would last for five minutes.
        self.fleet.serve()
        self.ends_well()

    def test_a_lasting_anomaly_becomes_normal(self):
        world = World("anomalies", 1)
        log = [row for week in range(3) for row in world.rows("a", week, faults=False)]
        self.open()
        write_log(self.fleet.log("a"), log)
        self.init("--anomalies")
        self.fleet.switch_on("a")
        self.night()
        wait_for("the watcher", lambda: self.fleet.models()["a"]["is_watched"], 0.05)
        world.drift(True)
        write_log(self.fleet.log("a"), log + world.rows("a", 3, faults=False))
        wait_for("the alarm", lambda: self.fleet.ask("alarms", "a")["boards"][0]["unanswered"], 0.05)
        self.night()
        self.run_command(self.remedy("lasting_anomaly"))
        self.fleet.decisions()
        self.night()
        self.fleet.decisions()
        self.assertEqual([one["problem"] for one in self.fleet.health()["problems"]], ["unanswered_alarms"])
        for alarm in self.fleet.ask("alarms", "a")["boards"][0]["alarms"]:
            self.run_command(f"`{alarm['dismiss']}`")
        self.assertTrue(self.fleet.health()["healthy"], self.fleet.health()["text"])

    def test_two_spellings_of_a_label_are_merged(self):
        log = "x,y\n" + "".join(f"{i % 2 * 5 + i / 1000},{('no', 'yes')[i % 2]}\n" for i in range(900))
        self.open()
        self.add("a", text=log)
        self.init("--label", "y")
        write(self.fleet.log("a"), log + "".join(f"{12 + i / 1000},Yes\n" for i in range(300)))
        self.assertIn("'Yes', 'yes' differ only in letter case", self.night())
        self.assertIn("data.classes", self.remedy("alike_classes"))
        self.assertIn("'Yes'", self.fleet.health()["text"])
        job = content(self.fleet.path("job.toml")).decode()
        write(self.fleet.path("job.toml"), job.replace('"gather"', '["no", "yes"]'))
        self.ends_well()
        self.assertNotIn("declined", self.fleet.signet("models").stdout)

    def test_slower_rows_are_brought_to_the_interval_of_the_job(self):
        log = [row for week in range(6) for row in World("forecast", 1).rows("small", week)]
        for earlier, row in zip(log, log[6:]):
            row[4] = earlier[1]
        self.open()
        write_log(self.fleet.log("a"), log[:700])
        self.init("--forecast", "y", "--ahead", "6h")
        self.fleet.switch_on("a")
        write_log(self.fleet.log("a"), log[:700] + log[700::3])
        self.night()
        self.assertIn("Add data.interval", self.remedy("slow_rows"))
        job = content(self.fleet.path("job.toml")).decode()
        write(self.fleet.path("job.toml"), re.sub(r'row_interval = (".*?").*', r"\g<0>\ninterval = \1", job))
        self.ends_well()


if __name__ == "__main__":
    sys.exit(main())
