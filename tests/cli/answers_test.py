"""One model, one answer. For each kind of job of `signet init`, unedited, all rows of `predict`, `--last`, the service
and the library agree, and the figures of `evaluate` follow from them."""

import json
import math
import random
import shutil
from datetime import datetime, timedelta

import numpy as np
from library import library_rows, network_outputs, predict_log
from service import Service
from workbench import ROOT, Workbench, main

TRAINED, CHANGED, END = 21 * 24, 24 * 24, 33 * 24
FORECAST = ("--forecast", "heat", "--ignore", "state")
COVERAGE = ("--coverage", "0.8")
MEDIA = ROOT / "tests/golden/v4/data"


def stamp(hour):
    return (datetime(2025, 1, 6) + timedelta(hours=hour)).isoformat()


def reading(hour, room=""):
    """The daily cycle of the heat ends at CHANGED, which makes forecasts blend and anomaly models raise alarms."""
    draw = random.Random(f"{room}{hour}")
    heat = 20 + len(room) + 4 * math.sin(hour * math.pi / 12) * (hour < CHANGED) + math.sin(hour / 17)
    return {"time": stamp(hour), **({"room": room} if room else {}), "heat": round(heat + draw.gauss(0, 0.1), 2),
            "load": round(5 * math.sin(hour / 17) + draw.gauss(0, 1), 2), "state": "on" if heat > 20 else "off"}


def column(rows, key):
    return np.array([row[key] for row in rows])


class Answers(Workbench):
    def write_logs(self, hours=range(END), rooms=("",)):
        for name, first, end in ("boards/a.csv", 0, TRAINED), ("later.csv", TRAINED, END):
            self.later = [reading(hour, room) for hour in hours if first <= hour < end for room in rooms]
            self.write_table(name, list(self.later[0]), (row.values() for row in self.later))

    def train(self, *options, data="boards/a.csv"):
        self.write("job.toml", self.signet("init", data, *options).stdout)
        self.trained = self.simulate("--boards", "boards", "--rounds", "100", "--export", "m.safetensors")
        self.model = self.trained["model_files"][-1]

    def rows(self, *arguments):
        return list(map(json.loads, self.signet("predict", self.model, *arguments, "--json").stdout.splitlines()))

    def evaluate(self, *arguments):
        return json.loads(self.signet("evaluate", self.model, *arguments, "--json").stdout)

    def assert_same(self, found, rows, without=()):
        self.assertEqual(len(found), len(rows))
        for other, row in zip(found, rows):
            for key in row.keys() - set(without):
                if isinstance(row[key], (int, float)):
                    self.assertTrue(math.isclose(other[key], row[key], rel_tol=1e-5, abs_tol=1e-6), (key, other, row))
                else:
                    self.assertEqual(other[key], row[key], (key, other, row))

    def compare(self, data, live, arrive, options=(), newest=1):
        """The rows of `predict`. `arrive` copies the data to the path `live`, which the service follows."""
        rows = self.rows(data, "--probabilities", *options)
        self.assert_same(self.rows(data, "--probabilities", "--last", *options), rows[-newest:])
        service = Service(self, self.model, live, "--probabilities", *options)
        arrive()
        service.wait_for_answers(len(rows))
        self.assert_same(sorted(service.answers(), key=lambda row: row.get("file", "")), rows, without=["file"])
        self.assert_same(library_rows(self, self.model, data, *options), rows,
                         without=["most_different", "known_inputs", "start_s"])
        return rows

    def compare_log(self, *options, newest=1):
        header, *lines = (self.folder / "later.csv").read_text().splitlines(keepends=True)
        self.write("live.csv", header)

        def arrive():
            with open(self.folder / "live.csv", "a") as log:
                log.writelines(lines)

        return self.compare("later.csv", "live.csv", arrive, options, newest)

    def compare_files(self, data):
        (self.folder / "live").mkdir()

        def arrive():
            for file in sorted((self.folder / data).rglob("*.*")):
                shutil.copyfile(file, self.folder / "coming")
                (self.folder / "coming").rename(self.folder / f"live/{file.parent.name}-{file.name}")

        return self.compare(data, "live", arrive)

    def check_errors(self, result, answers, truths):
        errors = np.abs(answers - truths)
        (target,) = result["targets"]
        self.assertEqual(result["samples"], len(errors))
        np.testing.assert_allclose(
            [result["mean_error"], target["mean_error"], target["rms_error"], target["worst_error"], target["r2"]],
            [errors.mean(), errors.mean(), np.sqrt(np.mean(errors ** 2)), errors.max(),
             1 - np.mean(errors ** 2) / truths.var()], atol=2e-4)
        if "steps" in result:
            np.testing.assert_allclose(column(result["steps"], "mean_error"), errors.mean(axis=0), atol=1e-4)

    def check_intervals(self, result, rows, truths):
        low, high = (column(rows, key).astype(float) for key in ("heat_low", "heat_high"))
        known = ~np.isnan(low + truths)
        self.assertEqual(result["values"], known.sum())
        # The printed bounds are rounded.
        least, most = (((low - margin <= truths) & (truths <= high + margin)).sum() for margin in (-1e-4, 1e-4))
        self.assertTrue(least <= result["inside"] <= most, (least, result, most))
        self.assertAlmostEqual(result["mean_width"], (high - low)[known].mean(), 3)

    def check_classes(self, result, rows, labels):
        said, labels = column(rows, "class"), np.array(labels)
        self.assertEqual((result["samples"], result["accuracy"]), (len(rows), np.mean(said == labels)))
        self.assertAlmostEqual(result["loss"], -np.log([row["p_" + name] for row, name in zip(rows, labels)]).mean(), 3)
        for cell in result["confusion"]:
            self.assertEqual(cell["samples"], np.sum((labels == cell["class"]) & (said == cell["predicted"])))

    def check_scores(self, result, rows):
        scores = np.sort(column(rows, "score"))
        self.assertEqual(result["samples"], len(rows))
        np.testing.assert_allclose([result["errors"]["median"], result["errors"]["largest"]],
                                   [scores[len(rows) // 2], scores[-1]], rtol=1e-4)

    def check_forecast(self, *options, steps=1, rooms=1, truth=None):
        truth = truth or {(row["time"], row.get("room")): row["heat"] for row in self.later}
        rows = self.compare_log(*COVERAGE, *options, newest=steps * rooms)
        self.assertLessEqual({"model", "blend"}, set(column(rows, "heat_source")))
        truths = np.array([truth.get((row["forecast_time"], row.get("room")), np.nan) for row in rows])
        result = self.evaluate("later.csv", *COVERAGE)
        self.check_intervals(result["intervals"], rows, truths)
        answers, truths = column(rows, "heat").reshape(-1, steps), truths.reshape(-1, steps)
        past = ~np.isnan(truths).any(axis=1)
        self.check_errors(result["answers"], answers[past], truths[past])
        network = np.reshape(network_outputs(self, self.model, "later.csv"), answers.shape)
        self.check_errors(result, network[past], truths[past])
        return result

    def test_forecast(self):
        self.write_logs()
        self.train(*FORECAST, "--ahead", "2h")
        self.assertIn("network alone", self.trained["out"])
        result = self.check_forecast()
        blended, network = (f"mean error {one['mean_error']:.4g} heat" for one in (result["answers"], result))
        table = self.signet("evaluate", self.model, "later.csv", "--plot", "plot.svg").stdout
        self.assertRegex(table, f"result +{blended}\n +network alone +{network}")
        self.assertIn(blended, (self.folder / "plot.svg").read_text())
        for pipe in "- <later.csv", "<(cat later.csv)":
            self.assertEqual(self.run_command(["bash", "-c", f"signet evaluate {self.model} {pipe}"]).stdout, table)

    def test_forecast_of_a_rotated_log_and_of_several_boards(self):
        self.write_logs()
        self.train(*FORECAST, "--ahead", "2h")
        for name, part in ("logs/log.csv.1", self.later[:200]), ("logs/log.csv", self.later[200:]):
            self.write_table(name, list(part[0]), (row.values() for row in part))
        rows = self.rows("logs/log.csv")
        self.assert_same(rows, self.rows("later.csv")[-len(part):], without=["line"])
        self.assert_same(library_rows(self, self.model, "logs/log.csv"), rows)
        self.check_errors(self.evaluate("logs/log.csv")["answers"], column(rows[:-2], "heat"), column(part[2:], "heat"))
        for name in "ab":
            self.write(f"two/{name}.csv", (self.folder / "later.csv").read_text())
        both, one = (self.evaluate(data)["answers"] for data in ("two", "later.csv"))
        for result in both, both["worst"], both["new_samples"]:
            self.assertAlmostEqual(result["mean_error"], one["mean_error"])

    def test_curves_of_groups(self):
        self.write_logs(rooms=("bath", "kitchen"))
        self.train(*FORECAST, "--ahead", "1h..3h")
        self.check_forecast(steps=3, rooms=2)

    def test_forecast_with_gaps(self):
        self.write_logs([hour for hour in range(END) if not 700 <= hour < 730])
        self.train(*FORECAST, "--ahead", "2h")
        self.check_forecast()

    def test_forecast_of_a_faster_log(self):
        self.write_logs([third / 3 for third in range(3 * END)])
        self.train(*FORECAST, "--ahead", "2h", "--interval", "1h")
        means = column(self.later, "heat").reshape(-1, 3).mean(axis=1)[:-1]  # The last hour is not over.
        self.check_forecast(truth={(stamp(TRAINED + i), None): mean for i, mean in enumerate(means)})

    def test_forecast_with_known_inputs(self):
        self.write_logs()
        self.write_table("plan.csv", ["time", "load"], ((stamp(at), reading(at)["load"]) for at in range(END + 9)))
        self.train(*FORECAST, "--ahead", "2h", "--known", "load")
        self.check_forecast("--known", "plan.csv")

    def test_regression(self):
        self.write_logs()
        self.train("--target", "heat")
        rows, result = self.compare_log(*COVERAGE), self.evaluate("later.csv", *COVERAGE)
        self.check_errors(result, column(rows, "heat"), column(self.later, "heat"))
        self.check_intervals(result["intervals"], rows, column(self.later, "heat"))

    def test_classes(self):
        self.write_logs()
        self.train("--label", "state")
        self.check_classes(self.evaluate("later.csv"), self.compare_log(), column(self.later, "state"))

    def test_windows(self):
        self.write_logs()
        self.train("--label", "state", "--window", "4")
        self.check_classes(self.evaluate("later.csv"), self.compare_log(), column(self.later[3:], "state"))

    def test_anomalies(self):
        self.write_logs()
        self.train("--anomalies")
        rows, result = self.compare_log(), self.evaluate("later.csv")
        self.check_scores(result, rows)
        self.assertGreater(result["alarms"]["count"], 0)
        self.assertEqual((result["alarms"]["count"], result["alarms"]["normal_above_threshold"]),
                         (np.sum(column(rows, "alarm") == "start"), column(rows, "anomaly").sum()))

    def check_files(self, source, *options):
        shutil.copytree(source, self.folder / "boards/a")
        self.train(*options, data="boards/a")
        rows, result = self.compare_files("boards/a"), self.evaluate("boards/a")
        if "--anomalies" in options:
            return self.check_scores(result, rows)
        self.check_classes(result, rows, [row["file"].split("/")[2].split("_")[0] for row in rows])

    def test_recordings(self):
        self.check_files(ROOT / "tests/golden/v5/data/clips", "--label-from", "file", "--window", "24")

    def test_sounds(self):
        self.check_files(MEDIA / "sounds")

    def test_anomalies_of_sounds(self):
        self.check_files(MEDIA / "sounds", "--anomalies")

    def test_photos(self):
        self.check_files(MEDIA / "photos")

    def test_photos_with_a_backbone(self):
        self.check_files(MEDIA / "photos", "--backbone", str(MEDIA / "backbone.onnx"))

    def test_the_library_refuses_wrong_options_and_unreadable_rows(self):
        model = str(ROOT / "tests/golden/v5/models/sparse/board.safetensors")
        self.write("rows.csv", "a,b,c\n-50,,\n-50,word,\n,-50,\n")
        for options, text in ((["--coverage", "80"], "from 0.5 to 0.99"), (COVERAGE, "no prediction intervals"),
                              (["--known", "rows.csv"], "known in advance"), ([], "'word'")):
            self.assertIn(text, predict_log(self, model, "rows.csv", *options, code=1).stderr)
        self.assertEqual([row["line"] for row in library_rows(self, model, "rows.csv", "--warn", "yes")], [2, 4])


if __name__ == "__main__":
    main()
