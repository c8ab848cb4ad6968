"""The runs and the boards of tests/golden/v9 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import time
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene, metadata_of, wait_for
from v3_runs import saved_runs
from v4_fleet import copy_fleet, serve_with_keys, serve_without_boards
from v5_runs import retrain, serve_boards

GOLDEN = Path(__file__).resolve().parent / "v9"
DATA = GOLDEN.parent / "v7/data"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


def fleet(idle_days: int = 0) -> Scene:
    """A copy in which the job with a schedule was last started so many days ago."""
    scene = copy_fleet(PROGRAMS, GOLDEN, DATA)
    file = scene.folder / "signet.deployments"
    saved = json.loads(file.read_text())
    saved["schedules"][0]["started"] = int(time.time()) - idle_days * 24 * 3600
    file.write_text(json.dumps(saved))
    return scene


def problems_of(scene: Scene) -> dict[str, set[str]]:
    return {job["name"]: {one["problem"] for one in job["problems"]} for job in scene.ask("status")[0]["jobs"]}


class Fleet(GoldenTest):
    def test_the_folder_gives_the_same_answers(self) -> None:
        before = answers_of(GOLDEN / "serve")
        with fleet() as scene:
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), before["runs"])
            serve_without_boards(scene)
            for question in ("status", "models", "agents"):
                self.assert_contains(scene.ask(question)[0], before[question])

    def test_the_job_becomes_overdue_after_its_saved_age(self) -> None:
        for days in (7, 9):
            with fleet(days) as scene:
                serve_with_keys(scene)
                self.assertEqual("overdue" in problems_of(scene)["states"], days > 8)

    def test_the_retired_job_returns_with_its_next_run(self) -> None:
        with fleet() as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertEqual(set(problems_of(scene)), {"level", "states"})
            self.assertEqual(retrain(scene, "runs/4/job.toml"), 0)
            self.assertEqual(set(problems_of(scene)), {"level", "states", "trial"})
            self.assertEqual(scene.ask("status")[0]["retired_jobs"], [])

    def test_the_resumed_run_keeps_the_mark_of_its_odd_board(self) -> None:
        with fleet() as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            scene.signet("resume", "3", "--rounds", "220")
            wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
            (saved,) = scene.ask("agents", "--state", "runs/3/level.signet")
            remarks = {agent["name"]: agent["remark"] for agent in saved["agents"]}
            self.assertIn("its column 'f' is 10394 times as large", remarks["garage"])
            self.assertEqual(metadata_of(scene.folder / "garage/model.level.safetensors")["run_name"], "2")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
