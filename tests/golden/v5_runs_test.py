"""The runs and the boards of tests/golden/v5 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene, tensors_of, wait_for
from v3_runs import saved_runs
from v4_fleet import copy_fleet, forget_reports, models_of, serve_with_keys, serve_without_boards, wait_for_report
from v5_runs import finish_short_run, retrain, serve_boards

GOLDEN = Path(__file__).resolve().parent / "v5"
BEFORE = answers_of(GOLDEN / "serve")
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


class Fleet(GoldenTest):
    def test_the_folder_gives_the_same_answers(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            self.assert_contains(saved_runs(scene), BEFORE["runs"])
            serve_without_boards(scene)
            for question in ("models", "agents"):
                self.assert_contains(scene.ask(question)[0], BEFORE[question])
            jobs = scene.ask("status")[0]["jobs"]
            self.assert_contains(jobs, BEFORE["jobs"])
            self.assertRegex(jobs[1]["text"], "run 4 is withheld.*'worn'")

    def test_the_boards_report_their_models_and_decisions(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            forget_reports(scene)
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            for board in BOARDS:
                before = {job: {key: value for key, value in model.items() if key != "since"}  # the time of the file
                          for job, model in models_of(BEFORE["models"], board).items()}
                self.assert_contains(wait_for_report(scene, board), before)

    def test_the_lost_class_withholds_runs_until_the_loss_is_accepted(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            serve_with_keys(scene)
            serve_boards(scene, "attic", "cellar")
            self.assertEqual(retrain(scene, "runs/4/job.toml"), 12)
            self.assertIn("'worn'", scene.ask("status")[0]["withheld"])
            self.assertEqual(wait_for_report(scene, "attic")["states"]["id"], "3")
            scene.signet("deploy", "4", "--force")
            self.assertEqual(wait_for_report(scene, "attic")["states"]["id"], "4")

    def test_the_next_run_continues_the_continued_one(self) -> None:
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            self.assertEqual(retrain(scene, "runs/2/job.toml"), 0)
            self.assert_contains(json.loads((scene.folder / "runs/5/origin.json").read_text()),
                                 {"run": 2, "fresh_samples": 900, "carries": True})
            self.assertEqual(tensors_of(scene.folder / "runs/5/continued.model"),
                             tensors_of(GOLDEN / "serve/runs/2/offered"))

    def test_the_continued_run_is_trained_further(self) -> None:
        (rounds,) = BEFORE["runs"]["states"]["2"]["rounds"]
        with copy_fleet(PROGRAMS, GOLDEN) as scene:
            serve_with_keys(scene)
            serve_boards(scene, *BOARDS)
            scene.signet("resume", "2", "--rounds", "120")
            wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
            self.assert_contains(scene.ask("status")[0], {"id": "2", "round": 120, "rule": "votes with a carry"})
            self.assert_contains(scene.ask("rounds")[0][:len(rounds)], rounds)


class ShortRun(GoldenTest):
    def test_it_goes_on_with_its_whitening_its_carry_and_its_rate(self) -> None:
        """Gradients depend on the processor, so only the next rounds are compared closely."""
        before = answers_of(GOLDEN / "short")
        first = before["stopped"]["status"][0]["round"]
        with Scene(PROGRAMS, GOLDEN / "data", GOLDEN / "short") as scene:
            self.assert_contains(scene.saved_run(), before["stopped"])
            now = finish_short_run(scene)
            self.assert_contains(now["status"][0], {"state": "done", "round": 80, "rule": "votes with a carry"})
            self.assert_contains(now["rounds"][0][first:first + 8], [
                {key: one[key] for key in ("rate", "train_loss", "voters")}
                for one in before["finished"]["rounds"][0][first:first + 8]], 0.02)
            self.assertGreater(scene.ask("evaluate", "run.safetensors", "garage.csv")[0]["accuracy"], 0.97)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
