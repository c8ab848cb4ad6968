"""The job for faults of tests/golden/v10 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import os
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene, metadata_of, wait_for
from v10_runs import ROWS, START, STEP, predictions, rows_of
from v3_runs import saved_runs
from v4_fleet import copy_fleet, serve_with_keys, serve_without_boards
from v5_runs import retrain, serve_boards

GOLDEN = Path(__file__).resolve().parent / "v10"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


def alarms_of(scene: Scene) -> dict[str, list[str] | None]:
    """The classes that each board reports; None if it does not."""
    reports = {board["name"]: board["models"][0]["alarms"] for board in scene.ask("models")[0]["boards"]}
    return {name: report and [one["name"] for one in report["classes"]] for name, report in reports.items()}


class Fleet(GoldenTest):
    def test_the_folder_gives_the_same_answers(self) -> None:
        # The normal samples of a job for faults test its false alarms, so it is not untested.
        written = json.dumps(answers_of(GOLDEN / "serve"))
        before = json.loads(written.replace('"is_untested": true', '"is_untested": false'))
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            # A run without a state file has the time of its folder, which git does not keep.
            os.utime(scene.folder / "runs/1", (before["runs"]["list"]["runs"][0]["time"],) * 2)
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), before["runs"])
            serve_without_boards(scene)
            for question in ("status", "models", "agents"):
                self.assert_contains(scene.ask(question)[0], before[question])
            self.assertEqual(alarms_of(scene), dict.fromkeys(BOARDS))

    def test_the_models_keep_their_levels_and_predictions(self) -> None:
        before = answers_of(GOLDEN / "serve")["predictions"]
        self.assertEqual([row["class"] for row in before["attic"]], ["normal"] * 10 + ["clog"] * 10)
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            self.assert_contains(predictions(scene), before, tolerance=1e-4)

    def test_the_stopped_run_resumes(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            rounds = scene.ask("runs", "3")[0]["runs"][0]["round"] + 200
            scene.signet("resume", "3", "--rounds", str(rounds))
            wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
            self.assertEqual(scene.ask("status")[0]["round"], rounds)

    def test_the_first_rows_are_those_of_the_old_model(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            with (scene.folder / "attic.csv").open("a") as log:
                log.write(rows_of("attic", range(ROWS, ROWS + 200), range(ROWS + 50, ROWS + 150)))
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertEqual(retrain(scene, "runs/2/job.toml"), 0)
            self.assertEqual(alarms_of(scene), {"attic": ["clog"], "cellar": [], "garage": []})
            metadata = metadata_of(scene.folder / "attic/model.pumps.safetensors")
            span = [START + row * STEP - START.replace(1970, 1, 1) for row in (0, ROWS - 1)]
            self.assertEqual(json.loads(metadata["first_rows_ms"]), [1000 * end.total_seconds() for end in span])
            self.assertEqual([row["class"] for row in predictions(scene)["attic"][10:]], ["clog"] * 10)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
