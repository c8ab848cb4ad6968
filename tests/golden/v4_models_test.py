"""The models and the recording of tests/golden/v4 with today's programs. Arguments: agent, coordinator, signet."""
from __future__ import annotations

import json
import shutil
import sys
import unittest
from pathlib import Path

from golden_case import GoldenTest
from scene import Programs, Scene, metadata_of
from v4_models import FILES, KINDS, use_model

GOLDEN = Path(__file__).resolve().parent / "v4"
PROGRAMS = Programs(*(str(Path(argument).resolve()) for argument in sys.argv[1:]))
#: The keys of an evaluation that follow from the predictions alone. The others must only remain.
RESULTS = ("samples", "accuracy", "loss", "mean_error", "adapted", "classes", "confusion", "errors", "alarms")


def scene_with_data() -> Scene:
    scene = Scene(PROGRAMS)
    shutil.copytree(GOLDEN / "data", scene.folder, dirs_exist_ok=True)
    return scene


class Models(GoldenTest):
    def test_each_model_gives_the_same_predictions_and_evaluation(self) -> None:
        with scene_with_data() as scene:
            for file in (GOLDEN / "models" / kind / name for kind in KINDS for name in FILES):
                with self.subTest(f"{file.parent.name}/{file.name}"):
                    # A prediction may be whole by chance. Counts are too small for the tolerance to hide a change.
                    before = json.loads((file.parent / "answers.json").read_text(), parse_int=float)[file.name]
                    now = use_model(scene, file)
                    self.assertLessEqual(set(before["evaluation"]), set(now["evaluation"]))
                    before["evaluation"] = {key: value for key, value in before["evaluation"].items() if key in RESULTS}
                    if before["evaluation"]["loss"] < 0.01:  # Rounding errors are a large part of it.
                        del before["evaluation"]["loss"]
                    self.assert_contains(now, before, 1e-3)

    def test_each_job_trains_a_model_with_the_same_inputs_and_outputs(self) -> None:
        with scene_with_data() as scene:
            for name, kind in KINDS.items():
                with self.subTest(name):
                    shutil.copyfile(GOLDEN / "models" / name / "job.toml", scene.folder / "job.toml")
                    scene.signet("simulate", "job.toml", "--data", kind.data, "--rounds", "2",
                                 "--export", f"{name}.safetensors")
                    now = metadata_of(scene.folder / f"{name}.safetensors")
                    before = metadata_of(GOLDEN / "models" / name / "shared.safetensors")
                    for key in ("input", "outputs", "features", "classes", "targets"):
                        self.assertEqual(now.get(key), before.get(key), key)


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
