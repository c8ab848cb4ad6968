"""All programs clip wild inputs alike, and none that the fleet has trained on."""

import json
import math
import random
import sys

from library import network_outputs
from readings_test import FORECAST, LogCase, at, celsius
from service import Service
from workbench import ROOT, main


class WildValues(LogCase):
    def test_a_pump_does_not_doubt_a_fault_that_it_has_learned_from_others(self):
        self.run_command([sys.executable, str(ROOT / "examples/pumps/make_data.py")])
        self.init("boards", "--label", "state")
        self.train()
        for pump in "east", "north", "west":
            self.assertNotIn("check the sensor", self.signet("predict", f"m.{pump}.safetensors", "later.csv").stderr)
        self.write("odd.csv", "flow,pressure,current,vibration\n40,3000,8,2\n")
        self.assertIn("check the sensor", self.signet("predict", "m.east.safetensors", "odd.csv").stderr)

    def test_a_rare_input_of_another_board_is_not_wild(self):
        dice = random.Random(1)
        for board in "ab":
            rows = [(round(dice.gauss(0, 1), 2), 2 * (board == "b" and i % 80 == 0),
                     "ice" if board == "b" and i % 80 == 1 else "dry") for i in range(2400)]
            self.write_table(f"boards/{board}.csv", ["x", "heater", "road", "y"],
                             [(x, heater, road, round(x + 3 * heater + 5 * (road == "ice"), 2))
                              for x, heater, road in rows])
        self.init("boards", "--target", "y")
        self.train(600)
        self.write("later.csv", "x,heater,road\n0,2,dry\n0,0,ice\n")
        found = [float(row["y"]) for row in self.predict("m.a.safetensors", "later.csv")]
        for answer, truth in zip(found, (6, 5), strict=True):
            self.assertAlmostEqual(answer, truth, delta=1.5)

    def without_limits(self, model):
        """Copies a model without its ranges, so that it clips nothing."""
        data = (self.folder / model).read_bytes()
        self.assertIn(b'"lowest"', data)
        (self.folder / "free.safetensors").write_bytes(
            data.replace(b'"lowest"', b'"unused"').replace(b'"highest"', b'"ignored"'))
        return "free.safetensors"

    def test_no_kind_of_job_changes_or_doubts_its_training_rows(self):
        def row(dice, board, m):
            if 3000 <= m < 3600:
                return at(m), "", "", "", "", "", "", ""
            heater = int(dice.random() < 0.005)
            return (at(m), celsius(m) + 30 * heater, heater, round(dice.lognormvariate(3, 1.5), 1),
                    "" if board == "a" else celsius(m + 5), round(100 * math.sin(m / 1500), 2),
                    round(dice.gauss(5, 1), 2), "on" if m % 700 < 300 else "off")

        tasks = [(*task, *window) for task in (("--target", "t"), ("--label", "y"))
                 for window in ((), ("--window", "4"), ("--window", "32"))]
        tasks += [FORECAST, (*FORECAST, "--known", "u"), ("--forecast", "t", "--ahead", "1h..3h"), ("--anomalies",)]
        for seed, task in enumerate(2 * tasks):
            dice = random.Random(seed)
            for board in "ab":
                self.write_table(f"boards/{board}.csv", ["time", "t", "heater", "size", "spare", "tank", "u", "y"],
                                 [row(dice, board, m) for m in range(0, 1440 * dice.randint(5, 14), 10)])
            with self.subTest(seed=seed, task=task):
                self.init("boards", *task)
                self.assertNotIn("clipped", self.train(5)["log"])
                for model, board in ("m.a", "a"), ("m.b", "b"), ("m", "b"):
                    done = self.signet("predict", f"{model}.safetensors", f"boards/{board}.csv")
                    self.assertNotIn("training range", done.stderr)
                    free = self.signet("predict", self.without_limits(f"{model}.safetensors"), f"boards/{board}.csv")
                    # While all sensors are dead, the ranges decide whether a row gets an answer.
                    lines = enumerate(zip(done.stdout.splitlines(), free.stdout.splitlines(), strict=True))
                    self.assertLessEqual({row for row, (own, other) in lines if own != other},
                                         set(range(310, 361)) if task == ("--target", "t") else set())

    def test_a_spike_of_the_target_does_not_return_and_a_new_level_is_followed(self):
        def table(path, change):
            self.write_table(path, ["time", "t"], [(at(m), celsius(m) + change(m)) for m in range(0, 28800, 30)])

        table("boards/a.csv", lambda m: 0)
        table("spike.csv", lambda m: 65535 * (m == 14400))
        table("level.csv", lambda m: 1000 * (m >= 28000))
        self.init("boards/a.csv", *FORECAST, "--agents", "1")
        self.train(200)
        far = [row["time"] for row in self.predict("m.a.safetensors", "spike.csv") if abs(float(row["t"]) - 18) > 30]
        self.assertEqual(far, [])
        self.assertAlmostEqual(float(self.predict("m.a.safetensors", "level.csv")[-1]["t"]), 1018, delta=30)

    def test_a_new_nightly_load_is_forecast_by_the_measured_values_of_yesterday(self):
        def watts(minute, charger):
            return celsius(minute) + charger * (60 <= minute % 1440 < 240)

        minutes = range(0, 28800, 30)
        for path, charger in ("boards/a.csv", 0), ("later.csv", 7000):
            self.write_table(path, ["time", "t"], [(at(m), watts(m, charger)) for m in minutes])
        self.init("boards/a.csv", *FORECAST, "--agents", "1")
        self.train(200)
        for row, minute in zip(self.predict("m.a.safetensors", "later.csv")[-48:], minutes[-48:]):
            self.assertAlmostEqual(float(row["t"]), watts(minute + 120, 7000), delta=30)

    def test_onnx_clips_like_the_library(self):
        try:
            import cv2
            import numpy
        except ImportError as error:
            self.skipTest(str(error))
        rows = [[celsius(9 * i), 980 + celsius(9 * i + 120), celsius(9 * i + 1)] for i in range(400)]
        self.write_table("boards/a.csv", ["t", "hpa", "u"], rows)
        rows[-1][1:], rows[-2][0] = (0, 1e30), 65535
        rows[100][0] = rows[101][0] = 65535  # After a jump that has lasted, the next one counts as real.
        self.write_table("wild.csv", ["t", "hpa", "u"], rows)
        table = numpy.array(rows, numpy.float32)
        for task, sample in ((("--target", "t"), table[-1, 1:]),
                             (("--target", "t", "--window", "32"), table[-32:, 1:].T[:, None]),
                             (("--forecast", "t", "--ahead", "2", "--window", "8"), table[-8:].T[:, None])):
            self.init("boards/a.csv", *task, "--agents", "1")
            self.train(50)
            self.signet("export", "m.a.safetensors", "--no-missing", "--to", "m.onnx")
            net = cv2.dnn.readNetFromONNX(str(self.folder / "m.onnx"))
            net.setInput(numpy.array([sample, sample]))
            numpy.testing.assert_allclose(net.forward("targets").ravel(),
                                          network_outputs(self, "m.a.safetensors", "wild.csv")[-1], rtol=1e-3)

    def test_all_programs_clip_a_wild_cell(self):
        def table(path, cell=None):
            self.write_table(path, ["time", "hpa", "u", "t"], [
                (at(m), cell if cell is not None and m == 5900 else 980 + celsius(m + 120), celsius(m + 1), celsius(m))
                for m in range(0, 6000, 10)])

        table("wild.csv", 0)
        table("wilder.csv", -5000)
        for task in ("--target", "t"), ("--target", "t", "--window", "32"), FORECAST:
            table("boards/a.csv")
            self.init("boards/a.csv", *task, "--agents", "1")
            self.train(50)
            model = "m.a.safetensors"
            expected = self.predict(model, "wilder.csv")
            self.assertEqual(self.predict(model, "wild.csv"), expected)
            self.assertRegex(self.signet("predict", model, "wild.csv").stderr, "of 'hpa' .* is clipped to")
            wild, wilder = (json.loads(self.signet("evaluate", model, name, "--json").stdout)["mean_error"]
                            for name in ("wild.csv", "wilder.csv"))
            self.assertEqual(wild, wilder)
            self.assertEqual(list(network_outputs(self, model, "wild.csv")),
                             list(network_outputs(self, model, "wilder.csv")))
            lines = (self.folder / "wild.csv").read_text().splitlines(keepends=True)
            self.write("live.csv", "".join(lines[:581]))
            service = Service(self, model, "live.csv")
            with open(self.folder / "live.csv", "a", encoding="utf-8") as log:
                log.writelines(lines[581:])
            service.wait_for_answers(20)
            for one, row in zip(service.answers()[-20:], expected[-20:]):
                self.assertAlmostEqual(one["t"], float(row["t"]), places=3)
            service.stop()


if __name__ == "__main__":
    main()
