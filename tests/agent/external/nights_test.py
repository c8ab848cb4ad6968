"""External trainers in one run after another. Arguments: the folders of the programs."""
from __future__ import annotations

import importlib.util
import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from own_fleet import OwnFleet, wait_for  # noqa: E402

PROGRAMS = sys.argv[1:]
PARAMETERS, ROUNDS = 400_000, 12
MODEL, SIGNS = 4 * PARAMETERS, ROUNDS * PARAMETERS // 8  # bytes

#: Its first gradient outlasts a deadline of 1 s, and its evaluation the 10 s that the end of any run waits.
SLOW_TRAINER = """
import functools, time, signet
@functools.cache
def compile_model():
    print("compiling", flush=True)
    time.sleep(2)
def gradient(weights, about):
    compile_model()
    return [signet.Part(weights - 1, 1, 32)] * 2
def evaluate(weights):
    time.sleep(12)
    return signet.Score(0.125, 6400)
signet.Trainer(gradient, 10, 1000, evaluate=evaluate, held_out=6400).run()
"""


def values_of(path: Path) -> bytes:
    return path.read_bytes()[-MODEL:]


class Nights(unittest.TestCase):
    def test_each_run_waits_for_a_service_that_reads_the_present_data(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            for board, seconds in ("quick", 0), ("slow", 1):
                fleet.add_board(board)
                fleet.start_service(board, f"{sys.executable} train.py 10 {seconds}")
            fleet.write_job(10, ROUNDS)
            for night in 1, 2:
                logs = [fleet.folder / f"{board}-trainer.log" for board in fleet.agents]
                wait_for(lambda: all(log.read_text().count("waiting for") >= night for log in logs), "idle trainers")
                fleet.write("target.txt", str(10 + night))
                fleet.train(night)
                for board in fleet.agents:
                    rounds = [number for number, target in fleet.rounds_of(board) if target == 10 + night]
                    self.assertEqual(sorted(set(rounds))[:ROUNDS], list(range(ROUNDS)), board)
            self.assertNotIn("anomaly", (fleet.folder / "coordinator.log").read_text())

    def test_a_service_without_data_trains_with_a_trainer_that_has_a_home(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            (fleet.folder / "shed").mkdir()
            token = json.loads(fleet.signet("token", "--name", "shed", "--json"))["token"]
            fleet.run("signet-agent", "join", token, "--config", "shed/agent.toml", "--no-start")
            fleet.agents["shed"] = fleet.start("shed", "signet-agent", "serve", "--config", "shed/agent.toml",
                                               RUNTIME_DIRECTORY=fleet.sockets,
                                               STATE_DIRECTORY=str(fleet.folder / "shed"))
            fleet.start_service("shed", f'touch "$HOME/cache" && SIGNET_TRAINER={fleet.sockets}/trainer.sock '
                                        f"exec {sys.executable} train.py 10 0")
            fleet.write_job(10, ROUNDS)
            wait_for(lambda: [board["state"] for board in fleet.ask("agents")["agents"]] == ["idle"]
                     or fleet.agents["shed"].poll(), "the board")
            self.assertIsNone(fleet.agents["shed"].poll())
            fleet.train(1)
            self.assertIn((ROUNDS - 1, 1), fleet.rounds_of("shed"))
            self.assertTrue((fleet.folder / "shed/signet-trainer/cache").exists())

    def test_a_slow_trainer_compiles_once_and_finishes_its_evaluation(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            fleet.write("train.py", SLOW_TRAINER)
            fleet.add_board("a")
            fleet.start_service("a", f"{sys.executable} train.py")
            fleet.write_job(10, ROUNDS, "round.deadline_min_s = 1", "round.deadline_max_s = 1",
                            "evaluate.holdout = 0.1")
            fleet.train(1)
            self.assertEqual((fleet.folder / "a-trainer.log").read_text().count("compiling"), 1)
            self.assertIn("raise round.deadline_max_s", (fleet.folder / "coordinator.log").read_text())
            self.assertRegex(fleet.signet("status"), r"held.out.*0\.125")

    def test_an_evaluation_that_is_too_slow_names_the_deadline(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            fleet.write("train.py", SLOW_TRAINER.replace("6400", "64"))
            fleet.add_board("a", "--trainer", f"{sys.executable} train.py")
            fleet.write_job(10, ROUNDS, "round.deadline_max_s = 3", "evaluate.holdout = 0.1")
            fleet.train(1)
            self.assertRegex((fleet.folder / "coordinator.log").read_text(), "no trainer evaluated.*deadline_max_s")

    def received_in(self, fleet: OwnFleet, number: int) -> int:
        """The bytes that the proxy counts in a run. The coordinator must report the same."""
        before = dict(fleet.proxy.bytes)
        fleet.train(number)
        status = fleet.ask("status")
        for way, count in before.items():
            self.assertAlmostEqual(status["bytes_" + way] / (fleet.proxy.bytes[way] - count), 1, delta=0.05)
        self.assertEqual(values_of(fleet.folder / "a/model.safetensors"),
                         values_of(fleet.folder / f"runs/{number}/own.safetensors"))
        return fleet.proxy.bytes["down"] - before["down"]

    def test_a_board_downloads_only_what_it_lacks(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            fleet.add_board("a", "--trainer", f"{sys.executable} train.py {PARAMETERS} 0")
            fleet.write_job(PARAMETERS, ROUNDS)
            self.assertAlmostEqual(self.received_in(fleet, 1), MODEL + SIGNS, delta=MODEL / 10)
            fleet.write_job(PARAMETERS, ROUNDS, start="runs/1/own.safetensors")
            self.assertAlmostEqual(self.received_in(fleet, 2), SIGNS, delta=MODEL / 10)

            # The labels of these files still claim the right parameters.
            for path in (fleet.folder / "a").glob("*.safetensors"):
                path.write_bytes(path.read_bytes()[:-4] + bytes(4))
            fleet.write_job(PARAMETERS, ROUNDS, start="runs/2/own.safetensors")
            self.assertAlmostEqual(self.received_in(fleet, 3), MODEL + SIGNS, delta=MODEL / 10)
            before = fleet.ask("status")["bytes_down"]
            fleet.signet("deploy", "1", "--force")
            first = values_of(fleet.folder / "runs/1/own.safetensors")
            wait_for(lambda: values_of(fleet.folder / "a/model.safetensors") == first, "the first model")
            self.assertAlmostEqual(fleet.ask("status")["bytes_down"] - before, MODEL, delta=MODEL / 10)


if __name__ == "__main__":
    if importlib.util.find_spec("numpy") is None:
        print("skipped: NumPy is not installed")
        sys.exit(4)
    unittest.main(argv=sys.argv[:1])
