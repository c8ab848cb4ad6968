"""All commands give the same verdict on a model, with the same figures.

    tests/cli/verdict_test.py build/dev/cli"""

import json
import random
import re

from workbench import Workbench, main

HOUR, DAY = 3600, 24


class Verdict(Workbench):
    def init(self, *arguments):
        self.write("job.toml", self.signet("init", "boards/a.csv", "--agents", "2", *arguments).stdout)

    def check_as_evaluate(self, *options):
        """Simulates with test data, and compares with `signet evaluate` on the exported model."""
        result = self.simulate("--boards", "boards", "--test", "test.csv", "--export", "m.safetensors", *options)
        quality = result["quality"]
        offered = re.search(r"  result of +(\S+)", result["out"])[1]
        self.assertEqual(bool(re.search(r"m.safetensors  \(.* after the last round", result["out"])),
                         offered != "m.safetensors")
        evaluated = json.loads(self.signet("evaluate", offered, "test.csv", "--json").stdout)
        for key in ("verdict", "trivial"):
            self.assertEqual(quality[key], evaluated[key])
        for key in ("accuracy", "loss", "mean_error", "trivial_accuracy", "trivial_loss", "trivial_mean_error"):
            self.assertAlmostEqual(quality[key] or 0, evaluated.get(key) or 0, places=4, msg=key)
        row = re.search(r"  trivial answer .*\n", self.signet("evaluate", "m.safetensors", "test.csv").stdout)
        self.assertIn(row[0], result["out"])
        return result

    def write_random_labels(self, share):
        draw = random.Random(1)
        for name in ("boards/a", "boards/b", "test"):
            self.write_table(name + ".csv", ["x", "y", "z", "state"], (
                [draw.random(), draw.random(), draw.random(), "on" if draw.random() < share else "off"]
                for _ in range(300)))
        self.init("--label", "state")

    def write_days(self):
        """A peak each morning, which the last hours do not announce."""
        draw = random.Random(2)
        for name in ("boards/a", "boards/b", "test"):
            self.write_table(name + ".csv", ["time", "kw"], (
                [1704067200 + HOUR * i, round(3 * (i % DAY == 7) + 0.2 * draw.random(), 3)] for i in range(60 * DAY)))
        self.write("job.toml", 'name = "t"\n'
                   'data = { format = "csv", targets = ["kw"], ahead = "6h", window.rows = 3 }\n'
                   'model.loss = "mean_squared_error"\nmodel.layers = [{ type = "flatten" }, { type = "dense" }]\n'
                   "evaluate.holdout = 0.2\nstop.rounds = 300\n")

    def test_random_labels_get_a_warning_with_every_method(self):
        for share in (0.1, 0.5):
            self.write_random_labels(share)
            for method in ([], ["--method", "adam"]):
                result = self.check_as_evaluate("--rounds", "300", *method)
                self.assertIn(result["quality"]["verdict"], ("no_better", "hardly_better"))
                self.assertIn("WARNING", result["out"])
                self.assertNotIn("more rounds", " ".join(result["quality"]["warnings"]))

    def test_the_best_model_is_exported_beside_the_last_one(self):
        self.write_random_labels(0.5)
        options = ("--boards", "boards", "--test", "test.csv", "--rows", "--export", "m.safetensors")
        result = self.simulate(*options)
        best = max(row["test_accuracy"] or 0 for row in result["rows"])
        self.assertGreater(best, result["test_accuracy"])
        files = ["m.safetensors", "m.a.safetensors", "m.b.safetensors"]
        self.assertEqual((result["model_files"], result["best_model"]), (files, "m.best.safetensors"))
        evaluated = json.loads(self.signet("evaluate", "m.best.safetensors", "test.csv", "--json").stdout)
        self.assertEqual(evaluated["accuracy"], best)
        self.assertIn("has risen since round", result["quality"]["warnings"][0])
        self.simulate(*options)
        self.assertEqual({path.name for path in self.folder.glob("m.*")}, {*files, "m.best.safetensors"})

    def record_in_turn(self, day, **seconds):
        draw = random.Random(3)
        rows = [(round(draw.gauss(level, 0.1), 2), name)
                for level, name in enumerate(seconds) for _ in range(seconds[name])]
        self.write_table("boards/a.csv", ["time", "x", "state"],
                         ([1746093600 + day * DAY * HOUR + i, *row] for i, row in enumerate(rows)))
        self.init("--label", "state")
        return self.simulate("--boards", "boards", "--rounds", "60")

    def test_classes_that_are_recorded_in_turn_are_all_tested_on_any_date(self):
        for day in range(8):
            quality = self.record_in_turn(day, a=400, b=400, c=400, d=400, e=400, f=200)["quality"]
            self.assertEqual((quality["classes"], quality["untested_classes"]), (6, []))

    def test_a_rare_class_shortens_no_stretch_and_is_named_as_untested(self):
        result = self.record_in_turn(0, ok=3000, clog=60)
        self.assertIn('stretch = "84s"', (self.folder / "job.toml").read_text())
        self.assertRegex(result["out"], r"test accuracy +untested(.|\n)*WARNING +The result does not test 'clog'")
        self.assertFalse(result["quality"]["is_earlier"])

    def test_a_forecast_is_compared_with_yesterday_in_the_unit_of_its_target(self):
        self.write_days()
        result = self.check_as_evaluate()
        self.assertEqual(result["quality"]["trivial"], "the value at the same time yesterday")
        self.assertEqual(result["quality"]["verdict"], "no_better")
        self.assertRegex(result["out"], r"test result +mean error 0\.\d+ kw")
        # The difference of two uniform values is a third of their range on average.
        held_out = self.simulate("--boards", "boards", "--compare")
        self.assertAlmostEqual(held_out["quality"]["trivial_mean_error"], 0.2 / 3, delta=0.005)
        compared = held_out["compare"]["held_out"]
        self.assertAlmostEqual(compared["trivial"]["mean_absolute_error"], held_out["quality"]["trivial_mean_error"])
        self.assertAlmostEqual(compared["federated"]["mean_absolute_error"], held_out["test_mean_absolute_error"])

    def test_a_reconstruction_has_a_trivial_answer(self):
        draw = random.Random(3)
        for name in ("boards/a", "boards/b", "test"):
            self.write_table(name + ".csv", list("uvwx"), (
                [level * factor + draw.gauss(0, 0.05) for factor in (1, 2, -1, 3)]
                for level in (draw.gauss(0, 1) for _ in range(600))))
        self.init("--anomalies")
        self.assertEqual(self.check_as_evaluate()["quality"]["verdict"], "better")
        quality = self.simulate("--boards", "boards")["quality"]
        self.assertAlmostEqual(quality["trivial_loss"], 1, delta=0.3)
        self.assertEqual(quality["verdict"], "better")
        self.assertEqual(self.simulate("--boards", "boards", "--rounds", "1")["quality"]["verdict"], "no_better")


if __name__ == "__main__":
    main()
