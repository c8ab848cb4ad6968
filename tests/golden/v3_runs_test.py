"""The runs and models of tests/golden/v3 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import shutil
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest, answers_of
from scene import WAIT_S, Programs, Scene, metadata_of, tensors_of, wait_for
from v3_runs import TABLES, saved_runs, train_all, train_model, use_model

GOLDEN = Path(__file__).resolve().parent / "v3"
MODELS = sorted((GOLDEN / "models").iterdir())
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))
#: Metadata that differ between two runs of a job, or between processors.
MEASURED = ("run", "digest", "mean", "deviation", "missing", "lowest", "highest", "normal_errors", "test_loss",
            "test_accuracy")


class Carry(GoldenTest):
    def test_each_state_file_gives_the_same_answers(self) -> None:
        for state in (GOLDEN / "carry/killed", GOLDEN / "carry/stopped"):
            with self.subTest(state.name), Scene(PROGRAMS, state) as scene:
                before = answers_of(state)
                if state.name == "killed":  # Version 3 names the rule with which such a run began.
                    del before["status"][0]["rule"]
                self.assert_contains(scene.saved_run(), before)

    def test_interrupted_runs_continue_bit_for_bit(self) -> None:
        for state in (GOLDEN / "carry/killed", GOLDEN / "carry/stopped"):
            with self.subTest(state.name), Scene(PROGRAMS, state.parent, state) as scene:
                scene.start_coordinator()
                scene.start_agents()
                for link in train_all(scene):
                    link.close()
                scene.finish()
                self.assertEqual(scene.saved_run()["status"][0]["rule"], "votes with a carry")
                self.assertEqual(tensors_of(scene.folder / "run.safetensors"), tensors_of(state / "final.safetensors"))


class ServedRuns(GoldenTest):
    def setUp(self) -> None:
        self.before = answers_of(GOLDEN / "serve")
        # Version 3 lists no boards for run 2, which is private and had three.
        listed, detailed = (self.before[answer]["runs"][1] for answer in ("list", "details"))
        del listed["agents"], detailed["agents"], detailed["boards"]

    @staticmethod
    def scene() -> Scene:
        scene = Scene(PROGRAMS, GOLDEN / "serve")
        shutil.copytree(GOLDEN / "serve/runs", scene.folder / "runs")
        return scene

    def assert_continues(self, scene: Scene, number: str) -> None:
        """The open run is the saved one with this number, and adds rounds to those that it had."""
        saved = self.before["states"][number]
        (status,), (rounds,) = saved["status"], saved["rounds"]
        scene.start_agents(TABLES)
        wait_for(lambda: scene.ask("status")[0]["round"] > status["round"] + 10, "more rounds")
        scene.signet("stop")
        self.assert_contains(scene.ask("status")[0], {"id": number, "run": status["run"], "state": "stopped"})
        self.assert_contains(scene.ask("rounds")[0][:len(rounds)], rounds)

    def test_the_folder_gives_the_same_answers_without_a_coordinator(self) -> None:
        with self.scene() as scene:
            self.assert_contains(saved_runs(scene), self.before)

    def test_serve_continues_the_active_run(self) -> None:
        with self.scene() as scene:
            scene.serve()
            self.assert_continues(scene, "5")

    def test_serve_resumes_a_stopped_run(self) -> None:
        with self.scene() as scene:
            scene.serve()
            scene.signet("stop")
            scene.signet("resume", "4")
            self.assert_continues(scene, "4")

    def test_serve_trains_a_finished_run_further_and_starts_a_new_one(self) -> None:
        with self.scene() as scene:
            scene.serve()
            scene.signet("stop")
            for order, number in ((("resume", "1"), "1"), (("start", "states.toml"), "6")):
                scene.signet(*order, "--rounds", "40")
                self.assertFalse(any(agent.wait(WAIT_S) for agent in scene.start_agents(TABLES)))
                wait_for(lambda: scene.ask("status")[0]["state"] == "done", "the end of the run")
                self.assert_contains(scene.ask("status")[0], {"id": number, "round": 40, "holdout_boards": 3})


class Models(GoldenTest):
    def test_each_model_gives_the_same_predictions_and_evaluation(self) -> None:
        self.assertEqual(len(MODELS), 9)
        for model in MODELS:
            with self.subTest(model.name), Scene(PROGRAMS) as scene:
                shutil.copytree(model / "data", scene.folder / "data")
                self.assert_contains(use_model(scene, model / "model.safetensors"), answers_of(model), 1e-3)

    def test_each_job_gives_the_same_saved_job_and_metadata(self) -> None:
        for model in MODELS:
            with self.subTest(model.name), Scene(PROGRAMS, model) as scene:
                saved = (model / "saved-job.toml").read_text().splitlines()
                retired = ("training.noise = 0", "training.error_feedback = 0")
                self.assertCountEqual(train_model(scene, model).splitlines(),
                                      [line for line in saved if line not in retired])
                now, before = metadata_of(scene.folder / "run.safetensors"), metadata_of(model / "model.safetensors")
                self.assertLessEqual(set(before), set(now))
                self.assert_contains(now, {key: value for key, value in before.items() if key not in MEASURED})


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
