"""What a log says is believed."""

import math
import random
import re
import tomllib
from datetime import datetime, timedelta

from workbench import Workbench, main

HISTORY = ["entity_id", "state", "last_changed"]
FORECAST = ("--forecast", "t", "--ahead", "2h")


def at(minute):
    return datetime(2025, 6, 2) + timedelta(minutes=minute)


def celsius(minute):
    return round(18 + 4 * math.sin(minute * math.pi / 720) + random.Random(minute).gauss(0, 0.1), 2)


class LogCase(Workbench):
    def init(self, *arguments):
        done = self.signet("init", *arguments)
        self.write("job.toml", done.stdout)
        self.log = done.stderr
        return tomllib.loads(done.stdout)["data"]

    def train(self, rounds=2):
        return self.simulate("--boards", "boards", "--rounds", str(rounds), "--export", "m.safetensors")


class Readings(LogCase):
    def shares(self):
        found = re.search(r"(\d+) % is read, (\d+) % filled and (\d+) % left out; data.gap_s", self.log)
        return [int(share) for share in found.groups()]

    def test_a_state_holds_until_its_next_line(self):
        def is_off(minute):
            return 600 <= minute % 1440 < 750

        rows = [("t", 0 if is_off(m) else 500 + celsius(m), at(m)) for m in range(0, 14400, 10)
                if not (is_off(m) and is_off(m - 10))]
        self.write_table("boards/a.csv", HISTORY, rows)
        self.assertEqual(self.init("boards/a.csv", *FORECAST, "--agents", "1")["resample"], "states")
        self.assertEqual(self.shares(), [90, 10, 0])
        self.train(400)
        off = [float(row["t"]) for row in self.predict("m.safetensors", "boards/a.csv")
               if row["forecast_time"][11:13] == "11"]
        self.assertEqual(len(off), 60)
        self.assertLess(sum(off) / len(off), 130)
        self.write_table("a.csv", ["sensor", "value", "time"], rows)
        self.assertEqual(self.init("a.csv", *FORECAST)["resample"], "yes")
        self.assertEqual(self.shares(), [90, 0, 10])

    def test_init_names_unchanged_states_and_counts_missing_ones(self):
        rows = [("t", celsius(m), at(m)) for m in range(0, 43200, 30)]
        rows += [("set", state, at(1440 * day)) for day, state in ((0, 20), (2, "unavailable"), (3, 22), (5, 17))]
        self.write_table("boards/a.csv", HISTORY, rows)
        self.init("boards/a.csv", "--target", "t", "--agents", "1")
        self.assertEqual(re.findall("'(.*)' is unchanged for over a week", self.log), ["set"])
        self.assertIn("'set' has 48 missing values", self.log)
        self.assertRegex(self.train()["log"], "set +feature +17 to 22 +48 missing")

    def test_all_programs_read_thousands_alike(self):
        cells = [(at(m), f"{1000 + m % 70 / 20:,.1f}".removesuffix(".0")) for m in range(0, 5000, 10)]
        for header, rows in (["time", "t"], cells), (HISTORY, [("t", cell, time) for time, cell in cells]):
            self.write_table("boards/a.csv", header, rows)
            self.init("boards/a.csv", *FORECAST, "--agents", "1")
            self.assertIn("1000 to 1003", self.log)
            self.assertIn("1000 to 1003", self.train()["log"])

    def test_a_short_slow_stretch_that_is_over_sets_no_interval(self):
        for minutes in ([*range(5000), *range(5000, 5600, 30), *range(5600, 11000)],
                        [*range(0, 840, 60), *range(840, 11000)]):
            self.write_table("a.csv", ["time", "t"], [(at(m), celsius(m)) for m in minutes])
            for task in ("--anomalies",), FORECAST:
                data = self.init("a.csv", *task)
                self.assertEqual((data["row_interval"], data.get("interval")), ("1min", None))

    def test_a_machine_that_logs_slowly_while_idle_keeps_its_fast_rows(self):
        self.write_table("a.csv", ["time", "t", "y"], [(at(s / 60), celsius(s), "ab"[s // 3600 % 2])
                                                       for s in range(36000) if s % 3600 < 600 or s % 60 == 0])
        self.assertEqual(self.init("a.csv", "--label", "y", "--window", "32")["interval"], "1s")

    def test_a_slower_board_sets_the_interval(self):
        for days in 2, 10:
            for board, minutes in ("a", range(0, 1440 * days, 2)), ("b", range(0, 14400, 10)):
                self.write_table(f"boards/{board}.csv", ["time", "t"], [(at(m), celsius(m)) for m in minutes])
            for task in ("--anomalies",), FORECAST:
                self.assertEqual(self.init("boards", *task)["interval"], "10min")

    def test_a_lasting_slowdown_loses_no_rows(self):
        fast = range(0, 14400, 2)
        logs = {"later": [(m, "a") for m in fast if m < 9000 or m % 12 == 0],
                "slightly": [(m, "a") for m in (*range(0, 10800, 15), *range(10800, 14400, 20))],
                "mostly": [(m, "a") for m in (*range(600), *range(600, 14400, 20))],
                "device": [(m, name) for m in fast for name in "abc" if name != "c" or m % 10 == 0],
                "night": [(m, "a") for m in fast if m % 1440 >= 360 or m % 20 == 0]}
        for kind, log in logs.items():
            self.write_table("boards/a.csv", ["time", "device", "t"], [(at(m), name, celsius(m)) for m, name in log])
            for task in ("--anomalies",), FORECAST:
                with self.subTest(kind=kind, task=task):
                    self.init("boards/a.csv", *task, "--agents", "1")
                    self.assertNotRegex(self.log, "are left out|are not used")
                    self.train()
                    newest = [row["time"][:13] for row in self.predict("m.a.safetensors", "boards/a.csv", "--last")]
                    self.assertEqual(newest, ["2025-06-11T23"] * len({name for _, name in log}))

    def test_nights_are_no_slowdown(self):
        self.write_table("a.csv", ["time", "t"], [(at(m), celsius(m)) for m in range(0, 28800, 5) if m % 1440 >= 400])
        data = self.init("a.csv", *FORECAST)
        self.assertEqual((data["row_interval"], data.get("interval")), ("5min", None))

    def test_the_advised_key_brings_slow_rows_back(self):
        for task in FORECAST, ("--anomalies",):
            minutes = list(range(0, 7200, 4))
            self.write_table("boards/a.csv", ["time", "t"], [(at(m), celsius(m)) for m in minutes])
            self.init("boards/a.csv", *task, "--agents", "1")
            minutes += range(7200, 14400, 20)
            self.write_table("boards/a.csv", ["time", "t"], [(at(m), celsius(m)) for m in minutes])
            key = re.search(r"are left out, because .*add data\.(interval = \S+)", self.train()["log"])[1]
            self.write("job.toml", (self.folder / "job.toml").read_text().replace("[data]", "[data]\n" + key))
            self.assertNotIn("are left out", self.train()["log"])
            self.assertEqual(self.predict("m.safetensors", "boards/a.csv")[-1]["time"][:13], "2025-06-11T23")

    def test_files_of_one_time_with_different_sensors_are_named(self):
        for name in "tu":
            self.write_table(f"long/{name}.csv", HISTORY, [(name, celsius(m), at(m)) for m in range(0, 3000, 10)])
            self.write_table(f"wide/{name}.csv", ["time", name], [(at(m), celsius(m)) for m in range(0, 3000, 10)])
        for path in "long", "long/*.csv", "wide", "wide/*.csv":
            for task in FORECAST, ("--anomalies",):
                self.assertRegex(self.signet("init", path, *task, code=4).stderr,
                                 "cover the same time with different sensors .* must be in one file")

    def test_a_rare_file_beside_a_folder_of_a_month_is_no_board(self):
        rows = [(at(m), celsius(m), "rare" if m % 50 == 20 else "ok") for m in range(1000)]
        self.write_table("log/2025-06/a.csv", ["time", "t", "y"], [row for row in rows if row[2] == "ok"])
        self.write_table("log/faults.csv", ["time", "t", "y"], [row for row in rows if row[2] == "rare"])
        self.init("log", "--label", "y")
        self.assertIn("\n1000 samples", self.log)

    def test_the_tables_of_field_loggers(self):
        rows = [(at(m), -6999 if m % 50 == 0 else celsius(m), celsius(m + 1), "Logged" if m == 100 else "")
                for m in range(0, 5000, 10)]
        self.write_table("boards/a.csv", ["TOA5", "site", "CR1000"],
                         [("TIMESTAMP", "u", "t", "Host"), ("TS", "", "V", ""), ("", "Smp", "Smp", "Smp"), *rows])
        data = self.init("boards/a.csv", "--target", "t", "--ignore", "Host", "--agents", "1")
        self.assertEqual(data["missing"], ["-6999"])
        self.train()
        self.assertEqual(len(self.predict("m.safetensors", "boards/a.csv")), 500)
        self.write_table("boards/a.csv", ["time", "u", "t", "Host"], rows)
        self.assertNotIn("categories", self.init("boards/a.csv", *FORECAST, "--agents", "1"))
        self.assertRegex(self.log, "Host +left out +it is nearly always empty")
        self.assertRegex(self.train()["log"], "u +feature +only its changes")

    def test_a_long_table_may_have_a_quality_and_unreadable_cells(self):
        rows = [(at(m), name, "about 3" if m % 900 == 50 else celsius(m), "good")
                for m in range(0, 3000, 10) for name in "tu"]
        self.write_table("boards/a.csv", ["time", "sensor", "value", "quality"], rows)
        self.assertEqual(self.init("boards/a.csv", *FORECAST, "--agents", "1")["features"], ["t", "u"])
        self.assertIn("warning: 'about 3' is not a number", self.log)
        self.train()
        self.assertEqual(self.predict("m.safetensors", "boards/a.csv", "--last")[0]["time"], "2025-06-04T01:40:00")


if __name__ == "__main__":
    main()
