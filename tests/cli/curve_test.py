"""Forecasts as curves, their intervals and known inputs, from the log to predictions, the service and ONNX.

    tests/cli/curve_test.py build/dev/cli"""

import datetime
import json
import math
import random
import shutil

from forecast_test import DAY, routine, stamp
from service import Service
from workbench import Workbench, main

OWN = "m.a.safetensors"


def noisy(days, seed=1):
    """A daily wave, whose noise is ten times as large in the afternoon as in the morning."""
    draw = random.Random(seed)
    return [round(5 + 2 * math.sin(hour * math.pi / 12) + draw.gauss(0, 0.5 if hour % DAY >= 12 else 0.05), 3)
            for hour in range(days * DAY)]


def weather(hours, seed=3):
    """Rows of a load that follows from the hour's temperature and tariff, which the past does not foretell."""
    draw = random.Random(seed)
    drawn = [(round(draw.gauss(10, 3), 1), draw.choice(["day", "night"])) for _ in range(hours)]
    return [[stamp(hour), round(6 - 0.3 * celsius + (tariff == "night"), 3), celsius, tariff]
            for hour, (celsius, tariff) in enumerate(drawn)]


def hour_of(time):
    return round((datetime.datetime.fromisoformat(time) - datetime.datetime.fromisoformat(stamp(0))).total_seconds()
                 / 3600)


def mean(values):
    values = list(values)
    return sum(values) / len(values)


class Curves(Workbench):
    def write_log(self, name, values):
        self.write_table(name, ["time", "kw"], ([stamp(hour), kw] for hour, kw in enumerate(values)))

    def init(self, *options, code=0):
        return self.signet("init", "boards/a.csv", "--forecast", "kw", "--name", "kw-forecast", *options, code=code)

    def train(self, *options, rounds=300):
        self.write("job.toml", self.init(*options).stdout)
        return self.simulate("--boards", "boards", "--rounds", str(rounds), "--export", "m.safetensors")

    def evaluate(self, *arguments):
        return json.loads(self.signet("evaluate", *arguments, "--json").stdout)

    def append(self, name, *cells):
        with open(self.folder / name, "a") as file:
            file.write(",".join(map(str, cells)) + "\n")


class Steps(Curves):
    def test_predict_and_evaluate_agree_on_each_step(self):
        values = routine(80)
        self.write_log("boards/a.csv", values[:60 * DAY])
        self.assertEqual(self.train("--ahead", "1h..24h", rounds=600)["quality"]["verdict"], "better")
        self.write_log("all.csv", values)
        rows = self.predict(OWN, "all.csv")
        self.assertEqual(list(rows[0]), ["line", "time", "forecast_time", "kw", "kw_source"])
        self.assertEqual([(row["line"], row["time"], row["forecast_time"]) for row in rows[-DAY:]],
                         [(str(len(values) + 1), stamp(len(values) - 1), stamp(len(values) + step))
                          for step in range(DAY)])
        steps = self.evaluate(OWN, "all.csv")["answers"]["steps"]
        self.assertEqual([step["ahead_s"] for step in steps], [3600 * (1 + step) for step in range(DAY)])
        for step in (1, 7, 23):
            made = range(2, len(values) - DAY)
            answers = rows[step - 1::DAY]
            self.assertAlmostEqual(steps[step - 1]["mean_error"],
                                   mean(abs(float(answers[at - 2]["kw"]) - values[at + step]) for at in made), 4)
            yesterday = mean(abs(values[at + step - DAY if at + step >= DAY else at] - values[at + step])
                             for at in made)
            self.assertEqual(steps[step - 1]["trivial"], "yesterday")
            self.assertAlmostEqual(steps[step - 1]["trivial_mean_error"], yesterday, 4)
        self.assertRegex(self.signet("evaluate", OWN, "all.csv").stdout, r"\n  7h +kw +[\d.]+ +[\d.]+ +yesterday\n")

    def test_targets_and_groups_keep_their_own_values(self):
        levels = {"x": 10, "y": 500}
        self.write_table("boards/a.csv", ["time", "room", "kw", "lux"],
                         ([stamp(hour), room, level + hour % 4, -level - 3 * (hour % 3)]
                          for hour in range(20 * DAY) for room, level in levels.items()))
        self.train("--forecast", "lux", "--group", "room", "--ahead", "1h,2h,5h", rounds=600)
        rows = self.predict(OWN, "boards/a.csv", "--coverage", "80%")[-6:]
        self.assertEqual([(row["room"], hour_of(row["forecast_time"]) - 20 * DAY + 1) for row in rows],
                         [(room, step) for room in levels for step in (1, 2, 5)])
        for row in rows:
            hour, level = hour_of(row["forecast_time"]), levels[row["room"]]
            for name, truth in (("kw", level + hour % 4), ("lux", -level - 3 * (hour % 3))):
                for suffix in ("", "_low", "_high"):
                    self.assertAlmostEqual(float(row[name + suffix]), truth, delta=0.3)

    def test_steps_in_rows_need_no_times(self):
        self.write_table("boards/a.csv", ["kw"], ([kw] for kw in routine(20)))
        self.train("--ahead", "1..3", rounds=50)
        rows = self.predict(OWN, "boards/a.csv", "--coverage", "0.8")[-3:]
        self.assertEqual([(row["forecast_time"], row["ahead_rows"]) for row in rows], [("", "1"), ("", "2"), ("", "3")])
        self.assertTrue(all(float(row["kw_low"]) < float(row["kw_high"]) for row in rows))

    def test_bad_steps_are_refused_with_a_remedy(self):
        self.write_log("boards/a.csv", routine(3))
        for ahead, code, words in (("24h..1h", 2, "ends before it begins; write 1h..24h"),
                                   ("5min..49h", 2, "has 588 steps, and the limit is 576"),
                                   ("15min..24h", 4, "the rows are 1h apart; log more often, or use longer steps, "
                                                     "such as 1h..24h"),
                                   ("1h..96h", 4, "no window has a target 1h to 96h later; give more data")):
            self.assertIn(words, self.init("--ahead", ahead, code=code).stderr)

    def test_a_change_of_the_clock_gives_the_right_times_or_a_remedy(self):
        self.write_log("boards/a.csv", routine(20))
        self.train("--ahead", "1h..3h", rounds=20)
        hour = datetime.timedelta(hours=1)
        for day, offsets in (("2025-03-30", (1, 2)), ("2025-10-26", (2, 1))):
            change = datetime.datetime.fromisoformat(day + "T01:00+00:00")
            times = [(change + at * hour).astimezone(datetime.timezone(offsets[at >= 0] * hour))
                     for at in range(-30, 9)]
            self.write_table("zone.csv", ["time", "kw"], ([time.isoformat(), 1] for time in times))
            self.assertEqual([datetime.datetime.fromisoformat(row["forecast_time"])
                              for row in self.predict(OWN, "zone.csv")],
                             [time + step * hour for time in times[2:] for step in (1, 2, 3)])
            self.assertNotIn("daylight", self.signet("predict", OWN, "zone.csv").stderr)
            self.write_table("wall.csv", ["time", "kw"], ([time.isoformat()[:19], 1] for time in times))
            self.assertIn("write the times with their UTC offset", self.signet("predict", OWN, "wall.csv").stderr)


class Intervals(Curves):
    def test_intervals_hold_and_follow_the_time_of_day(self):
        values = noisy(160)
        self.write_log("boards/a.csv", values[:100 * DAY])
        self.train("--ahead", "1h..6h")
        self.write_log("all.csv", values)
        rows = [row for row in self.predict(OWN, "all.csv", "--coverage", "80%")
                if 100 * DAY <= hour_of(row["time"]) < len(values) - 6]
        widths = []
        for is_afternoon in (False, True):
            some = [(float(row["kw_low"]), values[at], float(row["kw_high"])) for row in rows
                    if ((at := hour_of(row["forecast_time"])) % DAY >= 12) == is_afternoon]
            self.assertAlmostEqual(mean(low <= truth <= high for low, truth, high in some), 0.8, delta=0.05)
            widths.append(mean(high - low for low, _, high in some))
        self.assertGreater(widths[1], 3 * widths[0])
        counts = self.evaluate(OWN, "all.csv", "--coverage", "95%")["intervals"]
        self.assertAlmostEqual(counts["inside"] / counts["values"], 0.95, delta=0.03)

    def test_a_board_has_intervals_from_its_first_forecast(self):
        self.write_log("boards/a.csv", noisy(40))
        self.write_log("boards/b.csv", noisy(40, seed=2))
        self.train("--ahead", "2h", rounds=20)
        self.write_log("short.csv", noisy(1)[:3])
        [row] = self.predict(OWN, "short.csv", "--coverage", "80%")
        self.assertLess(float(row["kw_low"]), float(row["kw_high"]))
        shared = self.signet("predict", "m.safetensors", "short.csv", "--coverage", "80%")
        self.assertRegex(shared.stdout, r",,,model\n$")
        self.assertIn("1 of 1 forecasts lack an interval", shared.stderr)

    def test_a_regression_has_the_intervals_of_its_board(self):
        draw = random.Random(1)
        for name, count, offset, noise in (("boards/a.csv", 4000, 0, 0.2), ("boards/b.csv", 4000, 1, 1),
                                           ("a.csv", 2000, 0, 0.2)):
            self.write_table(name, ["x", "y"], ([x := round(draw.uniform(-2, 2), 4), x + offset + draw.gauss(0, noise)]
                                                for _ in range(count)))
        self.write("job.toml", self.signet("init", "boards/a.csv", "--target", "y").stdout)
        self.simulate("--boards", "boards", "--rounds", "200", "--export", "m.safetensors")
        counts = self.evaluate(OWN, "a.csv", "--coverage", "80%")["intervals"]
        self.assertAlmostEqual(counts["inside"] / counts["values"], 0.8, delta=0.05)
        self.assertAlmostEqual(counts["mean_width"], 2 * 1.2816 * 0.2, delta=0.06)
        self.assertEqual(list(self.predict(OWN, "a.csv", "--coverage", "80%")[0]), ["y", "y_low", "y_high"])
        self.assertIn("50% to 99%", self.signet("predict", OWN, "a.csv", "--coverage", "80", code=2).stderr)
        self.assertIn("leave out --known", self.signet("predict", OWN, "a.csv", "--known", "a.csv", code=3).stderr)

    def follow(self, values, first, end):
        service = Service(self, "model.safetensors", "log.csv", "--coverage", "80%")
        for hour in range(first, end):
            self.append("log.csv", stamp(hour), values[hour])
            service.wait_for_answers(2 * (hour - first + 1))
        service.stop()
        return service.answers()

    def live_error(self):
        return json.loads((self.folder / "live/model.kw-forecast.error").read_text().split("\n")[0])

    def test_errors_survive_a_restart_and_a_new_model(self):
        values, start = noisy(44), 40 * DAY
        self.write_log("boards/a.csv", values[:start])
        self.train("--ahead", "1h,3h", rounds=100)
        shutil.copy(self.folder / OWN, self.folder / "model.safetensors")
        self.write_log("log.csv", values[:start])
        answers = self.follow(values, start, start + 30) + self.follow(values, start + 30, start + 40)
        expected = [json.loads(line) for line in
                    self.signet("predict", OWN, "log.csv", "--coverage", "80%", "--json").stdout.splitlines()]
        self.assertEqual(answers, expected[-80:])
        errors = [abs(one["kw"] - values[at]) for one in expected
                  if start <= (at := hour_of(one["forecast_time"])) < start + 40]
        self.assertEqual(self.live_error()["count"], len(errors))
        self.assertAlmostEqual(self.live_error()["error"], mean(errors), 4)
        # The new model has trained on these rows, and has no held-out errors.
        self.write_log("boards/a.csv", values[:start + 40])
        self.write("job.toml", (self.folder / "job.toml").read_text().replace("evaluate.holdout", "# "))
        self.simulate("--boards", "boards", "--rounds", "100", "--export", "new.safetensors")
        shutil.copy(self.folder / "new.a.safetensors", self.folder / "model.safetensors")
        self.assertEqual(self.predict("model.safetensors", "log.csv", "--coverage", "80%")[-1]["kw_low"], "")
        later = self.follow(values, start + 40, start + 41)
        self.assertEqual((self.live_error()["count"], self.live_error()["later_rows"]), (len(errors), 1))
        before = self.predict(OWN, "log.csv", "--coverage", "80%")[-1]
        self.assertAlmostEqual(later[-1]["kw_high"] - later[-1]["kw_low"],
                               float(before["kw_high"]) - float(before["kw_low"]), 3)


class Known(Curves):
    HEADER = ["time", "kw", "celsius", "tariff"]
    NOW = 50 * DAY

    def setUp(self):
        super().setUp()
        self.rows = weather(self.NOW + 30)
        self.write_table("boards/a.csv", self.HEADER, self.rows[:self.NOW - 10])

    def with_future(self, end, future=3):
        return self.rows[:end] + [[time, "", *known] for time, _, *known in self.rows[end:end + future]]

    def write_known(self, first, end, zone=""):
        self.write_table("known.csv", ["tariff", "when", "celsius"],
                         ([tariff, time + zone, celsius] for time, _, celsius, tariff in self.rows[first:end]))

    def check(self, answers, end):
        self.assertEqual([(row["forecast_time"], row["known_inputs"]) for row in answers],
                         [(stamp(end + step), "complete") for step in range(3)])
        # Without the known inputs, the mean error is 0.8.
        errors = [abs(float(row["kw"]) - self.rows[end + step][1]) for step, row in enumerate(answers)]
        self.assertLess(mean(errors), 0.25)

    def test_known_inputs_come_from_later_rows_or_from_a_file(self):
        self.train("--ahead", "1h..3h", "--known", "celsius,tariff", rounds=800)
        self.write_table("future.csv", self.HEADER, self.with_future(self.NOW))
        answers = self.predict(OWN, "future.csv")[-3:]
        self.check(answers, self.NOW)
        self.assertNotRegex(self.signet("predict", OWN, "future.csv").stderr, "lack|missing|no forecast")
        self.write_table("log.csv", self.HEADER, self.rows[:self.NOW])
        self.write_known(self.NOW, self.NOW + 3)
        self.assertEqual(self.predict(OWN, "log.csv", "--known", "known.csv")[-3:], answers)
        for known, share, words in ((None, "missing", "add rows with these values after the last reading"),
                                    ((0, self.NOW + 1), "partial", f"ends at {stamp(self.NOW)}, and the forecast at"),
                                    ((0, 9), "missing", "renew that file"),
                                    ((0, self.NOW + 9, "Z"), "missing", "have a UTC offset, unlike those of the log")):
            if known:
                self.write_known(*known)
            done = self.signet("predict", OWN, "log.csv", *(["--known", "known.csv"] if known else []))
            self.assertTrue(done.stdout.endswith(f",{share}\n"), done.stdout[-99:])
            self.assertIn(words, done.stderr)
        self.write("known.csv", f"time,celsius\n{stamp(0)},3\n")
        self.assertIn("tariff", self.signet("predict", OWN, "log.csv", "--known", "known.csv", code=4).stderr)

    def test_the_service_takes_renewed_known_inputs(self):
        self.train("--ahead", "1h..3h", "--known", "celsius,tariff", rounds=800)
        self.write_table("log.csv", self.HEADER, self.with_future(self.NOW, 25))
        service = Service(self, OWN, "log.csv")
        service.wait_for_words("following")
        for count in (1, 2):
            self.write_table("new.tmp", self.HEADER, self.with_future(self.NOW + count, 25 - count))
            (self.folder / "new.tmp").rename(self.folder / "log.csv")
            service.wait_for_answers(3 * count)
            self.check(service.answers()[3 * count - 3:], self.NOW + count)
        service.stop()
        self.assertNotRegex(service.log(), "no value|no predictions|lacks")
        self.write_table("log.csv", self.HEADER, self.rows[:self.NOW])
        self.write_known(0, self.NOW)
        service = Service(self, OWN, "log.csv", "--known", "known.csv")
        self.append("log.csv", *self.rows[self.NOW])
        service.wait_for_answers(3)
        self.assertEqual(service.answers()[0]["known_inputs"], "missing")
        self.assertIn("renew that file", service.log())
        self.write_known(self.NOW, self.NOW + 9)
        self.append("log.csv", *self.rows[self.NOW + 1])
        service.wait_for_answers(6)
        self.check(service.answers()[3:], self.NOW + 2)

    def test_onnx_takes_the_rows_of_a_week_and_the_known_later_ones(self):
        try:
            import cv2
            import numpy
            import onnx
        except ImportError as error:
            self.skipTest(str(error))
        self.train("--ahead", "1h..3h", "--known", "celsius", "--ignore", "tariff", rounds=100)
        for name, options in (("gaps.onnx", []), ("m.onnx", ["--no-missing"])):
            self.signet("export", OWN, *options, "--to", name)
            onnx.checker.check_model(onnx.load(self.folder / name), full_check=True)
        table = numpy.array([[kw, celsius, math.sin(hour * math.pi / 12), math.cos(hour * math.pi / 12)]
                             for hour, (_, kw, celsius, _) in enumerate(self.rows)], numpy.float32)
        ends = range(7 * DAY, self.NOW - 20, 97)
        net = cv2.dnn.readNetFromONNX(str(self.folder / "m.onnx"))
        net.setInput(numpy.array([table[end - 7 * DAY:end + 4].T[:, None, :] for end in ends]))
        predicted = [float(row["kw"]) for row in self.predict(OWN, "boards/a.csv")]
        numpy.testing.assert_allclose(net.forward("targets"), [predicted[3 * end - 6:3 * end - 3] for end in ends],
                                      atol=1e-4)


if __name__ == "__main__":
    main()
