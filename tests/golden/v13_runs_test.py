"""The fleet and the samples of tests/golden/v13 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene
from v13_runs import model_on, runs_in_use, serve_with_samples, write_heating, write_sound_logs
from v3_runs import saved_runs
from v4_fleet import copy_fleet, serve_with_keys
from v5_runs import retrain, serve_boards

GOLDEN = Path(__file__).resolve().parent / "v13"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))
STANDINGS = ["good"] * 6 + ["declined", "good", "withheld", "withheld", "declined"]


def fleet() -> Scene:
    scene = copy_fleet(PROGRAMS, GOLDEN, GOLDEN / "serve")
    write_sound_logs(scene)
    return scene


def standings(scene: Scene) -> list[str]:
    return [run["standing"] for run in scene.ask("runs")[0]["runs"]]


class Fleet(GoldenTest):
    def test_the_folder_gives_the_same_answers_and_standings(self) -> None:
        before = answers_of(GOLDEN / "serve")
        # Without a coordinator, that release did not know which runs were declined.
        for run in before["runs"]["list"]["runs"] + before["runs"]["details"]["runs"]:
            if STANDINGS[int(run["id"]) - 1] == "declined":
                run.update(good=False, is_declined=True)
        with fleet() as scene:
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), before["runs"])
            self.assertEqual(standings(scene), STANDINGS)
            serve_with_keys(scene)
            self.assertEqual(standings(scene), STANDINGS)
            for question in ("status", "models", "agents"):
                self.assert_contains(scene.ask(question)[0], before[question])

    def test_each_board_keeps_its_models_and_no_remedy_undoes_the_rollback(self) -> None:
        with fleet() as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertEqual([runs_in_use(scene, job) for job in ("heat", "odd", "spoiled", "states", "unseen")],
                             [["1", "1", "11"], ["2"] * 3, ["3", "8", "8"], ["4"] * 3, ["5"] * 3])
            self.assertEqual(model_on(scene, "garage", "odd")["state"], "held_back")
            status = scene.signet("status")
            self.assertIn("`signet deploy 1 --force` returns", status)
            self.assertIn("a much worse night than the last good one: 'attic'", status)

    def test_the_declined_run_is_no_yardstick_and_the_worse_night_stays_withheld(self) -> None:
        with fleet() as scene:
            for board in BOARDS:
                write_heating(scene, board, "unseen", spoiled=500)
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertEqual(retrain(scene, "runs/9/job.toml"), 12)
            saved = json.loads((scene.folder / "signet.deployments").read_text())
            references = {job["name"]: job["reference"] for job in saved["jobs"]}
            self.assertEqual([references[job]["run"] for job in ("heat", "odd", "unseen")], [1, 2, 5])
            self.assertLess(references["odd"]["last_loss"], references["odd"]["first_loss"] / 10)
            self.assertEqual(retrain(scene, "runs/7/job.toml"), 0)
            self.assertEqual(runs_in_use(scene, "odd"), ["13"] * 3)


class Samples(GoldenTest):
    def test_the_sample_configurations_start_both_programs(self) -> None:
        with Scene(PROGRAMS) as scene:
            serve_with_samples(scene, GOLDEN / "samples")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
