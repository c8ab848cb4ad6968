"""The order, interval and gaps of logs, with the programs of this build."""

import json
import math
import os
import random
import unittest
from datetime import datetime, timedelta

from workbench import Workbench, main

try:
    import pandas
except ImportError:
    pandas = None

START = datetime(2025, 5, 20)


def hourly(days, start=START):
    dice = random.Random(1)
    return [(start + timedelta(hours=hour), round(3 + math.sin(hour * math.pi / 12) + dice.gauss(0, 0.1), 3))
            for hour in range(24 * days)]


class TimeAxis(Workbench):
    def log(self, name, rows):
        self.write_table(name, ["time", "kw"], rows)

    def init(self, path, *options):
        job = self.signet("init", path, "--forecast", "kw", *(options or ("--ahead", "3h"))).stdout
        self.write("job.toml", job)
        return job

    def train(self, path, rounds=20):
        self.model = "m.agent-0.safetensors"
        return self.simulate("--data", path, "--agents", "1", "--rounds", str(rounds), "--export", "m.safetensors")

    def forecasts(self, path, *options):
        return [(row["forecast_time"], float(row["kw"])) for row in self.predict(self.model, path, *options)]

    def assert_close(self, found, expected):
        self.assertEqual([time for time, _ in found], [time for time, _ in expected])
        self.assertLess(max(abs(a - b) for (_, a), (_, b) in zip(found, expected)), 1e-3)

    def uneven(self, seed):
        dice, time, rows = random.Random(seed), START, []
        while time < START + timedelta(days=12):
            rows.append((time, round(dice.uniform(1, 5), 2)))
            time += timedelta(seconds=dice.choice([3, 40, 500, 1500]))
        return rows

    def test_two_outages_at_one_hour_are_no_nights(self):
        rows = [(time, 100 if time.hour == 20 else kw) for time, kw in hourly(20)]
        self.log("log.csv", rows)
        self.init("log.csv")
        self.train("log.csv")
        outages = {START + timedelta(days=day, hours=hour) for day in (10, 17) for hour in range(9, 16)}
        self.log("log.csv", [(time, "" if time in outages else kw) for time, kw in rows])
        times = {datetime.fromisoformat(row["time"]) for row in self.predict(self.model, "log.csv") if row["kw"]}
        self.assertIn(START + timedelta(days=17, hours=8), times)
        self.assertEqual(times & outages, set())

    def test_cutting_a_log_into_files_changes_no_sample_and_no_prediction(self):
        for kind, rows in ("regular", hourly(12)), ("uneven", self.uneven(0)), ("long", self.uneven(1)):
            header = ["time", "sensor", "value"] if kind == "long" else ["time", "kw"]
            rows = [(time, "kw", value) for time, value in rows] if kind == "long" else rows
            self.write_table("whole.csv", header, rows)
            self.init("whole.csv")
            digest, expected = self.train("whole.csv")["digest"], self.forecasts("whole.csv")
            for seed in range(6):
                dice, folder = random.Random(seed), f"{kind}{seed}"
                cuts = sorted({0, 1 + seed, len(rows), *dice.sample(range(len(rows)), 1 + 4 * seed)})
                for first, end in zip(cuts, cuts[1:]):
                    name = f"{folder}/{''.join(dice.choices('abcxyz019_', k=7))}.csv"
                    self.write_table(name, header, rows[first:end])
                    os.utime(self.folder / name, (dice.uniform(1e9, 1.7e9),) * 2)
                with self.subTest(kind=kind, seed=seed):
                    self.assert_close(self.forecasts(folder), expected)
                    self.assertEqual(self.train(folder)["digest"], digest)

    def test_rotated_files_only_supply_history(self):
        rows = hourly(12)
        self.log("whole.csv", rows)
        self.init("whole.csv")
        self.train("whole.csv")
        self.log("log.csv", rows[-5:])
        self.assertIn("earlier values", self.signet("predict", self.model, "log.csv").stderr)
        self.log("log.csv.1", rows[:-5])
        self.assert_close(self.forecasts("log.csv"), self.forecasts("whole.csv")[-5:])
        self.assertNotIn("earlier values", self.signet("predict", self.model, "log.csv").stderr)

    @unittest.skipIf(pandas is None, "needs pandas")
    def test_the_means_are_those_of_pandas(self):
        for seed in range(4):
            rows = self.uneven(seed)
            self.log("log.csv", rows)
            self.init("log.csv", "--ahead", "3h", "--interval", "1h")
            self.train("log.csv")
            means = pandas.Series(dict(rows)).resample("1s").ffill().resample("60min").mean()
            self.log("means.csv", list(means.items())[:-1])  # The last hour is not over.
            self.assert_close(self.forecasts("log.csv"), self.forecasts("means.csv"))

    def test_an_inverter_that_sleeps_gets_a_curve_that_is_never_negative(self):
        self.log("log.csv", [(time, round(value * math.sin((time.hour - 5.8) * math.pi / 12.4), 3))
                             for time, value in hourly(40) if 6 <= time.hour <= 18])
        self.init("log.csv", "--ahead", "1h..24h")
        self.train("log.csv", 200)
        self.assertEqual(min(value for _, value in self.forecasts("log.csv")), 0)
        curve = dict(self.forecasts("log.csv", "--last"))
        self.assertLess(curve["2025-06-29T01:00:00"], 0.2)
        self.assertAlmostEqual(curve["2025-06-29T12:00:00"], 3, delta=0.4)

    def test_a_regular_sensor_expires(self):
        times = [START + timedelta(minutes=5 * i) for i in range(288 * 6)]
        self.write_table("log.csv", ["time", "sensor", "value"], [
            (time, sensor, i % 7) for i, time in enumerate(times) for sensor in ("kw", "celsius")
            if sensor != "kw" or i < 288 * 5])
        self.init("log.csv", "--ahead", "1h", "--interval", "15min")
        self.train("log.csv")
        self.assertEqual(self.predict(self.model, "log.csv")[-1]["time"], "2025-05-25T00:00:00")
        self.assertIn("the newest rows have no prediction", self.signet("predict", self.model, "log.csv").stderr)

    def test_all_spellings_of_times_give_the_same_forecast_time(self):
        for form in ("%H:%M:%S %d/%m/%Y", "%Y/%-m/%-d %-H:%-M:%-S", "%Y-%m-%d_%H-%M-%S", "%Y%m%d%H%M%S", "%Y%m%d%H",
                     "%y-%m-%d %H:%M", "%m/%d/%y %H:%M", "%d/%m/%y %H:%M", "%F %H:%M to %F %H:59"):
            with self.subTest(form=form):
                self.log("log.csv", [(time.strftime(form), value) for time, value in hourly(11, datetime(2025, 5, 1))])
                self.init("log.csv")
                self.train("log.csv", 1)
                self.assertEqual(self.forecasts("log.csv", "--last")[0][0], "2025-05-12T02:00:00")

    def test_named_values_and_the_zeros_of_a_meter(self):
        self.log("plain.csv", hourly(12))
        self.log("named.csv", [(time, f"P={value}") for time, value in hourly(12)])
        self.assertEqual(self.init("named.csv"), self.init("plain.csv"))
        self.assertEqual(self.train("named.csv")["digest"], self.train("plain.csv")["digest"])
        self.log("meter.csv", [(time, 0 if i % 50 == 9 else 5 * i + value)
                               for i, (time, value) in enumerate(hourly(12))])
        self.assertRegex(self.init("meter.csv"), r'missing = \["?0"?\]')

    def test_weather_beside_a_meter_is_matched_by_its_utc_offset(self):
        dice = random.Random(2)
        weather = [(time, round(dice.uniform(0, 20), 1)) for time, _ in hourly(41)]

        def download(name, factor):
            self.write(name, "latitude,longitude,elevation,utc_offset_seconds,timezone,timezone_abbreviation\n"
                       "52.5,13.4,38.0,7200,Europe/Berlin,CEST\n\ntime,temperature_2m (°C)\n" + "".join(
                           f"{time + timedelta(hours=2):%Y-%m-%dT%H:%M},{factor * value}\n" for time, value in weather))

        download("boards/weather.csv", 1)
        self.log("boards/a.csv", [(f"{time}Z", 30 - value) for time, value in weather[:-24]])
        self.init("boards/a.csv", "--ahead", "3h", "--known", "temperature_2m", "--known-file", "boards/weather.csv")
        self.assertEqual(self.simulate("--boards", "boards", "--export", "m.safetensors")["agents"], 1)
        (last,) = self.predict("m.a.safetensors", "boards/a.csv", "--last")
        self.assertEqual(last["known_inputs"], "complete")
        self.assertAlmostEqual(float(last["kw"]), 30 - weather[-22][1], delta=1)
        self.assertLess(json.loads(self.signet("evaluate", "m.a.safetensors", "boards/a.csv", "--json").stdout)
                        ["mean_error"], 1)
        download("other.csv", 5)
        self.assertRegex(self.signet("predict", "m.a.safetensors", "boards/a.csv", "--known", "other.csv").stderr,
                         r"other.csv: .*temperature_2m")

    def test_last_is_the_end_of_the_whole_output_and_says_if_it_is_old(self):
        self.log("log.csv", hourly(60))
        self.init("log.csv", "--ahead", "1h..6h")
        self.train("log.csv")
        self.assert_close(self.forecasts("log.csv", "--last"), self.forecasts("log.csv")[-6:])
        self.assertIn("is not current: its last row is from 2025-07-18T23:00",
                      self.signet("predict", self.model, "log.csv", "--last").stderr)
        self.log("log.csv", hourly(9, datetime.now().replace(microsecond=0) - timedelta(days=9)))
        self.assertNotIn("not current", self.signet("predict", self.model, "log.csv", "--last").stderr)


if __name__ == "__main__":
    main()
