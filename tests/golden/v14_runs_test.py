"""The fleet and the samples of tests/golden/v14 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene
from v13_runs import serve_with_samples
from v14_runs import CLOGS, add_later_rows, alarms_of, marks_of, times_of, write_first_rows
from v3_runs import saved_runs
from v4_fleet import copy_fleet, serve_with_keys
from v5_runs import retrain, serve_boards

GOLDEN = Path(__file__).resolve().parent / "v14"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))
FACTS = ("job", "from", "to", "rows", "class", "columns", "seen")


def fleet() -> Scene:
    scene = copy_fleet(PROGRAMS, GOLDEN, GOLDEN / "serve")
    write_first_rows(scene)
    add_later_rows(scene)
    return scene


def unanswered(alarms):
    """Answered alarms leave the list with time, so v14_test.cpp compares those."""
    return {board: [{key: one[key] for key in FACTS} for one in own if not one["answered"]]
            for board, own in alarms.items()}


class Fleet(GoldenTest):
    before = answers_of(GOLDEN / "serve")

    def test_the_folder_gives_the_same_runs_alarms_and_marks(self) -> None:
        with fleet() as scene:
            runs = json.dumps(saved_runs(scene)).replace(str(scene.folder), "/tmp/signet-golden")
            self.assert_contains(json.loads(runs), self.before["runs"])
            serve_with_keys(scene)
            self.assert_contains(scene.ask("agents")[0], self.before["agents"])
            self.assertEqual(unanswered(alarms_of(scene)), unanswered(self.before["alarms"]))
            self.assert_contains(marks_of(scene), self.before["marks"])

    def test_the_boards_keep_their_alarms_and_marks_and_train(self) -> None:
        with fleet() as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            scene.wait_for(lambda: marks_of(scene)["cellar"][0]["state"] == "taken", "the waiting mark")
            self.assertIn(times_of(CLOGS["cellar"])[0], (scene.folder / "cellar/model.periods").read_text())
            self.assert_contains(marks_of(scene)["attic"], self.before["marks"]["attic"])
            self.assertEqual(retrain(scene, "runs/3/job.toml"), 0)
            now = unanswered(alarms_of(scene))
            for board, alarms in unanswered(self.before["alarms"]).items():
                for alarm in alarms:
                    self.assertEqual(now[board].count(alarm), 1, alarm)


class Samples(GoldenTest):
    def test_the_sample_configurations_start_both_programs(self) -> None:
        with Scene(PROGRAMS) as scene:
            serve_with_samples(scene, GOLDEN / "samples")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
