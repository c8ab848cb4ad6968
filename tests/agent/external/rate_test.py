"""The rate of external models. Arguments: the folders of signet-agent, signet-coordinator and signet."""

import json
import math
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from own_fleet import OwnFleet, wait_for  # noqa: E402

PROGRAMS = sys.argv[1:]
SIZE, ROUNDS = 40_000, 40  # a gradient has more than one piece
UNMEASURED = 'rate.smoothness = "dimension"'

#: Pulls the first `used` parameters from 0.5 to 2, with the curvature `scale`. The arguments are Python statements.
TRAINER = f"""
import os, sys, numpy, signet
board = os.environ.get("BOARD", signet.board()[0])
scale, offset, noise, used, seeded, rounds, skipped = 1, 0, 0.01, {SIZE}, True, None, None
exec(";".join(sys.argv[1:]))
stream = numpy.random.default_rng(1)
def loss_at(weights):
    return scale * float(numpy.sum((weights[:used] - 2) ** 2)) / 2 + offset
def gradient(weights, about):
    random = numpy.random.default_rng(about.seed) if seeded else stream
    for part in range(0 if about.number == skipped else 2):
        slope = scale * (weights - 2 + random.normal(0, noise))
        slope[used:] = 0
        yield signet.Part(slope, loss_at(weights), 32)
    with open(f"{{board}}.rounds", "a") as file:
        print(about.number, 0, file=file)
signet.Trainer(gradient, {SIZE}, 1000, held_out=100, evaluate=lambda at: signet.Score(loss_at(at), 100)).run(rounds)
"""


class Rates(unittest.TestCase):
    def setUp(self):
        self.fleet = self.enterContext(OwnFleet(PROGRAMS))
        self.fleet.write("train.py", TRAINER)

    def simulate(self, statements="", *keys, options=()):
        """Returns the rates of three boards' run."""
        fleet = self.fleet
        fleet.write_job(SIZE, ROUNDS, *keys, agents=3)
        code = fleet.start("simulate", "signet", "simulate", "job.toml", "--json", "out.json", "--rows", *options,
                           "--trainer", f"{sys.executable} train.py {statements}").wait()
        self.assertEqual(code, 0, self.log("simulate"))
        return [row["rate"] for row in json.loads((fleet.folder / "out.json").read_text())["rows"]]

    def log(self, name):
        return (self.fleet.folder / f"{name}.log").read_text()

    def asked(self, board):
        return [number for number, _ in self.fleet.rounds_of(board)]

    def assert_follows_equation_1(self, rates):
        """S / L is the distance from the minimum, whatever the curvature."""
        for k in 1, 2, 3, 4:
            wanted = math.sqrt((1.5 - sum(rates[:k])) * 0.5 / math.sqrt(ROUNDS)) * (k + 1) / (ROUNDS / 4)
            self.assertAlmostEqual(rates[k] / wanted, 1, delta=0.01, msg=f"round {k}")

    def test_the_rate_does_not_follow_the_scale_of_the_loss(self):
        for scale in 0.01, 1, 100:
            self.assert_follows_equation_1(self.simulate(f"scale={scale} offset={scale * SIZE}"))
        self.assertNotIn("smoothness", self.log("simulate"))

    def test_one_older_trainer_does_not_prevent_the_measurement(self):
        self.assert_follows_equation_1(self.simulate(f"scale=0.01 offset={SIZE} 'signet._HAS_PROBES*=board>0'"))
        self.assertEqual(self.asked(0)[:ROUNDS], list(range(ROUNDS)))

    def test_older_trainers_keep_the_rate_for_sparse_gradients(self):
        rates = self.simulate(f"used=400 offset={SIZE} signet._HAS_PROBES=0")
        self.assertEqual(rates, self.simulate(f"used=400 offset={SIZE}", UNMEASURED))
        dense = self.simulate(f"used=400 offset={SIZE}", f"rate.smoothness = {SIZE}")
        self.assertAlmostEqual(rates[0] / dense[0], math.sqrt(97), delta=0.01)

    def test_a_trainer_that_ignores_the_seed_is_named_and_asked_no_more(self):
        rates = self.simulate("scale=0.01 seeded=False")
        self.assertEqual(self.log("simulate").count("two different gradients for the same seed"), 3)
        self.assertEqual(self.asked(0)[:ROUNDS + 2], sorted([*range(ROUNDS), 1, 1]))
        self.assertAlmostEqual(rates[10] / self.simulate("scale=0.01", UNMEASURED)[10], 1, delta=0.02)

    def test_a_trainer_may_leave_out_a_round_with_a_probe(self):
        self.simulate("skipped=1")
        self.assertEqual(self.asked(0)[:15], sorted([*range(12), 1, 9, 9]))

    def test_a_given_rate_needs_no_probe(self):
        self.assertEqual(set(self.simulate(options=["--rate", "0.125", "--schedule", "constant"])), {0.125})
        self.assertEqual(self.asked(0)[:ROUNDS], list(range(ROUNDS)))

    def test_probes_do_not_count_as_rounds(self):
        fleet = self.fleet
        fleet.add_board("shed")
        trainer = fleet.start("trainer", sys.executable, "train.py", f"rounds={ROUNDS}", BOARD="shed",
                              SIGNET_TRAINER=f"{fleet.sockets}/shed")
        fleet.write_job(SIZE, ROUNDS)
        fleet.train(1)
        wait_for(lambda: trainer.poll() == 0, "the end of the trainer")
        self.assertEqual(self.asked("shed"), sorted([*range(ROUNDS), 1, 1, 9, 17, 25, 33]))

    def test_a_negative_loss_is_evaluated_and_continued(self):
        fleet = self.fleet
        for board in "a", "b":
            fleet.add_board(board, "--trainer", f"{sys.executable} train.py scale=1e-4 offset=-10")
        fleet.write_job(SIZE, ROUNDS, 'model.retrain = "continue"', "evaluate = { holdout = 0.1, every = 10 }")
        for night in 1, 2:
            fleet.train(night)
            self.assertRegex(fleet.signet("status"), r"held.out.*-(10|9\.9)")
        self.assertNotRegex(self.log("coordinator"), "worse|smoothness|trains a new model")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
