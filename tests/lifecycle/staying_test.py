#!/usr/bin/python3
"""`signet-agent serve` takes part in one run after another, with real processes.

    tests/lifecycle/staying_test.py build/dev [--runs 200]"""

import argparse
import json
import os
import re
import shutil
import struct
import sys
import tempfile
import unittest
from pathlib import Path

from lifecycle_test import become_ordinary_user, copy_programs
from processes import output_of, wait_for
from retrained_fleet import RetrainedFleet, labels, write
from retraining_test import JOB, rows

PYTHON = Path(__file__).resolve().parents[2] / "python"
# The job has the rounds of docs/trainer.md. The example draws new samples for each run, so a run that stops halfway
# can end with four times the loss of the one before, and is then withheld.
EXTERNAL = {"name": '"j"', "model.type": '"external"', "model.parameters": "3", "model.start": '"start.safetensors"',
            "stop.rounds": "400", "state.durability": '"snapshot"'}
WARM_RUNS = 5


class Staying(unittest.TestCase):
    folder = ""
    runs = 0

    def open(self, job, *options, keys=False, serve=True):
        self.fleet = RetrainedFleet(self.folder, tempfile.mkdtemp(dir=self.folder), "keep_runs = 2", keys,
                                    ("serve", *options))
        self.addCleanup(self.fleet.close)
        write(self.fleet.path("job.toml"), "".join(f"{key} = {value}\n" for key, value in job.items()))
        if serve:
            self.fleet.serve()
        for board in "attic", "cellar":
            write(self.fleet.log(board), rows(600, board))
            self.fleet.switch_on(board)
        self.agent = self.fleet.agents["attic"]

    def train(self):
        done = self.fleet.signet("start", "job.toml", "--agents", "2", "--wait")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertEqual(self.agent.codes, [])

    def usage(self):
        """Of the idle agent: private memory in kB, threads and descriptors. Sanitizers keep freed memory."""
        self.fleet.await_boards()
        process = Path(f"/proc/{self.agent.starts[0].pid}")
        status = dict(re.findall(r"^(\w+):\s+(\d+)", (process / "status").read_text(), re.M))
        sanitized = int(status["VmSize"]) > 2 ** 32
        # An agent with a key hides its descriptors from ordinary users.
        descriptors = None if self.fleet.keys else len(os.listdir(process / "fd"))
        return 0 if sanitized else int(status["RssAnon"]), int(status["Threads"]), descriptors

    def check_level(self):
        for _ in range(WARM_RUNS):
            self.train()
        before = self.usage()
        for _ in range(self.runs - WARM_RUNS):
            self.train()
        after = self.usage()
        print(f"kB, threads and descriptors after {WARM_RUNS} runs: {before}, after {self.runs}: {after}")
        self.assertLess(after[0], before[0] + 1000)
        self.assertEqual(after[1:], before[1:])
        self.assertEqual(self.agent.text().count("this replica is equal to"), self.runs)

    def test_resources_stay_level_with_keys(self):
        self.open({**JOB, "stop.rounds": "60"}, keys=True)
        self.check_level()

    def test_resources_stay_level_with_an_external_trainer(self):
        self.open(EXTERNAL, "--trainer", f"OPENBLAS_NUM_THREADS=1 {sys.executable} {self.folder}/line.py")
        header = json.dumps({"parameters": {"dtype": "F32", "shape": [3], "data_offsets": [0, 12]}}).encode()
        Path(self.fleet.path("start.safetensors")).write_bytes(
            struct.pack("<Q", len(header)) + header + struct.pack("<3f", 1, 1, -1))
        self.check_level()

    def test_the_data_are_freed_after_a_run(self):
        self.open(JOB)
        self.train()
        before = self.usage()[0]
        write(self.fleet.log("attic"), rows(400_000, 1))  # 4.8 MB as samples
        self.train()
        self.assertIn("400000 samples", self.agent.text())
        self.assertLess(self.usage()[0], before + 3000)

    def test_a_board_serves_one_coordinator_after_another_and_stops_cleanly(self):
        self.open({**JOB, "training.adapt": '"yes"'}, serve=False)
        for job in "j", "k", "l":
            path = Path(self.fleet.path("job.toml"))
            path.write_text(re.sub("name = .*", f'name = "{job}"', path.read_text()))
            output_of([self.fleet.program("signet-coordinator"), "run", "job.toml", "--agents", "2", "--config",
                       "coordinator.toml", "--json", "report.json"], self.fleet.folder)
            report = json.loads(Path(self.fleet.path("report.json")).read_text())
            wait_for("the board's model", lambda: os.path.exists(self.fleet.model("attic", job)))
            self.assertEqual(labels(self.fleet.model("attic", job))["run"], report["run"])
        self.assertNotIn("when the agent starts again", self.agent.text())
        self.fleet.switch_off("attic")
        self.assertEqual(self.agent.codes, [0])


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("build")
    parser.add_argument("--runs", type=int, default=15)
    options, sys.argv[1:] = parser.parse_known_args()
    Staying.runs = options.runs
    with tempfile.TemporaryDirectory(prefix="signet-staying-") as Staying.folder:
        copy_programs(options.build, Staying.folder)
        for name in "signet.py", "examples/line.py":
            shutil.copy(PYTHON / name, Staying.folder)
        become_ordinary_user(Staying.folder)
        return 0 if unittest.main(exit=False).result.wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())
