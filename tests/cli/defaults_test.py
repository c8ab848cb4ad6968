"""Whitening, the early end, and the inputs for sparse tables, drifting logs, daily rhythms and recordings."""

import json
import math
import random
from datetime import datetime, timedelta
from pathlib import Path

import numpy as np

from library import network_outputs
from service import Service
from workbench import Workbench, main

try:
    import cv2
except ImportError:
    cv2 = None

WIDE = """name = "wide"
data = { format = "csv", label = "kind", normalise = "whiten" }
model.layers = [{ type = "dense", units = 16 }, { type = "relu" }, { type = "dense" }]
stop.rounds = 60
evaluate.every = 0
"""


def at(hours):
    return datetime(2024, 1, 1) + timedelta(hours=hours)


class Defaults(Workbench):
    def setUp(self):
        super().setUp()
        self.dice = random.Random(1)

    def train(self, *options, rounds=("--rounds", "300"), data="boards/a.csv"):
        self.write("job.toml", self.signet("init", data, *options).stdout)
        result = self.simulate("--boards", "boards", "--export", "m.safetensors", *rounds)
        self.model = "m.a.safetensors"
        return result

    def evaluate(self, *arguments):
        return json.loads(self.signet("evaluate", *arguments, "--json").stdout)

    def check_onnx(self, samples, output, expected):
        if cv2 is None:
            self.skipTest("needs OpenCV")
        self.signet("export", self.model, "--no-missing", "--to", "m.onnx")
        net = cv2.dnn.readNetFromONNX(str(self.folder / "m.onnx"))
        net.setInput(np.array(samples, np.float32))
        np.testing.assert_allclose(net.forward(output).ravel(), expected, rtol=2e-3, atol=1e-3)

    def test_whitening_finds_a_weak_signal_in_few_rounds_and_the_file_needs_none(self):
        numbers = np.random.RandomState(1)
        strong, signal = numbers.normal(0, 5, (4, 40)), numbers.normal(0, 0.5, 40)
        for name, step in ("boards/a", 1), ("boards/b", -1), ("test", 1):
            rows = [[*(numbers.normal(size=4) @ strong + numbers.normal(size=40) + i % 2 * signal).round(2), i % 2]
                    for i in range(1000)]
            self.write_table(name + ".csv", [*map("c{}".format, range(40)), "kind"][::step],
                             [row[::step] for row in rows])
        self.write("job.toml", WIDE.replace("whiten", "feature"))
        plain = self.simulate("--boards", "boards", "--test", "test.csv")
        self.write("job.toml", WIDE)
        white = self.simulate("--boards", "boards", "--test", "test.csv", "--export", "m.safetensors")
        self.assertLess(white["test_loss"], 0.8 * plain["test_loss"])
        self.assertAlmostEqual(self.evaluate("m.safetensors", "test.csv")["loss"], white["test_loss"], 4)
        self.write("job.toml", WIDE + 'model.start = "m.safetensors"\n')
        again = self.simulate("--boards", "boards", "--test", "test.csv", "--rounds", "1", "--rate", "1e-9")
        self.assertAlmostEqual(again["test_loss"], white["test_loss"], 4)
        self.write("job.toml", WIDE + "privacy.epsilon = 3\n")
        self.assertIn("data.normalise", self.signet("simulate", "job.toml", "--boards", "boards", code=3).stderr)

    def test_a_short_whitened_run_has_the_momentum_and_the_rate_of_its_length(self):
        inputs = np.random.RandomState(1).normal(size=(600, 20)).round(2)
        self.write_table("boards/a.csv", [*map("c{}".format, range(20)), "kind"],
                         [[*row, int(row[0] * row[1] > 0)] for row in inputs])

        def digest(keys, *options):
            self.write("job.toml", WIDE + keys)
            return self.simulate("--boards", "boards", "--rounds", "40", *options)["digest"]

        smoothness = f"rate.smoothness = {(21 * 16 + 17 * 2) / 25}\n"
        self.assertEqual(digest(""), digest("training.momentum = 0.5\n" + smoothness))
        self.assertNotEqual(digest(""), digest('rate.smoothness = "dimension"\n'))
        self.assertEqual(digest("", "--momentum", "0.9"), digest("training.momentum = 0.9\n" + smoothness))

    def test_a_run_ends_early_unless_its_rounds_are_given(self):
        self.write_table("boards/a.csv", ["x", "y"], [(x, x + self.dice.gauss(0, 1)) for x in (
            self.dice.gauss(0, 1) for _ in range(4000))])
        early = self.train("--target", "y", rounds=())
        whole = self.train("--target", "y", rounds=("--rounds", "3000"))
        self.assertLess(early["rounds"], 1500)
        self.assertEqual(whole["rounds"], 3000)
        self.assertLess(early["test_loss"], 1.02 * whole["test_loss"])

    def test_beacons_that_a_board_never_hears_stay_inputs_and_the_run_gets_the_carry(self):
        for name, rooms in ("boards/a", range(10)), ("boards/b", range(10, 20)), ("later", range(20)):
            self.write_table(name + ".csv", [*map("b{}".format, range(40)), "room"], (
                [round(self.dice.gauss(-70, 3)) if room <= b < room + 3 or (name, b) == ("later", 39) else ""
                 for b in range(40)] + [f"r{room}"] for room in self.dice.choices(rooms, k=400)))
        self.assertLess(self.train("--label", "room")["carry_from"], 50)
        self.assertGreater(self.evaluate("m.safetensors", "later.csv")["accuracy"], 0.97)

    def test_the_level_of_another_column_changes_no_forecast(self):
        rows = [(at(i), round(5 + 3 * math.sin(i * math.pi / 12) + self.dice.gauss(0, 0.2), 2), self.dice.randrange(9))
                for i in range(720)]
        self.write_table("boards/a.csv", ["time", "kw", "celsius"], rows)
        self.write_table("later.csv", ["time", "kw", "celsius"], [(time, kw, value + 30) for time, kw, value in rows])
        self.train("--forecast", "kw", "--ahead", "6h")
        self.assertEqual(self.predict(self.model, "later.csv"), self.predict(self.model, "boards/a.csv"))
        self.write_table("later.csv", ["time", "kw", "celsius"], [(at(i), i % 24 * 7 % 11, 0) for i in range(400)])
        last = self.predict(self.model, "later.csv")[-1]
        self.assertEqual((last["kw_source"], float(last["kw"])), ("yesterday", 405 % 24 * 7 % 11))

    def test_a_board_does_not_clip_what_another_has_taught_it(self):
        for board, low in ("a", -1), ("b", -4):
            inputs = [round(self.dice.uniform(low, 3), 3) for _ in range(500)]
            self.write_table(f"boards/{board}.csv", ["x", "y"], [(x, max(x, 0) + min(x + 1, 0)) for x in inputs])
        self.train("--target", "y")
        self.write_table("later.csv", ["x"], [(-3,)])
        shared, adapted = (float(self.predict(model, "later.csv")[0]["y"]) for model in ("m.safetensors", self.model))
        self.assertAlmostEqual(shared, -2, delta=0.3)
        self.assertLess(adapted, -0.3)  # The adaptation forgets a part.

    def test_a_saved_floor_at_zero_also_holds_in_onnx(self):
        self.model = str(Path(__file__).resolve().parents[1] / "golden/v5/models/regression/board.safetensors")
        rows = [(hour, heat, 30 * heat) for hour in range(24) for heat in (15, 20, 25)]
        self.write_table("later.csv", ["time", "heat", "power"], [(at(hour), *rest) for hour, *rest in rows])
        found = [float(row["sun"]) for row in self.predict(self.model, "later.csv")]
        self.assertEqual(min(found), 0)
        self.check_onnx([[*rest, math.sin(hour * math.pi / 12), math.cos(hour * math.pi / 12)] for hour, *rest in rows],
                        "targets", found)

    def test_a_machine_that_stays_off_on_a_working_day_is_an_anomaly(self):
        rows = []
        for i in range(49 * 48):
            due = 16 <= i % 48 < 36 and i // 48 % 7 < 5
            fault = due and i // 48 in (37, 45)
            rows.append((at(i / 2), round((5 if due and not fault else 1) + self.dice.gauss(0, 0.1), 2), int(fault)))
        later = rows[35 * 48:]
        self.write_table("boards/a.csv", ["time", "kw"], [row[:2] for row in rows[:35 * 48]])
        self.write_table("later.csv", ["time", "kw", "fault"], later)
        self.train("--anomalies")
        alarms = self.evaluate(self.model, "later.csv", "--labels", "fault")["alarms"]
        self.assertEqual(alarms["events_found"], 2)
        self.assertLess(alarms["false"], 4)
        self.assertNotIn(b"baseline_day", (self.folder / "m.safetensors").read_bytes())
        table = np.array([[kw, *(f(2 * math.pi * turn) for turn in (i / 48, i // 48 / 7) for f in (math.sin, math.cos))]
                          for i, (_, kw, _) in enumerate(later)])
        self.check_onnx([table[end - 64:end].T[:, None] for end in range(64, len(later) + 1)], "score",
                        [float(row["score"]) for row in self.predict(self.model, "later.csv")[63:]])

    def test_a_recording_of_a_trained_length_is_one_sample(self):
        def record(path, rows, speed):
            values = [[round(f(speed * i) + self.dice.gauss(0, 0.1), 2) for f in (math.sin, math.cos)]
                      for i in range(rows)]
            self.write_table(path, ["y", "x"], values)
            return values

        for name, rows, speed in ("tap", 30, 1.5), ("wave", 70, 0.5), ("circle", 900, 0.01):
            for take in range(15):
                record(f"boards/a/{name}_{take}.csv", rows + take, speed)
        self.train("--label-from", "file", "--window", "64", data="boards/a", rounds=("--rounds", "30"))
        record("new/0.csv", 1800, 0.005)
        self.assertEqual([(row["line"], row["class"]) for row in self.predict(self.model, "new/0.csv")],
                         [("1801", "circle")])
        service = Service(self, self.model, "new")
        short = record("new/1.csv", 33, 1.5)
        service.wait_for_answers(1)
        (expected,) = self.predict(self.model, "new/1.csv", "--probabilities")
        self.assertEqual([(one["class"], one["probability"]) for one in service.answers()],
                         [("tap", float(expected["p_tap"]))])
        shares = [float(expected["p_" + name]) for name in ("circle", "tap", "wave")]
        np.testing.assert_allclose(network_outputs(self, self.model, "new/1.csv"), shares, atol=1e-3)
        self.check_onnx([np.array(short + short[-1:] * 31).T[:, None]], "probabilities", shares)
        record("new/0.csv", 1829, 1.5)
        warned = self.signet("predict", self.model, "new", "--json")
        self.assertRegex(warned.stderr, "new/0.csv.*over 1828 rows and is thinned to 64, so its answer is wrong unless")
        self.assertEqual([json.loads(line)["file"] for line in warned.stdout.splitlines()], ["new/0.csv", "new/1.csv"])

    def test_a_model_that_does_not_know_its_longest_recording_warns_of_a_long_one(self):
        model = str(Path(__file__).resolve().parents[1] / "golden/v5/models/recordings/board.safetensors")
        for rows in 48, 49:
            self.write_table("long.csv", ["x"], ([i % 9] for i in range(rows)))
            self.assertEqual("thinned to 24, so" in self.signet("predict", model, "long.csv").stderr, rows == 49)


if __name__ == "__main__":
    main()
