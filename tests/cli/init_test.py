"""`signet init`: the job that it prints for each kind of data, its findings, and its refusals."""

import json
import math
import random
import tomllib
import wave
from datetime import datetime, timedelta
from typing import Any

from workbench import ROOT, Workbench, main


def hour(number: int) -> datetime:
    return datetime(2024, 1, 1) + timedelta(hours=number)


class Init(Workbench):
    def setUp(self) -> None:
        super().setUp()
        self.draw = random.Random(1)
        self.log = ""

    def init(self, *arguments: str) -> dict[str, Any]:
        """Writes job.toml, and returns its keys."""
        done = self.signet("init", *arguments)
        self.log = done.stderr
        self.write("job.toml", done.stdout)
        self.assertLessEqual(len(done.stdout.splitlines()), 34)
        return tomllib.loads(done.stdout)

    def refusal(self, *arguments: str, code: int) -> str:
        done = self.signet("init", *arguments, code=code)
        self.assertEqual(done.stdout, "")
        return done.stderr

    def noisy(self, value: float, deviation: float = 1) -> float:
        return round(self.draw.gauss(value, deviation), 3)

    def write_room(self, name: str, states: list[str]) -> None:
        level = {"empty": 400, "busy": 800, "party": 1200}
        self.write_table(
            name, ["id", "time", "n", "co2", "door", "note", "spare", "floor", "rain", "state"],
            ([7 * i % 1000, hour(i), i, self.noisy(level[state], 120), self.draw.choice(["open", "shut"]),
              f"text {i}", "", 3, 0, state] for i, state in enumerate(self.draw.choices(states, k=600))))

    def write_noise(self, name: str, seconds: float, rate: int = 8000) -> None:
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        with wave.open(str(self.folder / name), "wb") as file:
            file.setparams((1, 2, rate, 0, "NONE", ""))
            file.writeframes(self.draw.randbytes(2 * int(seconds * rate)))

    def test_a_classifier_fits_boards_with_other_classes(self) -> None:
        self.write_room("boards/a.csv", ["empty", "busy"])
        self.write_room("boards/b.csv", ["busy", "party"])
        job = self.init("boards/a.csv", "--label", "STATE", "--agents", "2")
        self.assertEqual(job["data"], {"format": "csv", "label": "state", "classes": "gather",
                                       "features": ["co2", "rain"], "categories": ["door"], "stretch": "24h"})
        self.assertEqual((job["name"], job["round"]["agents"], job["evaluate"]["holdout"]), ("state", 2, 0.1))
        for line in (r"id +left out +it is named like an identifier", r"time +time +usually 1h",
                     r"n +left out +it is a row number", r"note +left out +too many different values",
                     r"spare +left out +it has no values",
                     r"floor +left out +it is constant", r"door +category +2 words: 'open', 'shut'"):
            self.assertRegex(self.log, line)
        self.assertNotIn("warning", self.log)
        self.assertGreater(self.simulate("--boards", "boards")["test_accuracy"], 0.85)

    def test_a_board_with_one_class_gets_a_job(self) -> None:
        self.write_room("a.csv", ["empty"])
        self.init("a.csv", "--label", "state")
        self.assertIn("only the class 'empty'", self.log)

    def test_a_category_needs_ten_examples_for_each_word(self) -> None:
        for failures, categories in ((79, None), (80, ["wind"])):
            self.write_table("a.csv", ["x", "wind", "failed"],
                             ([self.noisy(0), self.draw.choice("abcdefgh"), int(i < failures)] for i in range(900)))
            self.assertEqual(self.init("a.csv", "--label", "failed")["data"].get("categories"), categories)

    def test_a_column_that_gives_the_answer_away_is_named(self) -> None:
        values = [(self.noisy(10, 3), self.noisy(0)) for _ in range(400)]
        self.write_table("a.csv", ["mm", "near", "inches", "alarm", "lamp"],
                         ([mm, mm + other, round(mm / 25.4, 4), int(mm > 14), "red" if mm > 14 else "off"]
                          for mm, other in values))
        for arguments, named in ((["--label", "alarm"], ["mm", "inches", "lamp"]), (["--target", "mm"], ["inches"]),
                                 (["--label", "alarm", "--ignore", "mm,inches", "--ignore", "lamp"], [])):
            self.init("a.csv", *arguments)
            self.assertEqual([line.split("'")[1] for line in self.log.splitlines() if "answer away" in line], named)

    def test_a_regression_has_the_absolute_loss_unless_a_target_is_mostly_at_rest(self) -> None:
        def loss(resting: int, rest: float, *task: str) -> str:
            """The last 300 rows have no rain, and must not count."""
            rain = [rest] * resting + [self.noisy(30, 3) for _ in range(300 - resting)]
            self.draw.shuffle(rain)
            self.write_table("a.csv", ["cloud", "wind", "rain"],
                             ([self.noisy(0), self.noisy(5), value] for value in rain + [""] * 300))
            name: str = self.init("a.csv", *task)["model"]["loss"]
            self.assertRegex((self.folder / "job.toml").read_text(), r"\nloss = .*# .*suits totals")
            return name

        for rest in 0, 21.5:
            self.assertEqual(loss(200, rest, "--target", "rain"), "mean_absolute_error")
            self.assertEqual(loss(201, rest, "--target", "rain"), "mean_squared_error")
        self.assertEqual(loss(0, 0, "--target", "rain", "--metered"), "mean_absolute_error")
        self.assertEqual(loss(280, 0, "--target", "wind"), "mean_absolute_error")
        self.assertEqual(loss(280, 0, "--target", "wind,rain"), "mean_squared_error")
        self.assertEqual(loss(280, 0, "--forecast", "rain", "--ahead", "1"), "mean_absolute_error")

    def test_the_forecast_of_a_small_site_is_as_good_as_that_of_a_large_one(self) -> None:
        """The sites have two weeks of a daily load, and two sensors that do not matter."""
        sizes, header = [40, 2, 1], ["time", "kw", "wind", "damp"]
        for site, size in enumerate(sizes):
            rows = [[hour(i), size * self.noisy(2 + math.sin(i * math.pi / 12), 0.2), self.noisy(10), self.noisy(10)]
                    for i in range(1008)]
            self.write_table(f"sites/{site}.csv", header, rows[:336])
            self.write_table(f"later/{site}.csv", header, rows[336:])
        self.init("sites", "--forecast", "kw", "--ahead", "6h")
        for seed in "1", "2", "3":
            self.simulate("--boards", "sites", "--seed", seed, "--export", "m.safetensors")
            errors = [json.loads(self.signet("evaluate", f"m.{site}.safetensors", f"later/{site}.csv", "--json").stdout)
                      ["mean_error"] / size for site, size in enumerate(sizes)]
            self.assertLess(max(errors), 1.25 * min(errors), errors)

    def test_a_forecast_warns_of_a_shifted_copy_only(self) -> None:
        load = [self.noisy(10 + 3 * math.sin(i * math.pi / 12), 0.5) for i in range(3006)]
        self.write_table("a.csv", ["time", "kw", "watts", "later"],
                         ([hour(i), load[i], 1000 * load[i], load[i + 6]] for i in range(3000) if i % 100))
        data = self.init("a.csv", "--forecast", "kw", "--ahead", "6h")["data"]
        self.assertEqual((data["targets"], data["ahead"], data["time"]), (["kw"], "6h", ["hour", "weekday"]))
        self.assertEqual([line.split("'")[1] for line in self.log.splitlines() if "answer away" in line], ["later"])
        self.assertEqual(self.init("a.csv", "--forecast", "kw", "--ahead", "3")["data"]["ahead"], 3)

    def test_series_that_take_turns_are_told_apart(self) -> None:
        self.write_table("a.csv", ["time", "room", "celsius"],
                         ([f"{hour(i // 2):%m/%d/%Y %H:%M}", "ab"[i % 2], self.noisy(20)] for i in range(2000)))
        data = self.init("a.csv", "--forecast", "celsius", "--ahead", "2h")["data"]
        self.assertEqual((data["group"], data["dates"]), ("room", "month_first"))

    def test_names_stay_text(self) -> None:
        names = ['a"b\\', "x] # größe", "x\n[stop]\nrounds = 1\x1b[2J", "$(y)\""]
        self.write_table("we\nird.csv", names, ([self.noisy(0) for _ in names] for _ in range(200)))
        job = self.init("we\nird.csv", "--target", names[3])
        self.assertEqual((job["data"]["features"], job["data"]["targets"]), (names[:2], names[3:]))
        self.assertEqual((job["name"], job["stop"]["rounds"] > 1), ("y", True))
        self.assertIn("rounds = 1?[2J  left out  it has a control character", self.log)
        self.assertIn("rename it", self.refusal("we\nird.csv", "--target", names[2], code=4))

    def test_a_file_without_a_header_gets_numbered_columns(self) -> None:
        for separator in ",; ":
            self.write("a.txt", "".join(f"{self.noisy(i % 2)}{separator}{self.noisy(0)}{separator}{'ab'[i % 2]}\n"
                                        for i in range(200)))
            data = self.init("a.txt", "--label", "column3")["data"]
            self.assertEqual(data["header"], ["column1", "column2", "column3"])
            self.assertIn("200 samples", self.log)

    def test_the_empty_rows_of_a_spreadsheet_change_neither_job_nor_report(self) -> None:
        self.write_room("a.csv", ["empty", "busy"])
        clean = self.init("a.csv", "--label", "state"), self.log
        self.assertIn("600 rows", self.log)
        self.write("a.csv", (self.folder / "a.csv").read_text() + ",,,,,,,,,\n" * 2000)
        self.assertEqual((self.init("a.csv", "--label", "state"), self.log), clean)

    def test_json_lines_units_and_error_codes(self) -> None:
        self.write("a.log", "".join(json.dumps({
            "time": str(hour(i)), "t": f"{-127 if i % 50 == 0 else self.noisy(20)} C",
            "h": "ERR" if i % 20 == 1 else self.noisy(50), "p": self.noisy(5)}) + "\n" for i in range(300)))
        data = self.init("a.log", "--target", "p")["data"]
        self.assertEqual((data["features"], data["missing"]), (["t", "h"], ["-127", "ERR"]))
        self.assertIn("300 samples", self.log)

    def test_a_long_table_is_brought_to_one_interval(self) -> None:
        self.write_table("history.csv", ["entity_id", "state", "last_changed"],
                         ([sensor, self.noisy(20), f"{hour(i):%Y-%m-%dT%H:%M}:{second}.000Z"]
                          for sensor, second in (("sensor.inside", 10), ("sensor.outside", 40)) for i in range(900)))
        data = self.init("history.csv", "--forecast", "sensor.inside", "--ahead", "3h")["data"]
        self.assertEqual((data["interval"], data["features"]), ("1h", ["sensor.inside", "sensor.outside"]))

    def test_a_wide_table_names_the_columns_that_are_left_out(self) -> None:
        self.write_table("a.csv", ["id", *(f"band{i}" for i in range(100)), "y"],
                         ([row, *(self.noisy(0) for _ in range(101))] for row in range(100)))
        data = self.init("a.csv", "--target", "y")["data"]
        self.assertEqual((data["ignore"], "features" in data), (["id"], False))

    def test_vibrations_with_the_label_in_the_file_name(self) -> None:
        for name, speed in (("slow", 0.3), ("fast", 1.1)):
            self.write_table(f"boards/a/{name}_01.csv", ["x"],
                             ([self.noisy(math.sin(speed * i), 0.2)] for i in range(8000)))
        job = self.init("boards/a", "--label-from", "file", "--window", "32")
        self.assertEqual((job["data"]["derive"], job["model"]["layers"][0]["type"]), ("statistics", "ramps"))
        self.assertGreater(self.simulate("--boards", "boards", "--rounds", "100")["test_accuracy"], 0.95)

    def test_windows_with_words_and_gaps_on_boards_with_other_orders_of_columns(self) -> None:
        def write(name: str, header: list[str]) -> None:
            rows = [{"x": self.noisy(math.sin(speed * i), 0.2) if i % 37 else "", "y": self.noisy(0), "state": state,
                     "door": self.draw.choice(["open", name[-5]]), "take": f"{state}{i // 400}"}
                    for state, speed in (("slow", 0.3), ("fast", 1.1)) for i in range(1600)]
            self.write_table(name, header, ([row[column] for column in header] for row in rows))

        write("boards/a.csv", ["x", "y", "door", "take", "state"])
        write("boards/b.csv", ["state", "y", "take", "door", "x"])
        write("new.csv", ["door", "take", "y", "x", "state"])
        self.init("boards/a.csv", "--label", "state", "--window", "40", "--group", "take")
        self.assertRegex(self.log, r"968 samples, of which (7[89]|[89]\d|1[01]\d|12[01]) are held out")
        job = (self.folder / "job.toml").read_text()
        self.write("job.toml", job.replace('features = ["x", "y"]\n', ""))
        self.simulate("--boards", "boards", "--rounds", "100", "--export", "m.safetensors")
        found = [row["class"] for row in self.predict("m.safetensors", "new.csv")]
        self.assertEqual(found, ["slow"] * 4 * 361 + ["fast"] * 4 * 361)

    def test_anomalies(self) -> None:
        self.write_table("boards/a.csv", ["a", "b", "c"],
                         ([x, self.noisy(2 * x, 0.05), self.noisy(-x, 0.05)]
                          for x in (self.noisy(0) for _ in range(900))))
        self.init("boards/a.csv", "--anomalies")
        self.simulate("--boards", "boards", "--export", "m.safetensors")
        self.write("new.csv", "a,b,c\n0.5,1,-0.5\n0.5,-1,-0.5\n")
        self.assertEqual([row["anomaly"] for row in self.predict("m.a.safetensors", "new.csv")], ["0", "1"])
        for options, rows in ((["--ignore", "b,c"], 64), (["--window", "100"], 100), (["--window", "2"], 8)):
            data = self.init("boards/a.csv", "--anomalies", *options)["data"]
            self.assertEqual((data["derive"], data["window"]["rows"]), ("running", rows))

    def test_recordings_without_folders_are_for_anomalies(self) -> None:
        self.write_noise("pump/monday.wav", 20)
        self.write_noise("pump/tuesday.wav", 20, 16000)
        self.write("pump/cut.wav", "")
        job = self.init("pump")
        self.assertEqual((job["model"]["loss"], job["data"]["sound"]["rate"]), ("reconstruction", 8000))
        self.assertIn("1 of 3 files cannot be read", self.log)
        self.assertIn("leave out the options for tables", self.refusal("pump", "--label", "x", code=2))
        self.assertIn("--backbone is for photos", self.refusal("pump", "--backbone", "b.onnx", code=2))

    def test_files_that_are_named_after_recordings_do_not_decide_the_format(self) -> None:
        for name in (f"birds/{kind}/{number}" for kind in ("owl", "tit") for number in range(3)):
            self.write_noise(name + ".wav", 1)
            self.write(name + ".wav.png", "")
            self.write(name + ".jpg", "")
        data = self.init("birds")["data"]
        self.assertEqual((data["format"], data["sound"]["offset"]), ("audio", "remove"))
        self.run_command(["python3", str(ROOT / "examples/photos/make_data.py")])
        self.write_noise("boards/belt/cross/hum.wav", 1)
        self.assertEqual(self.init("boards/belt")["data"]["format"], "images")
        self.assertIn("the job ignores 1 sound", self.log)

    def test_dates_as_classes_are_reported(self) -> None:
        for day in ("2025-05-01", "2025-05-02"):
            for kind in ("owl", "tit"):
                self.write_noise(f"days/{day}/{kind}/1.wav", 1)
        self.init("days")
        self.assertIn("the classes are dates", self.log)
        self.init("days/*/*/*.wav")
        self.assertIn("class 'owl': 2 files", self.log)
        self.assertNotIn("dates", self.log)

    def test_photos_without_classes_need_a_backbone(self) -> None:
        self.run_command(["python3", str(ROOT / "examples/photos/make_data.py")])
        self.assertIn("needs --backbone", self.refusal("new", code=4))
        self.write("b.onnx", "no network")
        self.assertIn("--backbone: ", self.refusal("boards/belt", "--backbone", "b.onnx", code=4))

    def test_refusals_name_a_remedy(self) -> None:
        self.write_room("a.csv", ["empty", "busy"])
        self.write("one.csv", "y\n" + "1.5\n2.5\n" * 20)
        self.write("empty.csv", "a,b\n")
        self.write("other/notes.md", "")
        for arguments, code, words in (
                ("a.csv", 2, r"(?s)co2 +feature.*say what the model should learn"),
                ("a.csv --label stat", 4, "did you mean 'state'"),
                ("a.csv --label co2", 4, "use --target"),
                ("a.csv --target state", 4, "use --label"),
                ("a.csv --target spare", 4, "has no values"),
                ("a.csv --label state,door", 4, "takes one column"),
                ("a.csv --label state --ignore state", 4, "another option names 'state'"),
                ("a.csv --label state --anomalies", 2, "one task"),
                ("a.csv --forecast co2", 2, "must be used together"),
                ("a.csv --forecast co2 --ahead soon", 2, "a time such as 24h"),
                ("a.csv --label-from sky", 2, "allowed: file, folder"),
                ("a.csv --anomalies --window 0", 2, "must be 1 to"),
                ("one.csv --target y", 4, "use --forecast"),
                ("one.csv --forecast y --ahead 1h", 4, "as a number of rows"),
                ("empty.csv --label a", 4, "no rows"),
                ("other", 4, "no tables, sounds or photos"),
                ("- --anomalies", 4, "save the data to a file first"),
                ("gone.csv --anomalies", 4, "gone.csv")):
            with self.subTest(arguments):
                self.assertRegex(self.refusal(*arguments.split(), code=code), words)


if __name__ == "__main__":
    main()
