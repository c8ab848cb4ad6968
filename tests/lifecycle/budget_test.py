#!/usr/bin/python3
"""A board's privacy budget in ordinary use: odd rows, wrong jobs, joining again, and what operators see.

    tests/lifecycle/budget_test.py build/dev"""

import glob
import os
import random
import shutil
import subprocess
import sys
import tempfile
import unittest
from typing import Any

from lifecycle_test import become_ordinary_user, copy_programs
from processes import LONG_S, clean_environment, wait_for
from retrained_fleet import RetrainedFleet, content, labels, write

CONFIGURATION, REFUSED, FAILED, USELESS = 3, 7, 8, 12
BUDGET = "privacy.epsilon_max = 5"
JOB = {"name": '"j"', "data.format": '"csv"', "data.label": '"state"', "data.classes": '["empty", "busy"]',
       "round.agents": "1", "stop.rounds": "150", "state.durability": '"snapshot"', "privacy.epsilon": "3",
       "privacy.ranges": "{ u = [0, 2], v = [0, 1] }", "model.layers": '[{ type = "dense" }]'}


def rows(count: int, classes: tuple[str, str] = ("empty", "busy")) -> str:
    dice = random.Random(count)
    return "u,v,state\n" + "".join(f"{i % 2 + dice.random():.3f},{dice.random():.3f},{classes[i % 2]}\n"
                                   for i in range(count))


class Privacy(unittest.TestCase):
    folder = ""

    def open(self, keys: bool = False, configuration: str = "") -> RetrainedFleet:
        self.fleet = RetrainedFleet(self.folder, tempfile.mkdtemp(dir=self.folder), configuration, keys)
        self.addCleanup(self.fleet.close)
        self.fleet.serve()
        return self.fleet

    def add(self, board: str, text: str, agent: str = BUDGET) -> None:
        write(self.fleet.log(board), text)
        self.fleet.switch_on(board, agent)

    def train(self, changes: dict[str, str] | None = None, code: int = 0, options: tuple[str, ...] = ()) -> str:
        job = {**JOB, **(changes or {})}
        write(self.fleet.path("job.toml"), "".join(f"{key} = {value}\n" for key, value in job.items() if value))
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait", *options)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def budgets(self) -> dict[str, list[Any]]:
        return {agent["name"]: [agent[f"epsilon_{key}"] for key in ("max", "total", "left")]
                for agent in self.fleet.ask("agents")["agents"]}

    def await_log(self, board: str, text: str) -> None:
        wait_for(f"'{text}' in the log of {board}", lambda: text in self.fleet.agents[board].text(), 0.03)

    def model_files(self, board: str) -> list[str]:
        return glob.glob(self.fleet.path(board, "*.safetensors"))

    def agent(self, board: str, *arguments: str, code: int = 0, **variables: str) -> str:
        done = subprocess.run([self.fleet.program("signet-agent"), *arguments, "--config", "agent.toml"],
                              cwd=self.fleet.path(board), env=clean_environment(self.fleet.folder, **variables),
                              capture_output=True, text=True, timeout=LONG_S, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def accuracy(self, model: str) -> float:
        write(self.fleet.path("test.csv"), rows(500))
        return float(self.fleet.ask("evaluate", model, "test.csv")["accuracy"])

    def test_odd_rows_are_skipped_by_boards_and_simulations_alike(self) -> None:
        self.open()
        self.add("a", rows(3000) + "1,1,party\n" * 3 + '"1,234",1,busy\n3e38,-3e38,busy\nu,x,y\n' + "1,1\n" * 100)
        self.train()
        self.assertGreater(self.accuracy(self.fleet.model("a")), 0.9)
        skipped = "104 of 3106 lines cannot be used and are left out"
        self.assertIn(skipped, self.fleet.agents["a"].text())
        self.assertNotIn("noise", self.fleet.agents["a"].text().replace(", noise ", ""))
        simulated = self.fleet.signet("simulate", "job.toml", "--data", self.fleet.log("a"))
        self.assertEqual(simulated.returncode, 0, simulated.stderr)
        self.assertIn(skipped, simulated.stderr)
        self.assertEqual(self.fleet.ask("runs")["runs"][0]["agents"], 1)

    def test_a_huge_target_does_not_keep_a_good_model_off_the_board(self) -> None:
        self.open()
        self.add("a", "u,v,y\n1,1,1e30\n" + "".join(f"{i / 1500},{i % 7 / 7},{i / 1500}\n" for i in range(3000)))
        self.train({"data.label": "", "data.classes": "", "data.targets": '["y"]',
                    "model.loss": '"mean_squared_error"',
                    "privacy.ranges": "{ u = [0, 2], v = [0, 1], y = [0, 2] }"})
        self.await_log("a", "the model of run 1 is in use")

    def test_a_model_of_noise_is_not_saved_and_nothing_tells_the_coordinator(self) -> None:
        fleet = self.open()
        self.add("noise", rows(3000, ("off", "on")), BUDGET + "\nmodel.every_s = 0.01")
        self.train()
        self.await_log("noise", "the model of run 1 is declined: it may have learned only noise")
        self.assertIn("votes on noise alone", fleet.agents["noise"].text())
        # The labels of this board are independent of its features, so that no model beats the trivial answer.
        self.add("late", "u,v,state\n" + "1,0.5,empty\n1,0.5,busy\n" * 100, "")
        self.await_log("late", "on this board's data, it is not clearly better than the trivial answer")
        self.assertEqual(self.model_files("noise") + self.model_files("late"), [])
        self.assertEqual({model["state"] for model in fleet.decisions().values()}, {"private"})
        self.assertEqual(fleet.signet("deploy", "1", "noise", "--force").returncode, 0)
        wait_for("the forced model", lambda: os.path.exists(fleet.model("noise")))
        self.assertEqual(labels(fleet.model("noise"))["run"], fleet.ask("status")["run"])

    def test_the_operator_sees_budgets_that_depend_on_no_sample(self) -> None:
        fleet = self.open()
        for board, text in (("many", rows(3000)), ("few", rows(3)), ("noise", rows(900, ("off", "on")))):
            self.add(board, text)
        self.add("open", rows(10), "")
        fleet.await_boards()
        wait_for("the budgets", lambda: list(self.budgets().values()).count([5, 0, 5]) == 3, 0.03)
        self.assertEqual(self.budgets()["open"], [None] * 3)
        fleet.switch_off("open")
        self.train({"round.agents": "3", "round.quorum": "3"})
        fleet.await_boards()
        budgets = self.budgets()
        self.assertEqual((budgets["few"], budgets["noise"]), (budgets["many"], budgets["many"]))
        _, total, left = budgets["many"]
        self.assertTrue(2.99 < total <= 3 and 3.6 < left < 3.9, budgets)
        self.assertRegex(fleet.signet("agents").stdout, rf"EPSILON LEFT.*\nfew +idle +{left} of 5")
        self.train({"round.agents": "3", "round.quorum": "3", "privacy.epsilon": str(left)})
        self.assertEqual(fleet.ask("status")["round"], 150)
        wait_for("the spent budgets", lambda: not fleet.health()["healthy"], 0.03)
        problem, = fleet.health()["problems"]
        self.assertEqual((problem["problem"], problem["boards"]), ("spent_budget", ["few", "many", "noise"]))

        fleet.switch_off("few")
        fleet.ask("forget", "few")
        assert fleet.coordinator is not None
        fleet.coordinator.stop()
        fleet.serve()
        self.assertLess(self.budgets()["few"][2], 1)
        self.assertIn("spent their privacy budget", self.train({"privacy.epsilon": "8", "stop.rounds": "2"}, FAILED))
        self.assertEqual([one["command"] for one in fleet.health()["problems"] if one["remedy"]], ["signet retire j"])
        write(fleet.path("few", "privacy.ledger"), "damaged")
        fleet.switch_on("few")
        wait_for("an unknown budget", lambda: self.budgets().get("few") == [5, None, None], 0.03)
        self.assertRegex(fleet.signet("agents").stdout, r"few .* \? of 5")

    def test_a_run_without_test_data_says_so_and_a_rollback_is_named(self) -> None:
        fleet = self.open()
        self.add("a", rows(3000), "")
        os.mkdir(fleet.path("tests"))
        write(fleet.path("tests", "test.csv"), rows(500))
        for _ in range(2):
            self.train(options=("--data", "tests"))
        fleet.ask("deploy", "1", "--force")
        wait_for("the rollback", lambda: "but rolled back to run 1" in fleet.health()["text"], 0.03)
        self.assertIn("because the run had no test data", " ".join(self.train(code=USELESS).split()))
        self.assertIn("with --data", fleet.health()["problems"][0]["remedy"])

    def test_doctor_check_and_the_agent_agree(self) -> None:
        fleet = self.open()
        write(fleet.log("a"), rows(100) + "1,1\n" * 30)
        fleet.agent_command("a", BUDGET)
        for command in (["doctor"], ["run", "--check"], ["run"]):
            self.assertIn("privacy.ledger: is not set", self.agent("a", *command, code=CONFIGURATION))
        state = {"STATE_DIRECTORY": fleet.path("a")}
        self.assertIn(fleet.path("a", "privacy.ledger"), self.agent("a", "doctor", code=0, **state))
        self.agent("a", "run", "--check", code=0, **state)
        write(fleet.path("a", "privacy.ledger"), "damaged")
        for command in (["doctor"], ["run", "--check"]):
            self.assertIn("is damaged", self.agent("a", *command, code=1, **state))

    def join(self, board: str, *token_options: str, code: int = 0, options: tuple[str, ...] = ()) -> bool:
        """Returns true if the board has a new key."""
        key = self.fleet.path(board, "agent.key")
        before = content(key)
        token = self.fleet.ask("token", "--address", self.fleet.address, *token_options)["token"]
        self.agent(board, "join", token, *options, code=code)
        self.assertFalse(os.path.exists(key + ".new"))
        return content(key) != before

    def test_joining_again_changes_only_the_key_and_the_address(self) -> None:
        fleet = self.open(keys=True)
        write(fleet.log("a"), rows(100))
        fleet.agent_command("a")
        path = fleet.path("a", "agent.toml")
        text = content(path).decode().replace("[privacy]", "[privacy]\nepsilon_max = 5  # agreed with the tenants")
        write(path, text)
        self.assertFalse(self.join("a"))
        fleet.signet("revoke", "a")
        self.assertTrue(self.join("a", "--name", "a"))
        fleet.signet("revoke", "a")
        write(fleet.path("a", "agent.key"), "damaged")
        os.chmod(fleet.path("a", "agent.key"), 0o600)
        self.assertTrue(self.join("a", "--name", "a"))
        for copy, token_options, options in (("b", ("--name", "b"), ()), ("c", (), ("--name", "c"))):
            shutil.copytree(fleet.path("a"), fleet.path(copy))
            self.assertTrue(self.join(copy, *token_options, options=options))
        self.assertFalse(self.join("c", options=("--name", "b"), code=REFUSED))
        self.assertEqual([agent["name"] for agent in fleet.ask("agents")["agents"]], ["a", "b", "c"])
        for board in "abc":
            key_file = fleet.path("a", "agent.key") if board == "a" else "agent.key"
            self.assertEqual(content(fleet.path(board, "agent.toml")).decode(),
                             text.replace(fleet.path("a", "agent.key"), key_file))

        other = self.open(keys=True)
        shutil.copytree(fleet.path("a"), other.path("a"))
        self.assertTrue(self.join("a", "--name", "a"))
        changed = set(content(other.path("a", "agent.toml")).decode().split("\n")) ^ set(text.split("\n"))
        self.assertEqual({line.split()[0] for line in changed}, {"coordinator", "server_key", "key_file"})
        other.switch_on("a")
        self.train({"privacy.epsilon": "", "privacy.ranges": ""}, FAILED)
        self.await_log("a", "refuses jobs without privacy")


def main() -> int:
    Privacy.folder = folder = tempfile.mkdtemp(prefix="signet-privacy-")
    try:
        copy_programs(sys.argv.pop(1), folder)
        become_ordinary_user(folder)
        return 0 if unittest.main(exit=False).result.wasSuccessful() else 1
    finally:
        if "SIGNET_KEEP" not in os.environ:
            shutil.rmtree(folder)


if __name__ == "__main__":
    sys.exit(main())
