"""Compares today's answers with those of a release."""
from __future__ import annotations

import copy
import json
import math
import unittest
from pathlib import Path
from typing import Any

from scene import Scene

#: Keys with texts for people, which later versions may reword.
TEXTS = ("ended", "problem", "remark", "remedy", "text", "trivial", "waiting", "warnings")


def answers_of(folder: Path) -> Any:
    """Without the paths of models, which `signet` shows only while the files are there."""
    return json.loads((folder / "answers.json").read_text(), object_pairs_hook=lambda pairs: {
        key: value for key, value in pairs if not (key in ("model", "best_model") and value)})


def without_counted_alarms(answer: Any) -> Any:
    """Up to 0.13, the boards counted their alarms in each run. Their watchers find these again when they are back."""
    answer = copy.deepcopy(answer)
    for job in answer.get("jobs", []):
        job["problems"] = [one for one in job["problems"] if one["problem"] != "unanswered_alarms"]
    for model in (model for board in answer.get("boards", []) for model in board["models"] if model.get("alarms")):
        model["alarms"]["classes"] = []
    return answer


class GoldenTest(unittest.TestCase):
    def assert_contains(self, now: Any, before: Any, tolerance: float = 0, path: str = "") -> None:
        """Objects may have more keys than before."""
        if isinstance(before, dict):
            for key, value in before.items():
                self.assertIn(key, now, path)
                if key in TEXTS and isinstance(value, (str, list)):
                    self.assertIsInstance(now[key], type(value), f"{path}/{key}")
                else:
                    self.assert_contains(now[key], value, tolerance, f"{path}/{key}")
        elif isinstance(before, list):
            self.assertEqual(len(now), len(before), path)
            for index, value in enumerate(before):
                self.assert_contains(now[index], value, tolerance, f"{path}/{index}")
        elif isinstance(before, float):
            self.assertTrue(math.isclose(now, before, rel_tol=tolerance), f"{path}: {now}, before {before}")
        else:
            self.assertEqual(now, before, path)

    def assert_retired_run_ends(self, scene: Scene) -> None:
        """Without any board, and again if it is opened again. The run keeps its history, and writes its model."""
        before = scene.saved_run()
        for _ in range(2):
            scene.start_coordinator()
            scene.finish()
            now = scene.saved_run()
            status = now["status"][0]
            self.assert_contains(status, {key: before["status"][0][key] for key in ("run", "round")})
            self.assertEqual(status["state"], "stopped")
            self.assertIn("its voting rule was removed", status["ended"])
            self.assertEqual(now["rounds"], before["rounds"])
            self.assertTrue((scene.folder / "run.safetensors").exists())
