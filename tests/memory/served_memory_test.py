"""The bounds of docs/performance.md through whole runs under `serve`. Arguments: the folders of the programs."""
from __future__ import annotations

import importlib.util
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from own_fleet import OwnFleet, peak_bytes, wait_for  # noqa: E402

PROGRAMS = sys.argv[1:]
PARAMETERS = 4_000_000


class WholeRuns(unittest.TestCase):
    def test_saves_and_offers_stay_within_the_bounds(self) -> None:
        with OwnFleet(PROGRAMS) as fleet:
            fleet.add_board("a", "--trainer", f"{sys.executable} train.py {PARAMETERS} 0", settings="model.every_s = 1")
            agent = fleet.agents["a"]
            fleet.write_job(PARAMETERS, 20, 'vote.feedback = "carry"', "state.snapshot_every = 8")
            wait_for(lambda: "waiting for" in (fleet.folder / "a.log").read_text(), "an idle agent")
            agent_idle, coordinator_idle = peak_bytes(agent), peak_bytes(fleet.coordinator)
            fleet.train(1)
            fleet.write_job(PARAMETERS, 10, 'vote.feedback = "carry"', start="runs/1/own.safetensors")
            fleet.train(2)
            self.assertLessEqual((peak_bytes(agent) - agent_idle) / PARAMETERS, 26 + 4 + 4)  # a carry and probes
            self.assertLessEqual((peak_bytes(fleet.coordinator) - coordinator_idle) / PARAMETERS, 18 + 1 / 4 + 6)
            for number in 1, 2:
                self.assertLessEqual(fleet.folder_bytes(number) / (4 * PARAMETERS), 5)


if __name__ == "__main__":
    if importlib.util.find_spec("numpy") is None:
        print("skipped: NumPy is not installed")
        sys.exit(4)
    unittest.main(argv=sys.argv[:1])
