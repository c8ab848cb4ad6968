"""The forecasts of `signet init`, from the log to predictions, the service and ONNX.

    tests/cli/forecast_test.py build/dev/cli"""

import datetime
import json
import math
import os
import random
import re

from library import network_outputs
from service import Service
from workbench import Workbench, main

DAY = 24


def stamp(hour):
    return f"{datetime.datetime(2025, 3, 3) + datetime.timedelta(hours=hour):%Y-%m-%dT%H:%M:%S}"


def routine(days, peak=6, seed=1, level=0.5):
    """A peak of two hours each day, with little noise."""
    draw = random.Random(seed)
    return [round(level + 3 * ((hour - peak) % DAY < 2) + 0.2 * draw.random(), 3) for hour in range(days * DAY)]


def walk(hours, seed=2):
    draw, values = random.Random(seed), [2.0]
    while len(values) < hours:
        values.append(round(values[-1] + draw.gauss(0, 0.02), 3))
    return values


class Forecast(Workbench):
    def write_log(self, name, values, first=0):
        self.write_table(name, ["time", "kw"], ([stamp(first + hour), kw] for hour, kw in enumerate(values)))

    def train(self, *logs, ahead="6h"):
        for number, values in enumerate(logs):
            self.write_log(f"boards/b{number}.csv", values)
        job = self.signet("init", "boards/b0.csv", "--forecast", "kw", "--ahead", ahead).stdout
        self.write("job.toml", job)
        return self.simulate("--boards", "boards", "--rounds", "500", "--export", "m.safetensors")

    def error(self, values, ahead=6, skipped=8 * DAY):
        self.write_log("later.csv", values)
        errors = [abs(float(row["kw"]) - values[at]) for row in self.predict("m.safetensors", "later.csv")
                  if skipped <= (at := int(row["line"]) - 2 + ahead) < len(values)]
        self.assertEqual(len(errors), len(values) - skipped)
        return sum(errors) / len(errors)

    def test_the_shared_model_follows_a_new_routine_at_a_new_level(self):
        result = self.train(*(routine(60, peak, peak) for peak in (2, 7, 13, 18)))
        self.assertEqual(result["quality"]["verdict"], "better")
        self.assertNotIn("RMS", result["out"])
        # Yesterday's value misses by 0.2 / 3, and the last value by 0.55.
        self.assertLess(self.error(routine(20, peak=10, seed=9, level=500)), 0.1)
        evaluated = json.loads(self.signet("evaluate", "m.safetensors", "later.csv", "--json").stdout)["answers"]
        self.assertAlmostEqual(evaluated["mean_error"], self.error(routine(20, 10, 9, 500), skipped=8), places=3)
        self.assertEqual(evaluated["loss"], evaluated["mean_error"])

    def test_a_meter_goes_on_rising(self):
        draw = random.Random(1)
        meter = [round(128_000 + hour + 0.3 * draw.random(), 2) for hour in range(60 * DAY)]
        self.train(meter[:40 * DAY], ahead="1h")
        self.assertLess(self.error(meter[40 * DAY:], ahead=1, skipped=3), 0.15)  # the last value misses by 1
        self.assertNotIn("outside", self.signet("predict", "m.safetensors", "boards/b0.csv").stderr)

    def test_recordings_of_another_topic_are_refused(self):
        values = routine(20)
        for folder, topic in (("boards/b0", "meter"), ("other", "tele/plug")):
            for day in range(20):
                self.write(f"{folder}/{day:02}.jsonl", "".join(
                    json.dumps({"time": stamp(hour) + "Z", "topic": topic, "payload": {"kw": values[hour]}}) + "\n"
                    for hour in range(day * DAY, (day + 1) * DAY)))
        self.write("job.toml", self.signet("init", "boards/b0", "--forecast", "kw", "--interval", "1h",
                                           "--ahead", "1h").stdout)
        self.simulate("--boards", "boards", "--rounds", "500", "--export", "m.safetensors")
        warning, error = self.signet("predict", "m.safetensors", "other", code=4).stderr.splitlines()
        self.assertIn("the sensors 'meter.kw' are not in other/00.jsonl", warning)
        self.assertIn("none of the data files have the sensor 'meter.kw'; their sensors are 'tele/plug.kw'", error)

    def test_a_short_log_trains_a_model_that_also_works_on_a_long_one(self):
        watts = [round(1000 * kw) for kw in routine(30)]
        self.train(watts[:5 * DAY])
        self.assertLess(self.error(watts), 250)  # the last value misses by 550
        self.write_log("three.csv", watts[:3])
        rows = self.predict("m.safetensors", "three.csv")
        self.assertEqual([(row["forecast_time"], row["kw_source"]) for row in rows], [(stamp(8), "model")])

    def test_the_last_value_answers_when_the_habits_end(self):
        self.train(routine(60))
        values = routine(10) + walk(20 * DAY)
        self.write_log("later.csv", values)
        rows = self.predict("m.safetensors", "later.csv")
        self.assertEqual({row["kw_source"] for row in rows[:10 * DAY]}, {"model", "blend"})
        self.assertEqual([(float(row["kw"]), row["kw_source"]) for row in rows[-DAY:]],
                         [(kw, "last_value") for kw in values[-DAY:]])
        count = sum(row["kw_source"] == "last_value" for row in rows)
        self.assertIn(f"{count} of {len(rows)} forecasts just repeat the last measured value",
                      self.signet("predict", "m.safetensors", "later.csv").stderr)

    def follow(self, values, first, end):
        """Starts the service, and adds the rows from `first` to daily files. Returns its answers and its log."""
        service = Service(self, "m.safetensors", "days")
        for hour in range(first, end):
            self.append(values, hour)
            service.wait_for_answers(hour - first + 1)
        service.stop()
        return service.answers(), service.log()

    def append(self, values, hour):
        path = self.folder / f"days/kw-{stamp(hour)[:10]}.csv"
        path.parent.mkdir(exist_ok=True)
        with open(path, "a") as file:
            file.write(("" if hour % DAY else "time,kw\n") + f"{stamp(hour)},{values[hour]}\n")
        return path

    def test_the_service_answers_as_predict_after_each_restart(self):
        self.train(routine(60))
        values = routine(10) + walk(20 * DAY)
        self.write_log("later.csv", values)
        expected = [(row["time"], float(row["kw"]), row["kw_source"])
                    for row in self.predict("m.safetensors", "later.csv")]
        change = 2 + [source for _, _, source in expected].index("last_value")
        for hour in range(change - 30):
            os.utime(self.append(values, hour), (hour, hour))
        for first, end in ((change - 30, change - 2), (change - 2, change + 3), (change + 3, change + 6)):
            answers, log = self.follow(values, first, end)
            self.assertEqual([(one["time"], one["kw"], one["kw_source"]) for one in answers],
                             expected[first - 2:end - 2])
            self.assertEqual(len(re.findall("is now the last value", log)), int(end > change))

    def test_onnx_takes_the_raw_rows_of_a_week(self):
        try:
            import cv2
            import numpy
            import onnx
        except ImportError as error:
            self.skipTest(str(error))
        kw, draw = routine(40), random.Random(4)
        rows = [[round(draw.gauss(9, 3), 2), kw[hour]] for hour in range(len(kw))]
        self.write_table("boards/a.csv", ["time", "wind", "kw"], ([stamp(hour), *row] for hour, row in enumerate(rows)))
        self.write("job.toml", self.signet("init", "boards/a.csv", "--forecast", "kw", "--ahead", "3h").stdout)
        self.simulate("--boards", "boards", "--rounds", "200", "--export", "m.safetensors")
        for name, options in (("gaps.onnx", []), ("m.onnx", ["--no-missing"])):
            self.signet("export", "m.safetensors", *options, "--to", name)
            onnx.checker.check_model(onnx.load(self.folder / name), full_check=True)
        table = numpy.array([[load, wind, math.sin(hour * math.pi / 12), math.cos(hour * math.pi / 12)]
                             for hour, (wind, load) in enumerate(rows)], numpy.float32)
        ends = range(7 * DAY, len(rows), 37)
        net = cv2.dnn.readNetFromONNX(str(self.folder / "m.onnx"))
        net.setInput(numpy.array([table[end - 7 * DAY:end + 1].T[:, None, :] for end in ends]))
        outputs = network_outputs(self, "m.safetensors", "boards/a.csv")
        numpy.testing.assert_allclose(net.forward("targets").ravel(), [outputs[end - 2] for end in ends], atol=1e-4)


if __name__ == "__main__":
    main()
