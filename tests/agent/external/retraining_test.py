"""Boards guard an owner's own model against a bad night. Arguments: the folders of the programs."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from own_fleet import OwnFleet, wait_for  # noqa: E402

PROGRAMS = sys.argv[1:]

#: Fits a plane. The file `dead` kills a sensor in the training rows, and BOARD.gaps and BOARD.held put NaN into rows.
TRAINER = """
import os, numpy as np, signet
board = os.environ["BOARD"]
random = np.random.default_rng(list(board.encode()))
def rows(count):
    x = random.normal(size=(count, 2))
    return x, x @ [3, -2] + 1 + random.normal(size=count) / 10
(x, y), (held_x, held_y) = rows(1000), rows(300)
def gradient(weights, about):
    inputs = x * [0, 1] if os.path.exists("dead") else x.copy()
    if os.path.exists(board + ".gaps"):
        inputs[::10] = np.nan
    for part in np.array_split(np.random.default_rng(about.seed).choice(len(x), about.batch), about.micro_batches):
        error = inputs[part] @ weights[:2] + weights[2] - y[part]
        yield signet.Part(2 * np.append(error @ inputs[part], error.sum()) / len(part), np.mean(error ** 2), len(part))
def evaluate(weights):
    loss = np.mean((held_x @ weights[:2] + weights[2] - held_y) ** 2)
    return signet.Score(np.nan if os.path.exists(board + ".held") else loss, len(held_y))
signet.Trainer(gradient, 3, len(x), evaluate=evaluate, held_out=len(held_y)).run()
"""


def prepare(fleet, *boards, keys=(), settings=""):
    fleet.write("plane.py", TRAINER)
    for board in boards:
        fleet.add_board(board, "--trainer", f"{sys.executable} plane.py", settings=settings)
    fleet.write_job(3, 400, "evaluate.holdout = 0.1", *keys)


def models(fleet):
    return {board["name"]: board["models"][0] for board in fleet.ask("models")["boards"] if board["models"]}


def answers(fleet, run, *boards):
    def all_have_answered():
        known = models(fleet)
        return all(known[board]["offered"] == str(run) and known[board]["state"] != "pending" for board in boards)
    wait_for(all_have_answered, f"the answers to run {run}")
    known = models(fleet)
    return [(known[board]["state"], known[board]["id"], known[board]["check"]) for board in boards]


def night(fleet):
    done = fleet.execute("signet", "start", "job.toml", "--wait", "--control", fleet.control)
    return done.stdout + done.stderr


def problems(fleet):
    status = json.loads(fleet.execute("signet", "status", "--json", "--control", fleet.control).stdout)
    return {one["problem"]: one for one in status["jobs"][0]["problems"] if one["needs_action"]}


def restart(fleet, board):
    fleet.agents[board] = fleet.start(board, *fleet.agents[board].args, BOARD=board,
                                      STATE_DIRECTORY=str(fleet.folder / board))


class Retraining(unittest.TestCase):
    def test_a_broken_night_replaces_no_model(self):
        with OwnFleet(PROGRAMS) as fleet:
            prepare(fleet, "ash", "elm")
            night(fleet)
            self.assertEqual(answers(fleet, 1, "ash", "elm"), [("current", "1", "")] * 2)
            night(fleet)
            self.assertEqual(answers(fleet, 2, "ash", "elm"), [("current", "2", "")] * 2)
            good = (fleet.folder / "ash/model.own.safetensors").read_bytes()

            fleet.write("dead", "")
            night(fleet)
            self.assertEqual(answers(fleet, 3, "ash", "elm"), [("declined", "2", "")] * 2)
            self.assertRegex(fleet.signet("models"), r"ash, run 3: it is worse .* loss of \d.* old model's 0\.0")
            self.assertEqual(list(problems(fleet)), ["bad_run"])
            night(fleet)
            self.assertEqual(answers(fleet, 4, "ash", "elm"), [("declined", "2", "")] * 2)
            self.assertEqual(problems(fleet)["declined"]["boards"], ["ash", "elm"])

            # The agent has lost its memory, and the trainer is gone, when the model is offered again.
            fleet.agents["ash"].crash()
            (fleet.folder / "ash/model.offers").unlink()
            restart(fleet, "ash")
            wait_for(lambda: "run 4 is declined" in fleet.agents["ash"].text(), "the second decision")
            self.assertEqual((fleet.folder / "ash/model.own.safetensors").read_bytes(), good)

            fleet.signet("deploy", "4", "elm", "--force")
            wait_for(lambda: models(fleet)["elm"]["id"] == "4", "the forced model")
            fleet.signet("deploy", "2", "elm")
            wait_for(lambda: models(fleet)["elm"]["id"] == "2", "the rollback")
            self.assertRegex(models(fleet)["elm"]["reason"], r"a loss of 0\.0.* against")

            (fleet.folder / "dead").unlink()
            night(fleet)
            self.assertEqual(answers(fleet, 5, "ash"), [("current", "5", "")])

    def test_a_board_that_was_off_takes_the_model_and_says_so(self):
        with OwnFleet(PROGRAMS) as fleet:
            prepare(fleet, "ash", "elm")
            fleet.train(1)
            fleet.agents["elm"].stop()
            # The wait for elm must run out, but not before ash's trainer has started.
            fleet.write_job(3, 400, "evaluate.holdout = 0.1", "round.wait_s = 10", "seed = 2", agents=1)
            night(fleet)
            restart(fleet, "elm")
            self.assertEqual(answers(fleet, 2, "ash", "elm"), [("current", "2", ""), ("current", "2", "not_compared")])
            self.assertRegex(fleet.signet("models"), r"elm .* current, not compared(.|\n)*has missed its evaluation")
            self.assertEqual(problems(fleet), {})

    def test_rows_that_are_not_finite_are_reported_as_data(self):
        with OwnFleet(PROGRAMS) as fleet:
            prepare(fleet, "ash", "elm")
            fleet.train(1)
            fleet.write("elm.held", "")
            fleet.write_job(3, 400, "evaluate.holdout = 0.1", "seed = 2")
            said = " ".join(night(fleet).split())
            self.assertRegex(said, "leaves out 'elm', where the loss on the held-out samples is not finite")
            self.assertRegex(said, r"loss (of )?0\.0[01]")
            self.assertEqual(answers(fleet, 2, "ash", "elm"),
                             [("current", "2", ""), ("declined", "1", "data_not_finite")])
            self.assertEqual(problems(fleet)["unfit_data"]["boards"], ["elm"])

            (fleet.folder / "elm.held").rename(fleet.folder / "ash.gaps")
            night(fleet)
            answers(fleet, 3, "ash", "elm")
            [problem] = problems(fleet).values()
            self.assertEqual((problem["problem"], problem["boards"]), ("unfit_data", ["ash"]))
            self.assertIn("drop or fill in the rows with NaN", problem["remedy"])

    def test_a_run_without_an_end_compares_each_renewal(self):
        with OwnFleet(PROGRAMS) as fleet:
            prepare(fleet, "ash", settings="model.every_s = 1")
            fleet.train(1)
            good = (fleet.folder / "ash/model.own.safetensors").read_bytes()
            fleet.write("dead", "")
            fleet.write_job(3, 10 ** 9, "evaluate.holdout = 0.1", 'rate.horizon = "open"')
            fleet.signet("start", "job.toml")
            wait_for(lambda: fleet.agents["ash"].text().count("is declined: it is worse") >= 2, "two renewals")
            fleet.agents["ash"].stop()
            self.assertEqual((fleet.folder / "ash/model.own.safetensors").read_bytes(), good)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
