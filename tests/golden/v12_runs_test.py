"""The runs and boards of tests/golden/v12 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import math
import subprocess
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of, without_counted_alarms
from scene import BOARDS, Programs, Scene, metadata_of, tensors_of
from v10_runs import predictions
from v11_runs import add_later_rows, alarms_of
from v12_runs import finish_rotated
from v3_runs import TABLES, saved_runs, scattered
from v4_fleet import copy_fleet, serve_with_keys, serve_without_boards
from v5_runs import retrain, serve_boards

GOLDEN = Path(__file__).resolve().parent / "v12"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


class Fleet(GoldenTest):
    before = answers_of(GOLDEN / "serve")

    @staticmethod
    def scene() -> Scene:
        scene = copy_fleet(PROGRAMS, GOLDEN, GOLDEN.parent / "v10/data")
        add_later_rows(scene)
        return scene

    def test_the_folder_gives_the_same_answers(self) -> None:
        with self.scene() as scene:
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), self.before["runs"])
            serve_without_boards(scene)
            for question in ("status", "models", "agents"):
                self.assert_contains(scene.ask(question)[0], without_counted_alarms(self.before[question]))

    def test_the_models_keep_their_predictions(self) -> None:
        with self.scene() as scene:
            self.assert_contains(predictions(scene), self.before["predictions"], tolerance=1e-4)

    def test_the_first_rows_and_the_alarm_outlast_another_run(self) -> None:
        with self.scene() as scene:
            model = scene.folder / "attic/model.pumps.safetensors"
            first_rows = metadata_of(model)["first_rows_ms"]
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertEqual(retrain(scene, "runs/2/job.toml"), 0)
            self.assertEqual((metadata_of(model)["run_name"], metadata_of(model)["first_rows_ms"]), ("7", first_rows))
            self.assertEqual([one["name"] for one in alarms_of(scene)["attic"]["classes"]], ["clog"])


class KilledRuns(GoldenTest):
    def test_each_state_gives_the_same_answers(self) -> None:
        for run in ("rotated", "rotated-built-in", "unequal"):
            with self.subTest(run), Scene(PROGRAMS, GOLDEN / run) as scene:
                self.assert_contains(scene.saved_run(), answers_of(GOLDEN / run))

    def test_each_built_in_run_gives_the_model_of_its_last_round(self) -> None:
        for run in ("rotated-built-in", "unequal"):
            with self.subTest(run), Scene(PROGRAMS, GOLDEN / run) as scene:
                scene.start_coordinator("--rounds", str(answers_of(GOLDEN / run)["status"][0]["round"]))
                scene.finish()
                self.assertEqual(tensors_of(scene.folder / "run.safetensors"),
                                 tensors_of(GOLDEN / run / "killed.safetensors"))

    def test_the_run_of_the_retired_rule_ends_with_its_model(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "unequal") as scene:
            self.assert_retired_run_ends(scene)
            self.assertEqual(tensors_of(scene.folder / "run.safetensors"),
                             tensors_of(GOLDEN / "unequal/killed.safetensors"))

    def test_the_retired_rule_begins_no_new_run(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "unequal") as scene:
            before = scene.saved_run()
            done = subprocess.run([PROGRAMS.coordinator, "run", "job.toml", "--state", "run.signet", "--fresh"],
                                  cwd=scene.folder, capture_output=True, text=True, check=False)
            self.assertEqual(done.returncode, 3)
            self.assertIn("data.distribution: selects a voting rule that was removed", done.stderr)
            self.assertEqual(scene.saved_run(), before)

    def test_the_rotated_run_of_an_external_model_continues_to_the_same_minimum(self) -> None:
        """The bits differ from those of 0.11, whose agents did not bound their local steps."""
        points = [scattered(1100, board) for board in range(3)]
        minimum = [(a + 2 * b + 3 * c) / 6 for a, b, c in zip(*points)]

        def distance(model: Path) -> float:
            return math.dist(tensors_of(model)["0.external.parameters"], minimum)

        with Scene(PROGRAMS, GOLDEN / "rotated") as scene:
            finish_rotated(scene)
            now, before = scene.folder / "run.safetensors", GOLDEN / "rotated/final.safetensors"
            self.assertLess(distance(now), 1.2 * distance(before))
            self.assertEqual(metadata_of(now)["run"], metadata_of(before)["run"])

    def test_the_rotated_run_of_a_built_in_model_continues_to_its_end(self) -> None:
        folder = GOLDEN / "rotated-built-in"
        with Scene(PROGRAMS, folder) as scene:
            scene.start_coordinator("--rounds", "40")
            scene.start_agents(TABLES)
            scene.finish()
            self.assert_contains(scene.saved_run()["status"][0],
                                 {"state": "done", "round": 40, "run": answers_of(folder)["status"][0]["run"]})


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
