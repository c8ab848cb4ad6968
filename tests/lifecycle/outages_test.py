#!/usr/bin/python3
"""A short stall or pause, and a disk that mounts late, cost nothing.

    tests/lifecycle/outages_test.py build/dev"""

import os
import signal
import sys
import time

from nights_world import set_sensors
from processes import LONG_S, Proxy, wait_for
from retrained_fleet import content, labels, write
from retraining_test import STOPPED, USELESS, WEAK, FleetCase, main, rows

ALL = {"round.agents": "3", "round.retrain_share": '"all"', "round.deadline_min_s": "0.3", "round.heartbeat_s": "0.5",
       "round.silence_s": "4", "round.rejoin_s": "2", "state.durability": "", "seed": "1"}


class Holds(FleetCase):
    command = ("serve",)

    def setUp(self):
        """The board c has a thermometer, and a link whose delay gives the test time to act."""
        self.open("a", "b", keys=True)
        self.link = Proxy(self.fleet.port)
        self.addCleanup(self.link.close)
        write(self.fleet.log("c"), rows(1500, "c"))
        self.fleet.switch_on("c", options=("--coordinator", self.link.address, "--board-root", self.heat(50)))

    def heat(self, celsius):
        return set_sensors(self.fleet.path("root"), celsius)

    def start(self, *changes):
        self.write_job(ALL, *changes)
        self.link.delay_s = 0.15
        self.fleet.await_boards()
        self.waiting = self.fleet.begin("start", "job.toml", "--wait", "--seed", "1")
        self.addCleanup(self.waiting.kill)
        self.await_round(2)

    def await_round(self, least):
        wait_for("rounds", lambda: (now := self.fleet.ask("status"))["state"] == "collecting" and now["round"] >= least)

    def await_hold(self, reason=""):
        wait_for("the hold", lambda: f"waiting for c ({reason}" in self.fleet.signet("status").stdout, 0.1)
        return self.fleet.ask("status")["round"]

    def finish(self, code=0):
        self.link.delay_s = 0
        said = "".join(self.waiting.communicate(timeout=LONG_S))
        self.assertEqual(self.waiting.returncode, code, said)
        return said

    def restart_coordinator(self):
        self.fleet.coordinator.stop(signal.SIGKILL)
        self.fleet.serve(waits=False)

    def test_a_freeze_and_a_pause_do_not_change_the_model(self):
        self.start()
        self.finish()
        self.start()
        agent = self.fleet.agents["c"].starts[-1]
        agent.freeze()
        held = self.await_hold("not connected")
        agent.thaw()
        self.await_round(held + 2)
        self.heat(85)
        held = self.await_hold("paused: too hot")
        told = next(line for line in self.waiting.stderr if "waiting for c" in line)
        self.assertRegex(told, r"waiting for c \(.*\), for \d+ min at most")
        self.assertEqual(self.await_hold(), held)
        self.heat(50)
        self.finish()
        self.assertEqual(*(labels(self.fleet.path("runs", run, "offered"))["digest"] for run in "12"))

    def test_the_run_goes_on_when_its_time_is_used_up(self):
        self.train(ALL)
        self.start({"round.wait_s": "5"})
        self.fleet.switch_off("c", waits=False)
        self.assertIn("is withheld", self.finish(USELESS))
        self.assertEqual(self.fleet.coordinator.text().count("the run has used up round.wait_s"), 1)

    def end_hold_after_a_restart(self, *order, code=0):
        self.start()
        self.fleet.switch_off("c", waits=False)
        held = self.await_hold()
        self.restart_coordinator()
        self.assertEqual(self.await_hold(), held)
        self.fleet.ask(*order)
        if code == 0:
            self.restart_coordinator()
        self.finish(code)

    def test_stop_ends_a_hold(self):
        self.end_hold_after_a_restart("stop", code=STOPPED)

    def test_revoke_ends_a_hold(self):
        self.end_hold_after_a_restart("revoke", "c")

    def test_forget_ends_a_hold(self):
        self.end_hold_after_a_restart("forget", "c")


class LateDisks(FleetCase):
    command = ("serve",)

    def return_without_data(self, agent=""):
        """The board b misses a better run, and then starts before its disk."""
        self.open("a")
        self.train(WEAK)
        self.add("b", agent)
        self.fleet.decisions()
        self.fleet.switch_off("b")
        self.train()
        before = content(self.fleet.model("b"))
        os.rename(self.fleet.log("b"), self.fleet.path("unmounted.csv"))
        self.fleet.switch_on("b")
        decision = self.fleet.decisions()["b"]
        self.assertEqual(content(self.fleet.model("b")), before)
        return decision

    def mount(self):
        os.rename(self.fleet.path("unmounted.csv"), self.fleet.log("b"))
        wait_for("the new model", lambda: labels(self.fleet.model("b"))["run_name"] == "2", 0.1)

    def test_a_board_compares_when_its_data_are_there(self):
        self.assertIn("--force", self.return_without_data()["reason"])
        self.mount()
        self.assertIn("against", self.await_state("b", "current")["reason"])

    def test_a_forced_model_needs_no_data(self):
        self.return_without_data()
        self.fleet.ask("deploy", "2", "--force")
        self.assertEqual(self.await_state("b", "current")["id"], "2")

    def test_a_board_with_a_budget_waits_and_does_not_tell(self):
        decision = self.return_without_data("privacy.epsilon_max = 10")
        self.assertEqual(decision["state"], "private")
        self.mount()
        self.assertEqual(self.fleet.models()["b"], decision)


class MissingLogs(FleetCase):
    command = ("serve",)

    def start_without_log(self, wait_s):
        self.open("a", "b")
        job = {**ALL, "round.agents": "2", "round.wait_s": str(wait_s), "round.silence_s": "60"}
        self.train(job)
        os.rename(self.fleet.log("b"), self.fleet.path("unmounted.csv"))
        self.fleet.await_boards()
        waiting = self.fleet.begin("start", "job.toml", "--wait")
        self.addCleanup(waiting.kill)
        return waiting

    def test_a_retraining_waits_for_a_late_disk(self):
        waiting = self.start_without_log(300)
        wait_for("the wait", lambda: self.fleet.ask("status")["waiting"].startswith(
            "waiting for the data file of b, whose disk may not be mounted yet"), 0.1)
        os.rename(self.fleet.path("unmounted.csv"), self.fleet.log("b"))
        said = "".join(waiting.communicate(timeout=LONG_S))
        self.assertEqual(waiting.returncode, 0, said)
        self.assertEqual(self.states(), {"a": ("current", "2"), "b": ("current", "2")})

    def test_it_waits_only_once(self):
        waiting = self.start_without_log(5)
        self.assertIn("is withheld", "".join(waiting.communicate(timeout=LONG_S)))
        self.assertEqual(self.fleet.coordinator.text().count("waiting up to round.wait_s for the data file"), 1)

    def test_a_board_whose_log_has_lost_its_labels_takes_new_models(self):
        self.open("a", "b")
        adapts = {"training.adapt": '"yes"'}
        self.train(adapts)
        self.fleet.decisions()
        self.assertIn("adapted_from", labels(self.fleet.model("b")))
        write(self.fleet.log("b"), "".join(line.rsplit(",", 1)[0] + "\n" for line in rows(1500, "b").splitlines()))
        self.train(adapts)
        self.assertEqual(self.states(), {"a": ("current", "2"), "b": ("current", "2")})


class OneAgent(FleetCase):
    command = ("serve",)

    def test_a_second_agent_with_the_key_is_refused_until_the_first_has_crashed(self):
        self.open("a", keys=True)
        self.train()
        config = self.fleet.path("a", "agent.toml")
        first = self.fleet.agents["a"].starts[-1].pid
        for command in "serve", "run":
            second = self.fleet.execute(self.fleet.program("signet-agent"), command, "--config", config)
            self.assertEqual(second.returncode, 1, second.stderr)
            self.assertIn(f"agent.key is in use by process {first}", second.stderr)
        for command in ["run", "--check", "--config", config], ["predict", self.fleet.model("a"), self.fleet.log("a")]:
            self.assertEqual(self.fleet.execute(self.fleet.program("signet-agent"), *command).returncode, 0)
        self.assertTrue(self.fleet.health()["healthy"])
        self.fleet.agents["a"].kill()
        wait_for("the restart", lambda: len(self.fleet.agents["a"].starts) == 2)
        self.train()
        self.assertEqual(self.fleet.agents["a"].codes, [-signal.SIGKILL])


class Idle(FleetCase):
    command = ("serve",)

    def test_an_idle_agent_logs_nothing(self):
        self.open("a")
        self.train()
        self.fleet.await_boards()
        time.sleep(2)
        before = self.fleet.agents["a"].text()
        time.sleep(32)  # During a run, it logs every 30 s.
        self.assertEqual(self.fleet.agents["a"].text(), before)


if __name__ == "__main__":
    sys.exit(main())
