"""Times, exports and downloads as other programs write them."""

import json
import math
import os
import random
import shutil
import struct
import tomllib
import unittest
import wave
import zlib
from datetime import datetime, timedelta
from typing import Any
from unittest import mock

from workbench import Workbench, main

HOUR = timedelta(hours=1)
FORECAST = ("--forecast", "kw", "--ahead", "3h")
HOURLY = {"date,hour": "%F,%-H", "Date,Hour": "%F 00:00:00,%-H.0", "day,clock": "%F,%-I %p", "time": "%F %H",
          "YEAR,MO,DY,HR": "%y,%-m,%-d,%-H", "date,hour,half": "%F,%-I,%p"}
FINER = {"year,month,day,hour,minute": "%Y,%-m,%-d,%-H,%-M", "day,month,year,time": "%d,%b,%Y,%R",
         "date,time_24h": "%-m/%-d/%Y,%H%M", "date,hhmm": "%Y%m%d,%-H%M", "date,at": "%d.%m.%Y,%H%M%S",
         "date,time": "%F,%-H:%-M:%-S", "date,ora": "%F,%H.%M.%S", "time,date": "%H-%M-%S,%F",
         "date,time,half": "%F,%I:%M,%p",
         "time,half": "%F %I:%M,%P", "stamp": "[%F %T]", "asctime": "%F %T,000", "when": "[%F %T,000]"}


class OutsideFiles(Workbench):
    def init(self, *arguments: str) -> dict[str, Any]:
        done = self.signet("init", *arguments)
        self.log = done.stderr
        self.write("job.toml", done.stdout)
        return dict(tomllib.loads(done.stdout)["data"])

    def train(self, path: str, rounds: int = 1) -> dict[str, Any]:
        return self.simulate("--data", path, "--agents", "1", "--rounds", str(rounds), "--export", "m.safetensors")

    def write_log(self, header: str, form: str, seed: int = 0, step: timedelta = HOUR) -> None:
        dice = random.Random(seed)
        start = datetime(2025, dice.randint(1, 12), dice.randint(13, 19), dice.randrange(24))
        self.write("log.csv", f"{header},kw\n" + "".join(
            f"{start + i * step:{form}},{dice.uniform(1, 5):.2f}\n" for i in range(200)))

    def forecasts(self, *options: str) -> list[dict[str, str]]:
        self.init("log.csv", *FORECAST, *options)
        self.train("log.csv")
        return self.predict("m.safetensors", "log.csv")

    def test_each_spelling_gives_the_forecasts_of_iso_times(self) -> None:
        for seed, (forms, step) in enumerate([(HOURLY | FINER, HOUR), (FINER, HOUR / 6), (FINER, HOUR / 2)]):
            self.write_log("time", "%FT%T", seed, step)
            expected = self.forecasts()
            for header, form in forms.items():
                with self.subTest(form=form, seed=seed):
                    self.write_log(header, form, seed, step)
                    self.assertTrue(self.forecasts() == expected, self.log)

    def test_other_spellings_are_refused_by_name(self) -> None:
        for header, form, words in [("at", "%y.%m.%d %R", "'at'.*two digits"), ("time", "%y%m%d%H%M", "two digits"),
                                    ("at", "%m.%d.%Y %R", "'at'.*the month"), ("at", "%F %I:%M", "AM and PM"),
                                    ("time", "%b %d %T", "'time' cannot"), ("time", "%j%H", "'time' cannot"),
                                    ("time", "%y%m%d%H%M%S", "'time' cannot"),
                                    ("time", "%Y年%m月%d日 %H時", "'time' cannot"),
                                    ("date,time", "%F,%Hh%M", "'time'.*as a clock"), ("when", "%b %d %T", "'when'"),
                                    ("date,time", "%F,%H.50", "as a clock"), ("date,time", "%F,%R-%H:59", "periods")]:
            with self.subTest(form=form):
                self.write_log(header, form)
                self.assertRegex(self.signet("init", "log.csv", *FORECAST, code=4).stderr, words)

    def test_time_from_completes_a_time(self) -> None:
        self.write_log("time", "%FT%T")
        expected = self.forecasts()
        for form, pattern in ("%y.%m.%d %R", "20{time}"), ("%y%m%d%H%M", "20{time}"), ("%b %d %T", "{time} 2025"):
            self.write_log("time", form)
            self.assertTrue(self.forecasts("--time-from", pattern) == expected, form)
        self.assertIn(b'"csv 6"', (self.folder / "m.safetensors").read_bytes())
        self.assertIn("gives no row", self.signet("init", "log.csv", "--time-from", "{tim}", code=4).stderr)

    def test_a_clock_is_joined_only_by_the_key(self) -> None:
        self.write_log("date,hour", "%F,%-H")
        self.assertNotIn("time_from", self.init("log.csv", "--target", "kw"))
        self.forecasts()
        self.write("days.csv", "date,kw\n2025-05-01,1\n")
        self.assertIn("lacks a column", self.signet("predict", "m.safetensors", "days.csv", code=4).stderr)
        self.write("job.toml", 'name = "old"\ndata = { format = "csv", targets = ["kw"], features = ["hour"], '
                   'window = { rows = 2 } }\nmodel = { loss = "mean_squared_error", layers = [{ type = "dense" }] }\n')
        self.assertIn("'hour' seems to belong to the time", self.train("log.csv")["log"])

    def test_long_tables_and_spaces_have_the_same_times(self) -> None:
        for header, form in ("date,hour", "%F,%H"), ("year,month,day,hour", "%Y,%m,%d,%H"):
            self.write_log(header, form + ",kw")
            self.write("log.csv", (self.folder / "log.csv").read_text().replace("kw", "sensor,value", 1))
            self.assertEqual(self.init("log.csv", *FORECAST)["interval"], "1h")
        for form in "[%F %T]", "%F %T;123":
            self.write_log("time", form)
            self.write("log.csv", (self.folder / "log.csv").read_text().replace(",", " ").replace(";", ","))
            self.assertEqual(self.init("log.csv", *FORECAST)["row_interval"], "1h")

    def test_measurements_are_no_parts_of_the_time(self) -> None:
        self.write_log("date,hour,min,max", "%F,%H,%d,%j")
        self.assertEqual(self.init("log.csv", *FORECAST)["time_from"], "{date} {hour}:00")
        self.write_table("log.csv", ["date", "machine", "runtime", "kw"], [
            (f"{datetime(2025, 1, 1) + i // 2 * 24 * HOUR:%F}", "ab"[i % 2], i % 2 * 12 + i % 7, i % 5)
            for i in range(200)])
        self.assertNotIn("time_from", self.init("log.csv", "--forecast", "kw", "--ahead", "24h"))

    def test_a_backup_and_folders_of_months_are_no_boards(self) -> None:
        self.write_log("time", "%FT%T")
        header, *rows = (self.folder / "log.csv").read_text().splitlines(keepends=True)
        self.init("log.csv", *FORECAST)
        digest = self.train("log.csv")["digest"]
        for name, part in {"a/log": rows, "a/log_backup": rows[:150], "b/2025-05/x": rows[:90],
                           "b/2025-06/x": rows[90:], "c/history": rows[:150], "c/history (1)": rows[40:]}.items():
            self.write(name + ".csv", header + "".join(part))
        for folder in "abc":
            self.init(folder, *FORECAST)
            self.assertRegex(self.log, "^200 rows")
            self.assertEqual(self.train(folder)["digest"], digest)

    def test_a_refusal_names_the_cause(self) -> None:
        table = "time,kw\n" + "2025-05-01,1\n" * 300
        for text, words in [("cpu,host=a kw=1,idle=2i 1746093600000000000\n" * 9, "line protocol"),
                            (json.dumps({"kw": [1] * 5000}), "more than 4096"),
                            *((note * 201 + table, "tail -n +202")
                              for note in ("a note\n", "# x\n", "gain,5\n", "n 1\n"))]:
            self.write("log.txt", text)
            self.assertIn(words, self.signet("init", "log.txt", *FORECAST, code=4).stderr)

    @unittest.skipUnless(shutil.which("jq"), "needs jq")
    def test_the_advised_commands_convert_exports(self) -> None:
        rows = [[math.sin(i), math.cos(i)] for i in range(200)]
        payload = {"interval_ms": 10, "sensors": [{"name": "x"}, {"name": "y"}], "values": rows}
        for maker, export in [("Edge Impulse", {"protected": {}, "payload": payload}),
                              ("LEAF", {"users": ["USER"], "user_data": {"USER": {"x": rows, "y": [0, 1] * 100}}})]:
            self.write("export/training/a.1.json", json.dumps(export))
            error = self.signet("init", "export", code=4).stderr
            self.assertIn(maker, error)
            command = error[error.index("jq "):error.rindex("'") + 1]
            self.run_command(["sh", "-c", command + " export/training/a.1.json >table"])
            self.init("table", "--target", "y")

    def write_photo(self, name: str, level: int) -> None:
        chunks = [b"IHDR" + struct.pack(">IIBBBBB", 1, 1, 8, 0, 0, 0, 0),
                  b"IDAT" + zlib.compress(bytes([0, level])), b"IEND"]
        (self.folder / name).write_bytes(b"\x89PNG\r\n\x1a\n" + b"".join(
            struct.pack(">I", len(chunk) - 4) + chunk + struct.pack(">I", zlib.crc32(chunk)) for chunk in chunks))

    def write_sound(self, name: str, level: int) -> None:
        with wave.open(str(self.folder / name), "wb") as sound:
            sound.setparams((1, 1, 8000, 0, "NONE", ""))
            sound.writeframes(bytes(int(128 + 90 * math.sin(i * level / 100)) for i in range(4000)))

    def test_photos_and_sounds_have_their_label_in_their_name(self) -> None:
        for ending, write in ("png", self.write_photo), ("wav", self.write_sound):
            for part in "training", "testing":
                self.write(f"{ending}/{part}/info.labels", "{}")
                for i in range(8):
                    write(f"{ending}/{part}/low.{i}x.{ending}", 20 + i)
                    write(f"{ending}/{part}/high.{i}y.{ending}", 220 + i)
            self.assertEqual(self.init(ending, "--label-from", "file"), self.init(ending))
            self.assertIn("class 'low': 8 files", self.log)
            self.assertNotIn("warning", self.log)
            self.train(ending, 30)
            result = json.loads(self.signet("evaluate", "m.safetensors", ending, "--json").stdout)
            self.assertEqual(result["accuracy"], 1)

    def weather_job(self, column: str, late: int = 0, days: int = 20, summer: bool = False,
                    place: str = "3600,Europe/Vienna") -> list[str]:
        """A log of 20 days around the start of summer time, and a download whose values come `late` hours after it."""
        dice, change = random.Random(3), datetime(2025, 3, 30, 2)
        sun = {change + i * HOUR: dice.randrange(100) for i in range(-240, 250)}
        self.write_table("log.csv", ["time", "kw"], [
            (time + (summer and time >= change) * HOUR, value / 10) for time, value in sun.items()][:480])
        self.write("sky.csv", f"utc_offset_seconds,timezone\n{place}\n\ntime,{column}\n" + "".join(
            [f"{time + late * HOUR:%FT%R},{value}\n" for time, value in sun.items()][480 - 24 * days:]))
        return ["log.csv", *FORECAST, "--known", column, "--known-file", "sky.csv"]

    @mock.patch.dict(os.environ, TZ="EST5EDT,M3.2.0,M11.1.0")
    def test_weather_is_matched_with_the_hours_of_the_log(self) -> None:
        for late, summer in (1, True), (0, True), (1, False), (0, False):
            rules = ["file_zone"] * summer + ["preceding_means"] * late
            data = self.init(*self.weather_job("direct_radiation", late, summer=summer))
            self.assertEqual(data["known_rules"], ["covered_rows", *rules])
            self.train("log.csv", 200)
            kw = [float(line.split(",")[1]) for line in (self.folder / "log.csv").read_text().splitlines()[-100:]]
            rows = self.predict("m.safetensors", "log.csv")[-103:]
            self.assertLess(sum(abs(float(row["kw"]) - true) for row, true in zip(rows, kw)) / 100, 1)

    def test_a_forecast_does_not_depend_on_the_zone_of_the_machine(self) -> None:
        def in_zones() -> list[str]:
            commands = [["env", f"TZ={zone}", "signet", "predict", "m.safetensors", "log.csv"]
                        for zone in ("UTC0", "GMT0BST,M3.5.0/1,M10.5.0", "CET-1CEST,M3.5.0,M10.5.0/3")]
            return [self.run_command(command).stdout for command in commands]

        for place, rules in ("3600,Europe/Vienna", ["file_zone"]), ("0,GMT", []):
            data = self.init(*self.weather_job("cloud_cover", summer=bool(rules), place=place))
            self.assertEqual(list(set(data["known_rules"]) - {"covered_rows", "preceding_means"}), rules)
            self.train("log.csv", 20)
            self.assertEqual(len(set(in_zones())), 1)
        # Earlier jobs keep their rule, which takes the zone of the machine.
        self.write("job.toml", (self.folder / "job.toml").read_text().replace('"covered_rows"', '"summer_time"'))
        self.train("log.csv", 20)
        self.assertEqual(len(set(in_zones())), 2)
        british = ["env", "TZ=GMT0BST,M3.5.0/1,M10.5.0", "signet", "evaluate", "m.safetensors", "log.csv"]
        self.assertIn("puts the log into this machine's time zone", self.run_command(british).stderr)

    @mock.patch.dict(os.environ, TZ="UTC0")
    def test_short_weather_and_another_zone_are_named(self) -> None:
        self.init(*self.weather_job("cloud_cover", days=8, place="3600,"))
        self.assertIn("288 of 480 rows lack known values, and are left out", self.log)
        self.assertIn("sky.csv has one UTC offset", self.log)
        short = self.weather_job("cloud_cover", days=2, place="3600,")
        self.assertIn("432 of 480", self.signet("init", *short, code=4).stderr)


if __name__ == "__main__":
    main()
