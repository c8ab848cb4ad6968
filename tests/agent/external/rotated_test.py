"""Rotated votes with trainers that know nothing of them. Arguments: the folders of the programs."""
from __future__ import annotations

import struct
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from own_fleet import OwnFleet, wait_for  # noqa: E402

PROGRAMS = sys.argv[1:]
ROWS, SIZE, ROUNDS = 100, 40_000, 20  # The votes on so many parameters are saved in place of the remainder.

#: Board a pulls towards 0 and b towards 2, in two unequal parts. Round N waits while there is a file hold-N.
#: Arguments: the rounds of run(), and whether some batches are broken.
TRAINER = f"""
import os, sys, time, numpy, signet
board, rounds, broken = os.environ["BOARD"], int(sys.argv[1]), sys.argv[2] == "broken"
def gradient(weights, about):
    while os.path.exists(f"hold-{{about.number}}"):
        time.sleep(0.02)
    with open(board + ".requests", "a") as file:
        print(about.number, about.seed, about.local_steps, file=file)
    error = weights - (2 if board == "b" else 0)
    if broken and about.seed % 5 == 0:
        return [] if about.seed % 2 else signet.Part(error * numpy.nan, 1, 32)
    return [signet.Part(error + 3, 1, 8), signet.Part(error - 1, 1, 24)]
done = signet.Trainer(gradient, {SIZE}, 1000).run(rounds or None)
open(f"{{board}}.done-{{done}}", "w").close()
time.sleep(1000)
"""


def prepare(fleet: OwnFleet, arguments: str, rows: int = ROWS) -> None:
    fleet.write("train.py", TRAINER)
    for board in "a", "b":
        fleet.add_board(board, "--trainer", f"{sys.executable} train.py {arguments}")
    fleet.write_job(SIZE, ROUNDS, 'vote.feedback = "rotated"', "round.quorum = 2", rows=rows)


def model_of(fleet: OwnFleet) -> tuple[float, ...]:
    fleet.await_model(1)
    return struct.unpack(f"<{SIZE}f", (fleet.folder / "runs/1/own.safetensors").read_bytes()[-4 * SIZE:])


class Rotated(unittest.TestCase):
    def test_each_local_step_is_a_plain_request_and_rounds_are_counted_whole(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            prepare(fleet, f"{ROUNDS} whole", rows=0)
            fleet.train(1)
            self.assertAlmostEqual(sum(model_of(fleet)) / SIZE, 1, delta=0.03)
            requests = [line.split() for line in (fleet.folder / "a.requests").read_text().splitlines()]
            self.assertEqual([int(number) for number, _, _ in requests], sorted(list(range(ROUNDS)) * 10))
            self.assertEqual(len({seed for _, seed, _ in requests}), 10 * ROUNDS)
            self.assertEqual({steps for _, _, steps in requests}, {"1"})
            self.assertTrue((fleet.folder / f"a.done-{ROUNDS}").exists())
            status = fleet.ask("status")
            self.assertEqual(status["rule"], "rotated votes")
            self.assertGreater(status["rate"], 0)

    def test_broken_batches_cost_no_round(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            prepare(fleet, "0 broken", rows=0)
            fleet.train(1)
            self.assertAlmostEqual(sum(model_of(fleet)) / SIZE, 1, delta=0.03)
            self.assertNotIn("abstained", fleet.coordinator.text())
            self.assertRegex(fleet.agents["a"].text(), r"skipped \d local steps? of round \d+ \(1 such round so far\)")

    def test_a_board_with_a_wrong_unit_is_left_out_of_a_regression(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            prepare(fleet, "0 whole", rows=0)
            fleet.write("train.py", TRAINER.replace('(2 if board == "b" else 0)', '{"a": 0, "b": 2, "c": 1000}[board]'))
            fleet.add_board("c", "--trainer", f"{sys.executable} train.py 0 whole")
            fleet.write_job(SIZE, ROUNDS, 'vote.feedback = "rotated"', "round.quorum = 3", rows=0)
            fleet.train(1)
            self.assertAlmostEqual(sum(model_of(fleet)) / SIZE, 1, delta=0.03)
            self.assertRegex(fleet.signet("agents", "--full"),
                             r"\nc .*20 of its votes were left out, because its gradients are over a hundred times")

    def test_a_killed_coordinator_continues_bit_for_bit_with_other_kernels(self) -> None:
        models = []
        for kills in False, True:
            with OwnFleet(PROGRAMS) as fleet:
                prepare(fleet, "0 whole")
                fleet.write("hold-12", "")
                fleet.signet("start", "job.toml")
                wait_for(lambda: fleet.ask("status").get("round") == 12, "round 12")
                self.assertTrue((fleet.folder / "runs/1/own.signet-votes").exists())
                if kills:
                    fleet.kill_and_restart()
                (fleet.folder / "hold-12").unlink()
                models.append(model_of(fleet))
        self.assertTrue(models[0] == models[1])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
