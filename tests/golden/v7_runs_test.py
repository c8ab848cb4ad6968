"""The runs and the boards of tests/golden/v7 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene, wait_for
from v3_runs import saved_runs
from v4_fleet import copy_fleet, serve_with_keys, serve_without_boards
from v5_runs import retrain, serve_boards
from v7_runs import finish_killed_run

GOLDEN = Path(__file__).resolve().parent / "v7"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


class Fleet(GoldenTest):
    def test_the_folder_gives_the_same_answers(self) -> None:
        before = answers_of(GOLDEN / "serve")
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), before["runs"])
            serve_without_boards(scene)
            for question in ("models", "agents"):
                self.assert_contains(scene.ask(question)[0], before[question])
            self.assert_contains(scene.ask("status")[0]["jobs"], before["jobs"])
            self.assertIn("run 2 is withheld: it was trained without 'garage'", scene.signet("status"))

    def test_the_withheld_run_keeps_its_absence_when_it_is_resumed(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            scene.signet("resume", "2", "--rounds", "350")
            wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
            self.assertEqual(scene.ask("status")[0]["jobs"][0]["absent"], ["garage"])

    def test_the_upgrade_accepts_no_shrunken_log(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            log = scene.folder / "attic.csv"
            log.unlink()
            log.write_text("".join((GOLDEN / "data/attic.csv").read_text().splitlines(keepends=True)[:25]))
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            retrain(scene, "runs/2/job.toml")
            self.assertIn("a shrunken log: 'attic' (24 samples instead of 300)", scene.signet("status"))


class KilledRun(GoldenTest):
    before = answers_of(GOLDEN / "measured")

    def test_its_state_gives_the_same_answers(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "measured") as scene:
            self.assert_contains(scene.saved_run(), self.before["killed"])

    def test_it_continues_with_its_measured_rate_and_counts_votes_from_the_upgrade(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "measured") as scene:
            # The sums of the measurement may depend on the processor.
            for now, before in zip(finish_killed_run(scene), self.before["parameters"], strict=True):
                self.assertAlmostEqual(now, before, delta=1e-4)
            self.assertNotRegex(scene.log("coordinator"), "missed|too few boards measure")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
