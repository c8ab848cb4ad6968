"""The parts of tools/paper that decide which runs a study has: with a program in place of signet that
answers at once."""

import argparse
import json
import os
import stat
import sys
import tempfile
import unittest
from unittest import mock

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(ROOT, "tools", "paper"))

sys.modules["plots"] = mock.MagicMock()  # needs packages that this test can do without

import jobs  # noqa: E402
import output  # noqa: E402
from runs import Run, Runner  # noqa: E402
from study import Arm, Study, neighbours, next_rate  # noqa: E402

# Counts its calls in the file "calls"; accurate where --rate is near 0.01 and --momentum near 0.7, and for some seeds.
STAND_IN = """#!{python}
import json, os, sys
if sys.argv[1] == "--version":
    print("stand-in 1")
    sys.exit()
told = dict(zip(sys.argv[3::2], sys.argv[4::2]))
with open(os.path.join({folder!r}, "calls"), "a") as file:
    file.write("x")
if told["--rate"] == "7":
    sys.exit("a rate of 7 is refused")
accuracy = 0.9 - abs(float(told["--rate"]) - 0.01) + 0.001 * int(told["--seed"])
accuracy -= abs(float(told.get("--momentum", 0.7)) - 0.7)
diverged = told["--seed"] == "13" and 0.006 < float(told["--rate"]) < 0.02
with open(told["--json"], "w") as file:
    json.dump({{"test_accuracy": None if diverged else accuracy, "diverged": diverged}}, file)
"""


class JobTest(unittest.TestCase):
    def test_keys_are_set_where_they_are_and_where_they_are_not(self):
        text = '[rate]\ncontroller = "guarded"\n\n[stop]\nrounds = 5\n'
        changed = jobs.with_keys(text, {"rate.controller": "fixed", "rate.value": 1e-05,
                                        "data.distribution": "equal", "stop.rounds": 7})
        lines = changed.split("\n")
        self.assertIn('controller = "fixed"', lines)
        self.assertNotIn('controller = "guarded"', lines)
        self.assertLess(lines.index("[rate]"), lines.index("value = 1e-05"))
        self.assertLess(lines.index("value = 1e-05"), lines.index("[stop]"))
        self.assertIn("rounds = 7", lines)
        self.assertLess(lines.index("[data]"), lines.index('distribution = "equal"'))

    def test_a_key_is_not_taken_for_one_of_another_table_or_a_longer_one(self):
        text = "[a]\nrate = 1\nrate_max = 2\n[b]\nrate = 3\n"
        changed = jobs.with_keys(text, {"b.rate": 4, "a.rate_max": None})
        self.assertEqual(changed, "[a]\nrate = 1\n[b]\nrate = 4\n")

    def test_every_job_that_a_study_starts_from_is_there(self):
        for name in ("fashion-softmax", "fashion-mlp", "fashion-cnn", "digits-softmax",
                     "digits-mlp", "digits-cnn"):
            self.assertIn("[training]", jobs.shipped(ROOT, name))


class RunnerTest(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.TemporaryDirectory()
        self.options = argparse.Namespace(binaries=self.folder.name, out=self.folder.name,
                                          processes=2)
        self.write_program(STAND_IN)

    def tearDown(self):
        self.folder.cleanup()

    def write_program(self, text):
        program = os.path.join(self.folder.name, "cli", "signet")
        os.makedirs(os.path.dirname(program), exist_ok=True)
        with open(program, "w", encoding="utf-8") as file:
            file.write(text.format(python=sys.executable, folder=self.folder.name))
        os.chmod(program, os.stat(program).st_mode | stat.S_IXUSR)

    def runner(self):
        return Runner(self.options, "a study")

    def calls(self):
        path = os.path.join(self.folder.name, "calls")
        return os.path.getsize(path) if os.path.exists(path) else 0

    @staticmethod
    def run_of(rate, seed=1, job="a job"):
        return Run(job, ["--rate", str(rate), "--seed", str(seed)])

    def test_a_finished_run_is_not_run_again_unless_job_options_or_program_changed(self):
        runs = [self.run_of(0.01), self.run_of(0.02), self.run_of(0.01)]
        self.runner().run_all(runs)
        self.assertEqual(self.calls(), 2)  # equal runs once
        self.assertEqual(runs[0].result, runs[2].result)
        self.runner().run_all([self.run_of(0.01), self.run_of(0.02)])
        self.assertEqual(self.calls(), 2)
        self.runner().run_all([self.run_of(0.01, seed=2), self.run_of(0.01, job="another")])
        self.assertEqual(self.calls(), 4)
        self.write_program(STAND_IN + "\n")
        self.runner().run_all([self.run_of(0.01)])
        self.assertEqual(self.calls(), 5)

    def test_a_run_that_fails_ends_the_study_with_its_message_and_leaves_the_others(self):
        with self.assertRaises(SystemExit) as ended:
            self.runner().run_all([self.run_of(0.01), self.run_of(7)])
        self.assertIn("a rate of 7 is refused", str(ended.exception))
        self.assertEqual(len(os.listdir(os.path.join(self.folder.name, "cache"))), 1)

    def test_rates_are_tuned_with_the_first_seed_and_judged_over_all(self):
        study = Study(self.runner(), [1, 2, 3], 2,
                      lambda _, arm, seed: self.run_of(arm.rate, seed))
        study.measure({"cell": [Arm("vote", rate) for rate in (0.001, 0.01, 0.02, 0.5)]})
        self.assertEqual(self.calls(), 4 + 2 * 2)
        self.assertEqual(study.best("cell", "vote"), Arm("vote", 0.01))
        self.assertAlmostEqual(study.accuracy("cell", Arm("vote", 0.01)), 0.902)
        self.assertEqual(len(study.accuracies("cell", Arm("vote", 0.5))), 1)
        self.assertEqual(study.diverged("cell", "vote"), (0, 8))


    def test_rates_go_on_until_the_best_one_lies_inside(self):
        study = Study(self.runner(), [1, 2], 1,
                      lambda _, arm, seed: self.run_of(arm.rate or 0.5, seed))
        study.tune({"above": [Arm("vote", 0.002), Arm("untuned")], "below": [Arm("vote", 0.03)]})
        # The stand-in is best at 0.01.
        rates = {cell: sorted(arm.rate for arm in study.arms[cell] if arm.name == "vote")
                 for cell in study.arms}
        self.assertEqual(rates["above"], [0.002, 0.003, 0.0045, 0.00675, 0.0101, 0.0152])
        self.assertEqual(rates["below"], [0.00591, 0.00887, 0.0133, 0.02, 0.03, 0.045])
        self.assertEqual(study.best("above", "vote"), Arm("vote", 0.0101))
        self.assertEqual(study.best("below", "vote"), Arm("vote", 0.00887))
        self.assertEqual(len(study.accuracies("above", Arm("untuned"))), 1)
        study.repeat()
        self.assertEqual(len(study.accuracies("above", Arm("untuned"))), 2)

    def test_a_momentum_is_tuned_with_the_rate(self) -> None:
        def run_of(_: str, arm: Arm, seed: int) -> Run:
            return Run("job", ["--rate", repr(arm.rate), "--momentum", repr(arm.momentum), "--seed", str(seed)])

        study = Study(self.runner(), [1], 1, run_of)
        study.tune({"below": [Arm("fedavgm", 0.0025, 0.0)], "above": [Arm("fedavgm", 0.04, 0.95)]})
        for cell, arms in study.arms.items():
            self.assertEqual(study.best(cell, "fedavgm"), Arm("fedavgm", 0.01, 0.7))
            self.assertLessEqual({(0.0063, 0.7), (0.016, 0.7), (0.01, 0.5), (0.01, 0.8)},
                                 {(arm.rate, arm.momentum) for arm in arms})
            self.assertEqual(len(arms), len(set(arms)))
        self.assertEqual([arm.momentum for arm in neighbours(Arm("fedavgm", 0.1, 0.0))], [0.0, 0.0, 0.3])

    def test_methods_that_are_far_behind_are_not_repeated(self):
        study = Study(self.runner(), [1, 2], 1,
                      lambda _, arm, seed: self.run_of(arm.rate or 0.5, seed))
        study.tune({"cell": [Arm("near", 0.01), Arm("untuned")]})
        study.arms["cell"].append(Arm("far", 0.5))
        study.add([("cell", Arm("far", 0.5), 1)])
        study.repeat(reach=0.1)
        counts = {name: len(study.accuracies("cell", study.best("cell", name)))
                  for name in ("near", "untuned", "far")}
        self.assertEqual(counts, {"near": 2, "untuned": 2, "far": 1})

    def test_a_method_that_diverges_with_a_later_seed_is_judged_at_a_smaller_rate(self):
        study = Study(self.runner(), [1, 13], 1, lambda _, arm, seed: self.run_of(arm.rate, seed))
        study.tune({"cell": [Arm("unstable", 0.01)]})
        study.repeat()
        study.confirm()
        self.assertEqual(study.best("cell", "unstable").rate, 0.00445)
        self.assertAlmostEqual(study.accuracy("cell", study.best("cell", "unstable")), 0.90145)

    def test_the_best_method_of_a_cell_has_all_seeds(self):
        study = Study(self.runner(), [20, 1], 1, lambda _, arm, seed: self.run_of(arm.rate, seed))
        study.try_arms({"cell": [Arm("first", 0.01), Arm("second", 0.015), Arm("far", 0.5)]})
        study.repeat(reach=0.001)
        study.confirm()
        counts = [len(study.accuracies("cell", arm)) for arm in study.arms["cell"]]
        self.assertEqual(counts, [2, 2, 1])

    def test_a_rate_at_which_every_run_diverges_is_followed_by_smaller_ones(self):
        self.assertEqual(next_rate({0.1: 0.0}), 0.15)
        self.assertEqual(next_rate({0.1: 0.0, 0.15: 0.0}), 0.0667)
        self.assertIsNone(next_rate({0.1: 0.4, 0.15: 0.0, 0.0667: 0.3}))


class OutputTest(unittest.TestCase):
    def test_a_table_is_markdown_with_one_width_a_column(self):
        lines = output.table(["a", "long name"], [["1", "2"], ["333", "4"]]).splitlines()
        self.assertEqual(lines[1], "|-----|-----------|")
        self.assertEqual({len(line) for line in lines}, {len(lines[0])})

    def test_a_file_is_written_whole(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "new", "file.json")
            output.write_json(path, {"a": 1})
            self.assertEqual(os.listdir(os.path.dirname(path)), ["file.json"])
            with self.assertRaises(ValueError):
                output.write_json(path, {"a": float("nan")})
            with open(path, encoding="utf-8") as file:
                self.assertEqual(json.load(file), {"a": 1})


class SvgTest(unittest.TestCase):
    def test_coordinates_are_shortened_and_labels_are_not(self):
        svg = '<path d="M 1.2345 6.789\nL 10.55 2"/><text x="3.14159" style="opacity: 0.15">rate 0.0003</text>'
        self.assertEqual(output.with_short_coordinates(svg),
                         '<path d="M 1.2 6.7\nL 10.5 2"/><text x="3.1" style="opacity: 0.15">rate 0.0003</text>')


if __name__ == "__main__":
    unittest.main()
