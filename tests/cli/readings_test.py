"""What a log says is believed, and what the fleet has learned holds on each board."""

import json
import math
import random
import re
import sys
import tomllib
from datetime import datetime, timedelta

from library import network_outputs
from service import Service
from workbench import ROOT, Workbench, main

HISTORY = ["entity_id", "state", "last_changed"]
FORECAST = ("--forecast", "t", "--ahead", "2h")


def at(minute):
    return datetime(2025, 6, 2) + timedelta(minutes=minute)


def celsius(minute):
    return round(18 + 4 * math.sin(minute * math.pi / 720) + random.Random(minute).gauss(0, 0.1), 2)


class Readings(Workbench):
    def init(self, *arguments):
        done = self.signet("init", *arguments)
        self.write("job.toml", done.stdout)
        self.log = done.stderr
        return tomllib.loads(done.stdout)["data"]

    def train(self, rounds=2):
        return self.simulate("--boards", "boards", "--rounds", str(rounds), "--export", "m.safetensors")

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

    def test_init_takes_the_slowest_steady_pace(self):
        fast = range(0, 14400, 2)
        logs = {"later": (12, [(m, "a") for m in fast if m < 9000 or m % 12 == 0]),
                "device": (10, [(m, name) for m in fast for name in "abc" if name != "c" or m % 10 == 0]),
                "night": (20, [(m, "a") for m in fast if m % 1440 >= 360 or m % 20 == 0])}
        for kind, (pace, log) in logs.items():
            self.write_table("boards/a.csv", ["time", "device", "t"], [(at(m), name, celsius(m)) for m, name in log])
            for task in ("--anomalies",), FORECAST:
                self.assertEqual(self.init("boards/a.csv", *task, "--agents", "1")["interval"], f"{pace}min", kind)
                self.assertNotIn("are left out", self.log)
            self.train()
            newest = [row["time"] for row in self.predict("m.safetensors", "boards/a.csv", "--last")]
            self.assertEqual([time[:13] for time in newest], ["2025-06-11T23"] * len({name for _, name in log}))
        self.write_table("a.csv", ["sensor", "value", "time"], [("t", celsius(m), at(m)) for m, _ in logs["night"][1]])
        self.assertEqual(self.init("a.csv", *FORECAST)["interval"], "20min")

    def test_nights_and_steps_beyond_the_horizon_are_no_pace(self):
        for minutes in ([m for m in range(0, 28800, 5) if m % 1440 >= 400],
                        [*range(0, 7200, 5), *range(7200, 28800, 360)]):
            self.write_table("a.csv", ["time", "t"], [(at(m), celsius(m)) for m in minutes])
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
        self.write("later.csv", "x,heater,road\n0,2,dry\n0,0,ice\n0,65535,dry\n")
        found = [float(row["y"]) for row in self.predict("m.a.safetensors", "later.csv")]
        for answer, truth in zip(found, (6, 5, 0), strict=True):
            self.assertAlmostEqual(answer, truth, delta=1.5)

    def test_all_programs_take_a_wild_cell_for_a_missing_one(self):
        def table(path, cell=None):
            self.write_table(path, ["time", "hpa", "u", "t"], [
                (at(m), cell if cell is not None and m == 5900 else 980 + celsius(m + 120), celsius(m + 1), celsius(m))
                for m in range(0, 6000, 10)])

        table("wild.csv", 0)
        table("empty.csv", "")
        for task in ("--target", "t"), ("--target", "t", "--window", "32"), FORECAST:
            table("boards/a.csv")
            self.init("boards/a.csv", *task, "--agents", "1")
            self.train(50)
            model = "m.a.safetensors"
            expected = self.predict(model, "empty.csv")
            self.assertEqual(self.predict(model, "wild.csv"), expected)
            self.assertRegex(self.signet("predict", model, "wild.csv").stderr, "of 'hpa' .* counts as missing")
            wild, empty = (json.loads(self.signet("evaluate", model, name, "--json").stdout)["mean_error"]
                           for name in ("wild.csv", "empty.csv"))
            self.assertEqual(wild, empty)
            self.assertEqual(list(network_outputs(self, model, "wild.csv")),
                             list(network_outputs(self, model, "empty.csv")))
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
