"""The runs and the boards of tests/golden/v11 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of, without_counted_alarms
from scene import BOARDS, Programs, Scene, metadata_of
from v10_runs import START, STEP, predictions
from v11_runs import ALARM, STOPPED_IN_ROUND, add_later_rows, alarms_of
from v3_runs import saved_runs
from v4_fleet import copy_fleet, serve_with_keys, serve_without_boards
from v5_runs import retrain, serve_boards

GOLDEN = Path(__file__).resolve().parent / "v11"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))
CLOG = {"name": "clog", "days": 1, "newest_age_days": 4}


class Fleet(GoldenTest):
    before = answers_of(GOLDEN / "serve")

    @staticmethod
    def scene() -> Scene:
        scene = copy_fleet(PROGRAMS, GOLDEN, GOLDEN.parent / "v10/data")
        add_later_rows(scene)
        return scene

    def assert_only_attic_has(self, scene: Scene, *alarms: object) -> None:
        classes = {board: report["classes"] for board, report in alarms_of(scene).items()}
        self.assert_contains(classes, {"attic": list(alarms), "cellar": [], "garage": []})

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

    def test_the_alarm_stays_until_it_is_answered(self) -> None:
        """The model in use was trained on rows after the alarm, so only the saved first rows keep it a later row."""
        with self.scene() as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            old_file = scene.folder / "attic/model.pumps.first_rows"
            until_ms = json.loads(old_file.read_text())["until_ms"]
            for _ in range(2):  # The second run reads what today's agent has saved.
                self.assertEqual(retrain(scene, "runs/2/job.toml"), 0)
                span = json.loads(metadata_of(scene.folder / "attic/model.pumps.safetensors")["first_rows_ms"])
                self.assertEqual((span[1], old_file.exists()), (until_ms, False))
                self.assert_only_attic_has(scene, CLOG)
                self.assertEqual([row["class"] for row in predictions(scene)["attic"][10:]], ["clog"] * 10)
            (scene.folder / "attic.labels").write_text(
                f"from,to,label\n{START + ALARM.start * STEP},{START + ALARM.stop * STEP},clog\n")
            self.assertEqual(retrain(scene, "runs/2/job.toml"), 0)
            self.assert_only_attic_has(scene)


class UnequalRun(GoldenTest):
    folder = GOLDEN / "unequal"

    def test_its_state_gives_the_same_answers(self) -> None:
        before = answers_of(self.folder)
        self.assert_contains(before["status"][0], {"state": "stopped", "round": STOPPED_IN_ROUND})
        with Scene(PROGRAMS, self.folder) as scene:
            self.assert_contains(scene.saved_run(), before)

    def test_it_ends_with_its_model(self) -> None:
        with Scene(PROGRAMS, self.folder) as scene:
            self.assert_retired_run_ends(scene)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
