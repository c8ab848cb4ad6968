"""The runs and the boards of tests/golden/v6 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene
from v3_runs import saved_runs
from v4_fleet import copy_fleet, serve_with_keys, serve_without_boards, wait_for_report
from v5_runs import retrain, serve_boards
from v6_runs import finish_killed_run

GOLDEN = Path(__file__).resolve().parent / "v6"
BEFORE = answers_of(GOLDEN / "serve")
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


class Fleet(GoldenTest):
    def test_the_folder_gives_the_same_answers(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            # A result names its model in the folder's present place.
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), BEFORE["runs"])
            serve_without_boards(scene)
            for question in ("models", "agents"):
                # A first model that was never offered is now in use like any other.
                before = json.loads(json.dumps(BEFORE[question]).replace('"unchecked"', '"current"'))
                self.assert_contains(scene.ask(question)[0], before)
            states, young = scene.ask("status")[0]["jobs"]
            self.assert_contains(states, BEFORE["jobs"][0])
            self.assertRegex(states["text"], "run 3 is withheld: it was trained without 'garage', and the class 'worn'")
            self.assertEqual((young["good_run"], young["boards"]), ("", 3))

    def test_one_command_gives_up_the_board_of_the_withheld_run(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            serve_with_keys(scene)
            serve_boards(scene, "attic", "cellar")
            self.assertIn("the class 'worn'", scene.signet("forget", "garage"))
            self.assertEqual(retrain(scene, "runs/3/job.toml"), 0)
            self.assertNotEqual(wait_for_report(scene, "attic")["states"]["offered"], "1")

    def test_the_first_run_after_the_upgrade_notices_a_shrunken_log(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            log = scene.folder / "attic.csv"
            lines = log.read_text().splitlines(keepends=True)
            log.unlink()
            log.write_text("".join(lines[:25]))
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertEqual(retrain(scene, "runs/3/job.toml"), 12)
            self.assertIn("a shrunken log: 'attic' (24 samples instead of 300)", scene.signet("status"))


class KilledRun(GoldenTest):
    before = answers_of(GOLDEN / "votes")

    def test_its_state_gives_the_same_answers(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "votes") as scene:
            self.assert_contains(scene.saved_run(), self.before["killed"])

    def test_its_votes_are_counted_again_and_it_continues_bit_for_bit(self) -> None:
        self.assertGreater((GOLDEN / "votes/run.signet-votes").stat().st_size, 65_600 // 8 * len(BOARDS))
        with Scene(PROGRAMS, GOLDEN / "votes") as scene:
            self.assertEqual(finish_killed_run(scene), self.before["sha256"])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
