"""The coordinator and the boards of tests/golden/v4 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import os
import shutil
import sys
import unittest
from pathlib import Path
from typing import Any

from golden_case import GoldenTest, answers_of
from scene import BOARDS, Programs, Scene, metadata_of, tensors_of, wait_for
from v3_runs import saved_runs
from v4_fleet import (MODEL, ROWS_SEEN, copy_fleet, follow, forget_reports, models_of, serve_with_keys, start_board,
                      wait_for_report)

GOLDEN = Path(__file__).resolve().parent / "v4"
ATTIC = GOLDEN / "boards/attic"
BEFORE = answers_of(GOLDEN / "serve")
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))


def fleet() -> Scene:
    return copy_fleet(PROGRAMS, GOLDEN)


def offer_run_1_to_attic(scene: Scene, *options: str) -> Any:
    serve_with_keys(scene)
    scene.signet("deploy", "1", "attic", *options)
    start_board(scene, "attic")
    return wait_for_report(scene, "attic")["power"]


class Coordinator(GoldenTest):
    def test_the_folder_gives_the_same_answers_without_a_coordinator(self) -> None:
        with fleet() as scene:
            os.utime(scene.folder / "runs/4/power.signet", (1, 1))  # as if the last run had been copied first
            self.assert_contains(saved_runs(scene), BEFORE["runs"])

    def test_serve_knows_the_boards_with_their_models_and_budgets(self) -> None:
        with fleet() as scene:
            serve_with_keys(scene)
            for question in ("models", "agents"):
                self.assert_contains(scene.ask(question)[0], BEFORE[question])

    def test_jobs_get_the_boards_of_their_last_good_run(self) -> None:
        with fleet() as scene:
            serve_with_keys(scene)
            self.assert_contains(scene.ask("status")[0]["jobs"][0],
                                 {"name": "power", "good_run": "3", "missing": ["attic"]})

    def test_a_board_that_was_offline_gets_the_deployed_model(self) -> None:
        with fleet() as scene:
            serve_with_keys(scene)
            start_board(scene, "cellar")
            self.assert_contains(wait_for_report(scene, "cellar")["power"], {"state": "current", "id": "3"})
            self.assertEqual(metadata_of(scene.folder / "cellar" / MODEL)["offered_digest"],
                             metadata_of(GOLDEN / "serve/runs/3/offered")["digest"])

    def test_serve_resumes_the_stopped_run(self) -> None:
        saved = BEFORE["runs"]["states"]["4"]
        (status,), (rounds,) = saved["status"], saved["rounds"]
        with fleet() as scene:
            serve_with_keys(scene)
            scene.signet("resume", "4")
            start_board(scene, "attic")
            wait_for(lambda: scene.ask("status")[0]["round"] > status["round"] + 10, "more rounds")
            scene.signet("stop")
            self.assert_contains(scene.ask("status")[0], {"id": "4", "run": status["run"], "state": "stopped"})
            self.assert_contains(scene.ask("rounds")[0][:len(rounds)], rounds)


class Boards(GoldenTest):
    def test_a_board_reports_its_model_its_decision_and_its_live_error(self) -> None:
        before = dict(models_of(BEFORE["models"], "attic")["power"])
        del before["since"]  # the time of the file
        for key in "live_error", "live_trivial_error":  # Boards report two digits.
            before[key] = float(f"{before[key]:.2g}")
        with fleet() as scene:
            forget_reports(scene)
            (scene.folder / "log.csv").write_text("")  # The board cannot come to the same decision again.
            serve_with_keys(scene)
            start_board(scene, "attic")
            self.assert_contains(wait_for_report(scene, "attic")["power"], before)

    def test_a_private_board_reports_its_budget_and_needs_no_model_again(self) -> None:
        with fleet() as scene:
            forget_reports(scene)
            (scene.folder / "runs/2/offered").write_bytes(b"")
            serve_with_keys(scene)
            start_board(scene, "garage")
            self.assert_contains(wait_for_report(scene, "garage")["private"],
                                 models_of(BEFORE["models"], "garage")["private"])
            now, before = (answer["agents"][BOARDS.index("garage")]
                           for answer in (scene.ask("agents")[0], BEFORE["agents"]))
            self.assert_contains(now, {key: before[key] for key in ("epsilon_max", "epsilon_total")}, 1e-3)

    def test_a_forced_offer_restores_the_replaced_model(self) -> None:
        (replaced,) = ATTIC.glob("model.power.2*.safetensors")
        with fleet() as scene:
            (scene.folder / "log.csv").write_text("")  # The board cannot adapt the model again.
            self.assert_contains(offer_run_1_to_attic(scene, "--force"), {"state": "current", "id": "1"})
            self.assertEqual(tensors_of(scene.folder / "attic" / MODEL), tensors_of(replaced))

    def test_the_reference_copy_counts_in_a_comparison(self) -> None:
        """The board may decide either way, but its reason has the figures that it has compared."""
        with fleet() as scene, fleet() as without:
            for file in without.folder.glob("attic/*.reference"):
                file.unlink()
            self.assertNotEqual(offer_run_1_to_attic(scene)["reason"], offer_run_1_to_attic(without)["reason"])

    def test_the_prediction_service_continues_its_intervals_and_its_live_error(self) -> None:
        with fleet() as scene:
            self.assert_contains(follow(scene, ROWS_SEEN, ROWS_SEEN + 8), BEFORE["forecasts"], 1e-4)
            forget_reports(scene)
            serve_with_keys(scene)
            start_board(scene, "attic")
            # Two of the eight rows come before the first forecast, and two forecasts still await their values.
            # The other four are too few for a new figure.
            self.assertEqual(wait_for_report(scene, "attic")["power"]["live_forecasts"],
                             models_of(BEFORE["models"], "attic")["power"]["live_forecasts"])
            (saved,) = scene.folder.glob("attic/live/*.error")
            self.assertIn('"later_rows":4', saved.read_text())

    def test_a_model_whose_adaptation_was_interrupted_predicts(self) -> None:
        with Scene(PROGRAMS, GOLDEN / "data") as scene:
            shutil.copyfile(GOLDEN / "unfinished.safetensors", scene.folder / "shared.safetensors")
            self.assertIn("job_to_adapt", metadata_of(scene.folder / "shared.safetensors"))
            powers = [row["power"] for row in scene.ask("predict", "shared.safetensors", str(GOLDEN / "data/log.csv"))]
            self.assertEqual(len(powers), 720)
            self.assertAlmostEqual(powers[0], 616.03, delta=0.1)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
