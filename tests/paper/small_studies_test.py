"""Each study of tools/paper in seconds: the real program on a small data set of its own, and what the
study is there to show. --binaries DIR is the folder that the programs were built in."""

import argparse
import contextlib
import io
import os
import pathlib
import random
import re
import sys
import tempfile
import unittest
from unittest import mock

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(ROOT, "tools", "paper"))
# What draws and what brings the large data sets needs packages that this test can do without.
sys.modules["plots"] = mock.MagicMock()
sys.modules["digits"] = mock.MagicMock()

import absence  # noqa: E402
import batches  # noqa: E402
import distribution  # noqa: E402
import estimates  # noqa: E402
import fig2  # noqa: E402
import grid  # noqa: E402
import liars  # noqa: E402
import runs  # noqa: E402
import sets  # noqa: E402
import smoothness  # noqa: E402
import traffic  # noqa: E402
from study import Arm  # noqa: E402

FEATURES, HIDDEN, CLASSES, TRAIN, TEST = 32, 24, 10, 2000, 1000
DIMENSION = FEATURES * HIDDEN + HIDDEN + HIDDEN * CLASSES + CLASSES
JOB = f"""name = "small"
[data]
format = "csv"
classes = {CLASSES}
label = "class"
[model]
input = [{FEATURES}]
layers = [
  {{ type = "dense", units = {HIDDEN} }},
  {{ type = "relu" }},
  {{ type = "dense", units = {CLASSES} }},
]
[training]
batch = 16
"""


def write_blobs(path, count, centres, coin):
    """A cloud around each centre, near enough to each other that nobody can tell all."""
    with open(path, "w", encoding="ascii") as file:
        print(*(f"f{i}" for i in range(FEATURES)), "class", sep=",", file=file)
        for _ in range(count):
            label = coin.randrange(CLASSES)
            values = [f"{coin.gauss(centre, 1.0):.4f}" for centre in centres[label]]
            print(*values, label, sep=",", file=file)


class SmallRunner(runs.Runner):
    """On the small data set, whatever the study's own is."""

    data = None

    def run_all(self, runs_of_study):
        for run in runs_of_study:
            if "--data" not in run.options:
                run.options = [*run.options, "--data", self.data]
        with contextlib.redirect_stderr(io.StringIO()):
            super().run_all(runs_of_study)


class SmallStudiesTest(unittest.TestCase):
    binaries = None

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory()
        root = cls.folder.name
        SmallRunner.data = os.path.join(root, "data")
        for folder in ("jobs", "data"):
            os.mkdir(os.path.join(root, folder))
        for kind in ("softmax", "mlp", "cnn"):
            with open(os.path.join(root, "jobs", f"fashion-{kind}.toml"), "w", encoding="utf-8") as job:
                job.write(JOB)
        coin = random.Random(5)
        centres = [[coin.gauss(0, 0.8) for _ in range(FEATURES)] for _ in range(CLASSES)]
        write_blobs(os.path.join(root, "data", "train.csv"), TRAIN, centres, coin)
        write_blobs(os.path.join(root, "data", "test.csv"), TEST, centres, coin)
        for study in (absence, batches, distribution, estimates, fig2, grid, liars, traffic,
                      smoothness):
            study.Runner = SmallRunner

    @classmethod
    def tearDownClass(cls):
        cls.folder.cleanup()

    def options(self, **more):
        root = self.folder.name
        usual = {"root": root, "out": os.path.join(root, "out"), "only": None, "quick": True,
                 "binaries": self.binaries, "processes": 2, "data": None, "seeds": None,
                 "usual_seeds": 3, "first_seed": 1}
        return argparse.Namespace(**{**usual, **more})

    def test_grid_finds_the_default_near_the_best_of_many_rates(self):
        cells = {("fashion", "softmax"): (200, 0.0)}
        with mock.patch.multiple(grid, BUDGETS=cells, RATES=[1.0, 1e-6, 1.0, 3e-3, 1.0, 3e-2]):
            study = grid.measure(self.options())
            row = grid.row_of(study, ("fashion", "softmax", 10))
            self.assertIn("0.0", grid.table_of([row]))
        self.assertGreater(row["difference"], -0.03)
        self.assertGreater(row["default"], 0.8)
        # A rate can be wrong: without this the comparison would say nothing.
        self.assertGreater(row["default"], row["by_rate"]["fixed"]["1e-06"][0] + 0.1)

    def test_each_estimate_with_each_smoothness_is_a_run_of_its_own_and_learns(self):
        with mock.patch.multiple(grid, BUDGETS={("fashion", "softmax"): (200, 0.0)},
                                 BATCHES={10: 16}):
            study = estimates.measure(self.options(quick=False, seeds=1))
            cell = ("fashion", "softmax", 10)
            table = estimates.table_of(study)
        digests = {study.results(cell, Arm(name))[0]["digest"] for name in estimates.ARMS}
        self.assertEqual(len(digests), 4)
        for name in estimates.ARMS:
            self.assertGreater(study.accuracy(cell, Arm(name)), 0.7)
            self.assertIn(f"{study.accuracy(cell, Arm(name)):.4f}", table)

    def test_fig2_has_a_curve_of_each_method_and_a_default_beside_the_best(self):
        with mock.patch.multiple(fig2, EPOCH=94):
            options = self.options(epochs=1, seeds=1)
            study = fig2.measure(options, SmallRunner(options, "fig2"))
            best = {name: study.accuracy(fig2.CELL, study.best(fig2.CELL, name))
                    for name in fig2.METHODS}
            epochs, curves = fig2.curves_of(study, study.best(fig2.CELL, "default"))
        self.assertEqual(epochs, [0.5, 1.0])
        self.assertEqual(len(curves[0]), 2)
        self.assertGreater(best["default"], 0.8)
        for name in ("mh_signsgd", "sgd", "adam"):
            self.assertGreater(best["default"], best[name] - 0.04, name)

    def test_distribution_shows_the_default_near_pooled_adam_where_the_majority_fails(self):
        with mock.patch.multiple(distribution, CELLS=[("mlp", "classes:1")], BUDGETS={"mlp": (400, 16, 0.0)}):
            study = distribution.measure(self.options())
        row = distribution.row_of(study, ("mlp", "classes:1"))
        self.assertEqual(row["carry_from"], [22])
        self.assertGreater(row["auto"], row["adam"] - 0.02)
        self.assertGreater(row["auto"], row["equal"] + 0.03)
        self.assertEqual({run.result["samples"] for run in study.runs.values()}, {10 * 400 * 16})
        self.assertIn(f"{row['auto']:.4f}", distribution.table_of([row]))

    def test_traffic_has_the_same_samples_and_the_bytes_of_each_method(self):
        job = JOB.replace("[model]", 'normalise = "whiten"\n[model]')
        ladders = {"equal": {traffic.OURS: [100], traffic.ROTATED: [25], traffic.IN_FOUR_BITS: [10, 20],
                             traffic.EDEN: [20]}}
        with mock.patch.multiple(traffic, JOB=job, SAMPLES=6400, LADDERS=ladders):
            study = traffic.measure(self.options(), SmallRunner.data)
            whitening = traffic.whitening_bytes(study.runner, SmallRunner.data)
            found = traffic.rows_of(study, whitening)
        rows = {row["method"]: row for row in found}
        self.assertEqual({row["samples"] for row in found}, {10 * 6400})
        self.assertGreater(whitening, 2 * FEATURES * 4)  # more than the means, both ways
        self.assertEqual(rows[traffic.IN_FOUR_BITS]["megabytes"], (20 * DIMENSION + whitening) / 1e6)
        self.assertEqual(rows[traffic.EDEN]["megabytes"], (20 * 2 * -(-DIMENSION // 256) * 34 + whitening) / 1e6)
        self.assertLess(rows[traffic.ROTATED]["megabytes"], rows[traffic.OURS]["megabytes"] / 2)
        for name, row in rows.items():
            self.assertGreater(row["by_seed"][0], 0.8, name)
            self.assertIn(name, traffic.table_of(found))
        self.assertIn(traffic.cheapest([rows[traffic.EDEN]]), traffic.summary_of(found))

    def test_traffic_names_the_cheapest_point_that_reaches_the_goal_or_else_the_best(self) -> None:
        points = [{"rounds": rounds, "megabytes": rounds / 100, "by_seed": by_seed} for rounds, by_seed in
                  [(5, [0.88, 0.8598]), (7, [0.85, 0.85]), (20, [0.9, 0.9]), (10, [0.86, 0.88])]]
        self.assertEqual(traffic.cheapest(points), "0.100 MB, 87.00 %, 10")
        self.assertEqual(traffic.cheapest(points[:2]), "0.050 MB, only 86.99 %, 5")

    def train_set(self, table):
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (folder / "boards").mkdir()
        (folder / "job.toml").write_text(JOB + "[stop]\nrounds = 200\n[evaluate]\nholdout = 0.2\n")
        for board in ("a.csv", "b.csv"):
            (folder / "boards" / board).write_text(table)
        trained = sets.train(pathlib.Path(self.binaries).resolve(), folder, folder / "job.toml", 1, folder)
        self.assertEqual(list(trained.in_use), ["a", "b"])
        [digest] = re.findall(rb'"digest": ?"\w+"', trained.shared.read_bytes())
        for path in trained.in_use.values():
            self.assertIn(digest, path.read_bytes())
            self.assertIn(b"offered_digest", path.read_bytes())
        return trained

    def test_sets_takes_the_models_that_the_boards_use(self):
        self.assertTrue(self.train_set(pathlib.Path(SmallRunner.data, "train.csv").read_text()).is_offered)

    def test_sets_marks_a_run_that_offers_nothing(self):
        draw = random.Random(1)
        rows = [[*(f"x{i}" for i in range(FEATURES)), "class"]]
        rows += [[*(f"{draw.random():.3f}" for _ in range(FEATURES)), str(int(i % 20 == 0))] for i in range(TRAIN)]
        self.assertFalse(self.train_set("".join(",".join(row) + "\n" for row in rows)).is_offered)
        self.assertEqual(sets.offer_text([True, False, False]), "NOTHING in 2 of 3")

    def test_liars_cost_less_where_votes_are_weighed(self):
        with mock.patch.multiple(liars, KINDS=["flip"], SHARES=[0.45], ROUNDS=300):
            options = self.options()
            study, _ = liars.measure(options)
        clean = study.accuracy(liars.CLEAN, Arm("weighted"))
        self.assertGreater(clean, 0.8)
        flipped = {arm: study.accuracy(("flip", 0.45), Arm(arm)) for arm in liars.ARMS}
        self.assertGreater(flipped["weighted"], clean - 0.03)
        self.assertGreater(flipped["weighted"], flipped["unweighted"] + 0.05)

    def test_absence_compares_votes_with_the_best_fedavg_under_each_condition(self):
        with mock.patch.multiple(absence, FIRST_RATE=0.1):
            study = absence.measure(self.options())
            rows = absence.rows_of(study)
            table = absence.table_of(rows)
        self.assertEqual([row["condition"] for row in rows], list(absence.conditions(70)))
        for row in rows:
            if "reverse" not in row["condition"]:
                self.assertGreater(min(row["vote"], row["default"]), 0.6, row["condition"])
            self.assertEqual(row["fedavg"], max(row[name] for name in absence.COMBINATIONS))
            self.assertIn(f"{row['fedavg']:.4f}", table)
        samples = {row["condition"]: [
            study.results((row["split"], row["condition"]),
                          study.best((row["split"], row["condition"]), name))[0]["samples"]
            for name in (absence.OURS, *absence.COMBINATIONS)] for row in rows}
        # All methods have the same agents in each round: 20, 20 but for 36 rounds, about a third.
        self.assertEqual(samples["none"], 4 * [70 * 20 * 120])
        self.assertEqual(samples["one away for the middle half"], 4 * [(70 * 20 - 36) * 120])
        third = samples["each there for a third"]
        self.assertEqual(third, 4 * third[:1])
        self.assertLess(abs(third[0] / samples["none"][0] - 1 / 3), 0.03)

    def test_batches_of_all_sizes_learn_however_they_are_weighed(self):
        with mock.patch.multiple(batches, MODELS={"mlp": (900, 0.0)}, LOW=4, HIGH=64):
            study = batches.measure(self.options())
        accuracies = [study.accuracy(("mlp",), Arm(name)) for name in batches.ARMS]
        self.assertGreater(min(accuracies), 0.9)
        # The batches differ in what the program draws: from 4 to 64 each.
        samples = study.results(("mlp",), Arm("equal"))[0]["samples"]
        self.assertEqual(samples, 300 * (4 + 5 + 7 + 10 + 14 + 19 + 25 + 35 + 47 + 64))

    def test_a_measured_smoothness_is_near_the_best_of_many(self):
        cells = {("fashion", "mlp"): (600, 0.0, DIMENSION)}
        with mock.patch.multiple(smoothness, CELLS=cells, MULTIPLES=[0.3, 3.0, 1000.0]):
            study = smoothness.measure(self.options())
            row = smoothness.row_of(study, ("fashion", "mlp"))
        tuned = row["guarded, tuned"]
        self.assertGreater(row["guarded, secant"]["test_accuracy"], tuned["test_accuracy"] - 0.04)
        # A smoothness can be wrong.
        self.assertGreater(row["guarded, secant"]["test_accuracy"],
                           tuned["by_multiple"]["1000.0"][0] + 0.1)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--binaries", required=True)
    known, rest = parser.parse_known_args()
    SmallStudiesTest.binaries = known.binaries
    unittest.main(argv=[sys.argv[0], *rest])
