"""The runs and the boards of tests/golden/v8 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene, metadata_of, wait_for
from v3_runs import saved_runs
from v4_fleet import copy_fleet, models_of, serve_with_keys, serve_without_boards
from v5_runs import retrain, serve_boards
from v7_runs import finish_killed_run

GOLDEN = Path(__file__).resolve().parent / "v8"
DATA = GOLDEN.parent / "v7/data"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


class Fleet(GoldenTest):
    def test_the_folder_gives_the_same_answers(self) -> None:
        before = answers_of(GOLDEN / "serve")
        # The release called this model current, although a newer one was held back from the board.
        held = models_of(before["models"], "garage")["level"]
        held.update(state="held_back", offered="2")
        del held["reason"]
        with copy_fleet(PROGRAMS, GOLDEN, DATA) as scene:
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), before["runs"])
            serve_without_boards(scene)
            for question in ("models", "agents"):
                self.assert_contains(scene.ask(question)[0], before[question])
            self.assert_contains(scene.ask("status")[0]["jobs"], before["jobs"])

    def test_the_odd_board_is_held_back_until_a_run_with_sound_data(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN, DATA) as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertIn("odd data: 'garage' (new models are held back)", scene.signet("status"))
            self.assertEqual(metadata_of(scene.folder / "garage/model.level.safetensors")["run_name"], "1")
            self.assertEqual(retrain(scene, "runs/2/job.toml"), 0)
            self.assertNotIn("odd data", scene.signet("status"))
            self.assertEqual(models_of(scene.ask("models")[0], "garage")["level"]["offered"], "5")

    def test_the_resumed_run_counts_on_from_its_saved_votes(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN, DATA) as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            scene.signet("resume", "4", "--rounds", "220")
            wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
            self.assertRegex(scene.signet("status"), r"run 4 is withheld: .*'cellar'")
            self.assertEqual(scene.ask("status")[0]["jobs"][1]["absent"], ["cellar"])


class KilledRun(GoldenTest):
    before = answers_of(GOLDEN / "orthogonal")

    def test_its_state_gives_the_same_answers(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "orthogonal") as scene:
            self.assert_contains(scene.saved_run(), self.before["killed"])

    def test_it_continues_with_the_orthogonal_outcome(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "orthogonal") as scene:
            # The sums of the measured rate may depend on the processor.
            for now, before in zip(finish_killed_run(scene), self.before["parameters"], strict=True):
                self.assertAlmostEqual(now, before, delta=1e-4)
            self.assertNotIn("missed", scene.log("coordinator"))


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
