"""The models of tests/golden/v4 to v7 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import itertools
import json
import shutil
import sys
import unittest
from pathlib import Path
from types import ModuleType
from typing import Any

import v4_models
import v5_models
import v6_models
import v7_models
from golden_case import GoldenTest
from scene import Programs, Scene, metadata_of

PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))
#: The keys of an evaluation that follow from the predictions alone. The others must only remain.
RESULTS = ("samples", "accuracy", "loss", "mean_error", "adapted", "classes", "confusion", "errors", "alarms")


class Version4(GoldenTest):
    golden = Path(__file__).resolve().parent / "v4"
    models: ModuleType = v4_models

    def scene_with_data(self) -> Scene:
        scene = Scene(PROGRAMS)
        shutil.copytree(self.golden / "data", scene.folder, dirs_exist_ok=True)
        return scene

    def compare(self, now: Any, before: Any) -> None:
        self.assertLessEqual(set(before["evaluation"]), set(now["evaluation"]))
        before["evaluation"] = {key: value for key, value in before["evaluation"].items() if key in RESULTS}
        if before["evaluation"]["loss"] < 0.01:  # Rounding errors are a large part of it.
            del before["evaluation"]["loss"]
        # A threshold now rises to at most ten times its start.
        scored = [row for row in before["predictions"][1:] if "threshold" in row]  # The first one is higher.
        highest = 10 * min((row["threshold"] for row in scored), default=0)
        for row in scored:
            if row["threshold"] > highest:
                row |= {"threshold": highest, "anomaly": float(row["score"] > highest)}
                del row["alarm"], row["causes"]
                before["evaluation"].pop("alarms", None)
        self.assert_contains(now, before, 1e-3)

    def test_each_model_gives_the_same_predictions_and_evaluation(self) -> None:
        with self.scene_with_data() as scene:
            for kind, name in itertools.product(self.models.KINDS, v4_models.FILES):
                file = self.golden / "models" / kind / name
                with self.subTest(f"{kind}/{name}"):
                    # A prediction may be whole by chance. Counts are too small for the tolerance to hide a change.
                    before = json.loads((file.parent / "answers.json").read_text(), parse_int=float)[file.name]
                    self.compare(self.models.use_model(scene, file), before)

    def test_each_job_trains_a_model_with_the_same_inputs_and_outputs(self) -> None:
        with self.scene_with_data() as scene:
            for name, kind in self.models.KINDS.items():
                with self.subTest(name):
                    shutil.copyfile(self.golden / "models" / name / "job.toml", scene.folder / "job.toml")
                    scene.signet("simulate", "job.toml", "--data", kind.data, "--rounds", "2",
                                 "--export", f"{name}.safetensors")
                    now = metadata_of(scene.folder / f"{name}.safetensors")
                    before = metadata_of(self.golden / "models" / name / "shared.safetensors")
                    for key in ("input", "outputs", "features", "classes", "targets"):
                        self.assertEqual(now.get(key), before.get(key), key)


class Version5(Version4):
    golden = Version4.golden.with_name("v5")
    models: ModuleType = v5_models

    def compare(self, now: Any, before: Any) -> None:
        for data in before:
            super().compare(now[data], before[data])


class Version6(Version5):
    golden = Version4.golden.with_name("v6")
    models = v6_models


class Version7(Version5):
    golden = Version4.golden.with_name("v7")
    models = v7_models


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
