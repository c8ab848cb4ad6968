"""`signet init` on logs as they are: its job must still work on next week's rows."""

import json
import os
import random
import re
import subprocess
import sys
import tomllib
import wave
from datetime import datetime, timedelta
from typing import Any

from workbench import Workbench, main

HISTORY = ["entity_id", "state", "last_changed"]


def at(seconds: float) -> datetime:
    return datetime(2025, 3, 3) + timedelta(seconds=seconds)


class InitOnLogs(Workbench):
    def setUp(self) -> None:
        super().setUp()
        self.draw = random.Random(1)
        self.log = ""
        self.job: dict[str, Any] = {}

    def data(self, *arguments: str, code: int = 0) -> dict[str, Any]:
        """Writes job.toml, and returns its [data]."""
        done = self.signet("init", *arguments, code=code)
        self.log = done.stderr
        self.write("job.toml", done.stdout)
        self.job = tomllib.loads(done.stdout)
        return dict(self.job["data"])

    def noise(self, mean: float = 20) -> float:
        return round(self.draw.gauss(mean, 1), 2)

    def test_a_column_that_only_rises_is_left_out_unless_it_is_the_target(self) -> None:
        rows = [[at(300 * i), 0 if i == 400 else 100 + i // 7 / 10, i % 288 / 100, self.noise(), self.noise()]
                for i in range(1500)]
        for ordered in (rows, rows[::-1]):
            self.write_table("a.csv", ["time", "used", "today", "a", "b"], ordered)
            self.assertEqual(self.data("a.csv", "--anomalies")["features"], ["today", "a", "b"])
            self.assertRegex(self.log, "used +left out +it only rises")
            self.assertEqual(self.data("a.csv", "--target", "a")["features"], ["today", "b"])
            self.assertEqual(self.data("a.csv", "--forecast", "used", "--ahead", "1h")["features"][0], "used")

    def test_a_few_bad_rows_do_not_hide_a_meter(self) -> None:
        spoils = [lambda row: ["1970-01-01 00:01:00", *row[1:]], lambda row: ["2025-13-45 99:00:00", *row[1:]],
                  lambda row: [row[0], 65535, *row[2:]], lambda row: [row[0], 0, *row[2:]]]
        for rows_per_step in 1, 90:
            for chosen in [*([spoil] for spoil in spoils), spoils]:
                rows = [[at(300 * i), 700 + i // rows_per_step / 4, i % 288 // 12, self.noise()] for i in range(1500)]
                for spoil, place in zip(chosen, self.draw.sample(range(50, 1450), 4)):
                    rows[place] = spoil(rows[place])
                self.write_table("a.csv", ["time", "used", "hour", "a"], rows)
                self.assertEqual(self.data("a.csv", "--anomalies")["features"], ["hour", "a"])
                self.assertEqual(self.data("a.csv", "--target", "a")["features"], ["hour"])

    def test_an_anomaly_job_leaves_out_batteries_but_not_switches(self) -> None:
        header = ["time", "full", "own", "slow", "volts", "glitch", "flicker", "on", "off", "once", "a"]
        for board, level in ("a", 3000), ("b", 2710):
            self.write_table(f"boards/{board}.csv", header,
                             ([at(300 * i), 100, level, 97 - i // 700, level - i // 9, 0 if 500 <= i < 512 else 88,
                               87 + i // 40 % 3, 1, 0, int(i < 900), self.noise()] for i in range(1500)))
        self.assertEqual(self.data("boards", "--anomalies")["features"], ["flicker", "on", "off", "once", "a"])
        for line in "full +left out +it is constant", "own +left out +it is constant", "slow +left out +it only falls":
            self.assertRegex(self.log, line)
        self.assertIn("volts", self.data("boards", "--target", "a")["features"])

    def test_a_header_may_repeat_its_names(self) -> None:
        def row(i: int) -> list[object]:
            inside = self.noise()
            return [at(60 * i), inside, 2 * inside + 100, "", self.noise(5), at(60 * i + 2)]

        self.write_table("a.csv", ["time", "t", "t", "t", "t.1", "time"], map(row, range(400)))
        self.assertEqual(self.data("a.csv", "--target", "t", "--ignore", "t.2")["features"], ["t.1"])
        self.assertEqual(self.data("a.csv", "--target", "t.2")["features"], ["t", "t.1"])
        self.assertRegex(self.log, "t.3 +left out +it has no values")
        self.simulate("--data", "a.csv", "--agents", "1", "--rounds", "300", "--export", "m.safetensors")
        self.write_table("new.csv", ["time", "t", "t", "t", "t.1", "time"], [[at(0), 21, "", "", 5, at(2)]])
        self.assertAlmostEqual(float(self.predict("m.safetensors", "new.csv")[0]["t.2"]), 142, delta=0.5)

    def test_a_column_without_a_name_is_reported_and_left_out(self) -> None:
        for others in 2, 70:
            self.write_table("a.csv", ["y", "", *(f"x{i}" for i in range(others)), "", ""],
                             ([*(self.noise() for _ in range(others + 3)), ""] for _ in range(200)))
            self.assertEqual(len(self.data("a.csv", "--target", "y")["features"]), others)
            self.assertEqual(re.findall(r"left out +column (\d+) has no name", self.log), ["2", str(others + 3)])

    def test_a_wide_table_lists_its_features_if_one_repeats_the_name_of_the_target(self) -> None:
        self.write_table("a.csv", ["y", "y", *(f"x{i}" for i in range(70))],
                         ([self.noise() for _ in range(72)] for _ in range(200)))
        self.assertEqual(self.data("a.csv", "--target", "y")["features"][:2], ["y.1", "x0"])

    def test_the_meters_of_machines_that_take_turns_rise_too(self) -> None:
        self.write_table("a.csv", ["time", "machine", "used", "a", "y"],
                         ([at(i // 2 * 60), "pq"[i % 2], i % 2 * 900 + i / 3, self.noise(), self.noise()]
                          for i in range(600)))
        self.assertEqual(self.data("a.csv", "--target", "y")["features"], ["a"])

    def test_a_counter_that_restarts_in_each_group_is_a_feature(self) -> None:
        self.write_table("a.csv", ["engine_id", "cycle", "a", "failing"],
                         ([engine, cycle, self.noise(), int(cycle > 130 + engine)]
                          for engine in range(6) for cycle in range(1, 160 + engine)))
        self.assertEqual(self.data("a.csv", "--label", "failing")["features"], ["cycle", "a"])
        self.assertNotIn("cycle", self.data("a.csv", "--anomalies")["features"])

    def test_a_table_that_may_be_sorted_keeps_its_rising_column(self) -> None:
        self.write_table("a.csv", ["raw", "total", "y"], ([i / 4, i / 2, self.noise(i / 9)] for i in range(300)))
        self.assertEqual(self.data("a.csv", "--target", "y")["features"], ["raw"])
        self.assertIn("warning: the column 'raw' only rises", self.log)

    def test_unix_times_are_found_by_their_values(self) -> None:
        self.write("a.jsonl", "".join(json.dumps({"last_seen": 1740960000000 + i * 300110, "t": self.noise()}) + "\n"
                                      for i in range(400)))
        data = self.data("a.jsonl", "--forecast", "t", "--ahead", "1h")
        self.assertEqual((data["time_column"], data["features"]), (["last_seen"], ["t"]))
        self.assertIn("usually 5min between rows", self.log)

    def test_the_job_names_its_time_column_if_there_are_several(self) -> None:
        self.write_table("a.csv", ["sent_time", "read_time", "a", "b"],
                         ([at(600 * i + 9000), at(600 * i), self.noise(), self.noise()] for i in range(900)))
        for task in (["--forecast", "a", "--ahead", "1h"], ["--target", "a"], ["--anomalies"]):
            for ignored, chosen in (("sent_time", "read_time"), ("read_time", "sent_time")):
                self.assertEqual(self.data("a.csv", *task, "--ignore", ignored)["time_column"], [chosen])
            self.assertEqual(self.data("a.csv", *task)["time_column"], ["sent_time"])

    def test_no_class_is_lost(self) -> None:
        for labels in (["0", "1", "2", "fault"], ["0", "1A", "2A", "2B"], ["0", "1", "2", "-999"],
                       ["ok", "ERR", "none", "y"]):
            broken = {"ERR": "ERR", "-999": "-999"}
            self.write_table("boards/a.csv", ["a", "b", "y"],
                             ([self.noise(i % 4 * 9), broken.get(labels[i % 4], self.noise()), labels[i % 4]]
                              for i in range(400)))
            self.data("boards/a.csv", "--label", "y")
            self.assertRegex(self.log, r"(?s)^400 rows.*\n400 samples")
            self.assertNotRegex(self.log, "y +label .*missing")
            self.simulate("--boards", "boards", "--rounds", "200", "--export", "m.safetensors")
            self.assertEqual({row["class"] for row in self.predict("m.safetensors", "boards/a.csv")}, set(labels))

    def test_codes_with_letters_are_words(self) -> None:
        self.write_table("a.csv", ["gear", "a", "y"], ([["1A", "2A", "3"][i % 3], self.noise(), self.noise()]
                                                       for i in range(300)))
        self.assertEqual(self.data("a.csv", "--target", "y")["categories"], ["gear"])

    def test_labels_that_differ_in_case_are_merged_or_reported(self) -> None:
        for name, labels in (("a", ["off", "on"]), ("b", ["Off", "ON"]), ("letters", ["x", "X"])):
            self.write_table(f"{'boards/' * (len(name) == 1)}{name}.csv", ["a", "y"],
                             ([self.noise(i % 2 * 9), labels[i % 2]] for i in range(300)))
        self.assertEqual(self.data("boards", "--label", "y")["classes"], ["off", "on"])
        self.assertEqual(self.simulate("--boards", "boards", "--rounds", "100")["test_accuracy"], 1)
        self.assertEqual(self.data("letters.csv", "--label", "y")["classes"], "gather")
        result = " ".join(self.simulate("--boards", "boards", "--rounds", "2")["out"].split())
        self.assertRegex(result, "'Off', 'off' differ only in letter case.* data.classes")
        self.assertNotIn("letter case", self.simulate("--data", "letters.csv", "--rounds", "2")["out"])

    def test_the_job_takes_a_given_name(self) -> None:
        self.write_table("a.csv", ["a", "y"], ([self.noise(), self.noise()] for _ in range(200)))
        self.data("a.csv", "--target", "y", "--name", "hall.2")
        self.assertEqual(self.job["name"], "hall.2")
        self.assertIn("--name: is 'a/b'; allowed: 1 to 64 characters",
                      self.signet("init", "a.csv", "--target", "y", "--name", "a/b", code=2).stderr)

    def test_the_end_of_several_names_is_ambiguous(self) -> None:
        self.write_table("a.csv", ["a.watts", "b.watts"], ([self.noise(), self.noise()] for _ in range(200)))
        self.assertIn("--target: 'Watts' fits several columns: 'a.watts', 'b.watts'; give the whole name of one",
                      self.signet("init", "a.csv", "--target", "Watts", code=4).stderr)

    def test_the_folder_of_all_boards(self) -> None:
        for board in ("hall", "loft", "shed"):
            more = ["co2"] if board == "hall" else []
            for day in range(2):
                for name in (f"trees/{board}/day{day}.csv", f"flat/{board}.csv"):
                    self.write_table(name, ["time", "T" if more else "t", "y", *more],
                                     ([at(86400 * day + 300 * i), *(self.noise() for _ in range(2 + len(more)))]
                                      for i in range(288)))
        for folder, agents, features in (("trees", 3, ["T"]), ("flat", 3, ["T"]), ("trees/hall", 4, ["T", "co2"])):
            self.assertEqual(self.data(folder, "--target", "y")["features"], features)
            self.assertEqual(self.job["round"]["agents"], agents)
        self.data("trees/hall", "--target", "y", "--boards")
        self.assertEqual(self.job["round"]["agents"], 2)
        self.assertIn("must be a folder",
                      self.signet("init", "flat/hall.csv", "--anomalies", "--boards", code=4).stderr)

    def test_the_folder_of_all_boards_with_sounds(self) -> None:
        for name in ("a/hum", "a/knock", "b/hum"):
            (self.folder / "sites" / name).mkdir(parents=True)
            with wave.open(str(self.folder / "sites" / name / "1.wav"), "wb") as file:
                file.setparams((1, 2, 8000, 0, "NONE", ""))
                file.writeframes(self.draw.randbytes(32000))
        self.data("sites")
        self.assertIn("add --boards", self.log)
        (self.folder / "sites").rename(self.folder / "boards")
        self.write("boards/sites.csv", "x\n1\n")
        self.data("boards")
        self.assertRegex(self.log, "(?s)2 boards.*hum.*knock")
        self.write("boards/c/log.csv", "x\n1\n")
        self.assertIn("another kind of data", self.signet("init", "boards", code=4).stderr)

    def test_the_interval_suits_the_target_and_repeats_few_rows(self) -> None:
        slow = [["t", self.noise(), at(900 * i)] for i in range(288)]
        plug = [["plug", self.noise(), at(86400 * day + i)] for day in range(3) for i in range(3600)]
        bursts = [["t", self.noise(), at(3600 * hour + i)] for hour in range(2000) for i in range(3)]
        statistics = [["t", self.noise(), at(s)] for s in (*range(0, 6912000, 3600), *range(6912000, 7776000, 300))]
        for rows, ahead, interval in ((slow + plug, "1h", "15min"), (slow, "25min", "25min"), (bursts, "3h", "1h"),
                                      (statistics, "3h", "1h")):
            self.write_table("a.csv", HISTORY, rows)
            self.assertEqual(self.data("a.csv", "--forecast", "t", "--ahead", ahead)["interval"], interval)
        self.assertIn("most readings are 5min apart, but at that interval 81 % of the rows", self.log)
        self.assertEqual(self.data("a.csv", "--anomalies", "--interval", "10min")["interval"], "10min")
        self.assertIn("warning: at an interval of 10min, 74 % of the 12960 rows have no new reading", self.log)
        for arguments, code, words in (("--anomalies --interval 1s", 4, "set a longer interval"),
                                       ("--anomalies --interval 5", 2, "a time such as 5min"),
                                       ("--forecast t --ahead 1h --interval 7min", 2, "must be a multiple")):
            self.assertIn(words, self.signet("init", "a.csv", *arguments.split(), code=code).stderr)

    def test_an_interval_for_a_plain_table_keeps_its_groups(self) -> None:
        self.write_table("a.csv", ["time", "room", "a", "y"],
                         ([at(i // 2 * 60), "pq"[i % 2], self.noise(), self.noise()] for i in range(2000)))
        data = self.data("a.csv", "--target", "y", "--interval", "5min")
        self.assertEqual((data["interval"], data["group"]), ("5min", "room"))
        self.assertIn("400 samples", self.log)
        self.write("b.csv", "a,y\n1,2\n3,4\n")
        self.assertIn("needs dates", self.signet("init", "b.csv", "--anomalies", "--interval", "1h", code=4).stderr)

    def test_sensors_in_alternate_rows_are_combined(self) -> None:
        self.write_table("a.csv", ["Time", "heap", "a", "b"],
                         ([at(300 * (i // 2)), *([25 + i % 3, self.noise(), ""] if i % 2 else ["", "", self.noise()])]
                          for i in range(800)))
        data = self.data("a.csv", "--target", "b")
        self.assertEqual((data["interval"], data["features"], data.get("group")), ("5min", ["heap", "a"], None))
        self.assertIn("400 samples", self.log)

    def test_a_sensor_that_reports_times_does_not_change_the_job(self) -> None:
        rows = [["t", self.noise(), at(300 * i)] for i in range(2000)]
        jobs = []
        for count in (0, 14):
            more = [["finish_time", at(43200 * i + 99), at(43200 * i)] for i in range(count)]
            self.write_table("a.csv", HISTORY, rows + more)
            jobs.append(self.data("a.csv", "--forecast", "t", "--ahead", "1h"))
        self.assertEqual(jobs[0], jobs[1])

    def test_a_long_table_gets_the_order_of_its_dates(self) -> None:
        for form, order, days in (("%d/%m/%Y", "day_first", 20), ("%m/%d/%Y", "month_first", 20),
                                  ("%m/%d/%Y", "month_first", 8)):
            self.write_table("a.csv", ["time", "sensor", "value"],
                             ([f"{at(1800 * i):{form} %H:%M}", "t", self.noise()] for i in range(48 * days)))
            data = self.data("a.csv", "--forecast", "t", "--ahead", "1h")
            self.assertEqual((data["dates"], data["interval"], "check data.dates" in self.log),
                             (order, "30min", False))

    def test_dates_that_are_clear_now_get_their_order_for_next_month(self) -> None:
        for header in (["time", "t"], ["time", "sensor", "value"]):
            sensor = ["t"] * (len(header) - 2)
            self.write_table("a.csv", header, ([f"{at(1800 * i):%m/%d/%Y %H:%M}", *sensor, self.noise()]
                                               for i in range(48 * 11, 48 * 20)))
            self.assertEqual(self.data("a.csv", "--forecast", "t", "--ahead", "1h")["dates"], "month_first")

    def test_the_last_value_of_a_topic_is_the_label(self) -> None:
        for day in range(3):
            lines = []
            for i in range(288):
                time, state = f"{at(86400 * day + 300 * i).isoformat()}.000000Z+0100", i // 24 % 2
                plug = {"Time": time[:19], "ENERGY": {"Total": day * 29 + i / 10, "Power": self.noise(90 * state)}}
                lines.append({"tst": time, "topic": "tele/plug/SENSOR", "qos": 0, "payload": json.dumps(plug)})
                if i % 24 == 0 and day > 0:
                    lines.append({"tst": time, "topic": "washer", "qos": 0, "payload": str(state * 5)})
            self.write(f"boards/a/{day}.jsonl", "".join(json.dumps(line) + "\n" for line in lines))
        data = self.data("boards/a", "--label", "washer")
        self.assertEqual((data["interval"], data["features"]), ("5min", ["tele/plug/SENSOR.ENERGY.Power"]))
        self.assertEqual(self.simulate("--boards", "boards", "--rounds", "100")["test_accuracy"], 1)
        self.assertEqual(self.data("boards/a", "--forecast", "ENERGY.Power", "--ahead", "1h")["targets"],
                         ["tele/plug/SENSOR.ENERGY.Power"])

    def test_init_describes_the_rows_that_training_reads(self) -> None:
        self.write("a.csv", "machine,a,table,_time,y\n# a comment,,,,\n" + "".join(
            f"{['#1', '#2', 'spare'][i % 3]},{self.noise()},{i // 100},{at(i)},{i % 2}\n" for i in range(300)))
        data = self.data("a.csv", "--label", "y")
        self.assertRegex(self.log, r"(?s)^300 rows.*3 words.*InfluxDB.*\n300 samples")
        self.assertEqual(data["features"], ["a"])

    def test_a_job_that_cannot_read_the_data_is_printed_as_a_draft(self) -> None:
        self.write("a.csv", "a,b\n" + "".join(f"{self.noise()},{self.noise()}\n" if i % 5 else "reset\n"
                                              for i in range(1, 500)))
        self.assertEqual(self.data("a.csv", "--target", "b", code=4)["features"], ["a"])
        self.assertIn("data.bad_lines", self.log)
        text = (self.folder / "job.toml").read_text()
        self.assertTrue(text.startswith("# A draft"))
        self.write("job.toml", text.replace("[data]", "[data]\nbad_lines = 0.3"))
        self.simulate("--data", "a.csv", "--rounds", "2")

    def test_long_texts_are_not_held(self) -> None:
        peaks = []
        for length in (200, 100_000):
            with open(self.folder / "a.jsonl", "w", encoding="utf-8") as file:
                for i in range(600):
                    print(json.dumps({"a": self.noise(), "y": i % 2, "note": f"{i % 3}" + "x" * length}), file=file)
            program = os.path.join(os.path.abspath(sys.argv[1]), "signet")
            # The address sanitizer would keep freed memory.
            options = os.environ.get("ASAN_OPTIONS", "") + ":quarantine_size_mb=0"
            with subprocess.Popen([program, "init", "a.jsonl", "--label", "y"], cwd=self.folder,
                                  env=dict(os.environ, ASAN_OPTIONS=options), stdout=subprocess.DEVNULL,
                                  stderr=subprocess.DEVNULL) as process:
                _, status, usage = os.wait4(process.pid, 0)
            self.assertEqual(status, 0)
            peaks.append(usage.ru_maxrss)
        self.assertLess(peaks[1] - peaks[0], 30_000, "kB, for 60 MB of text")


if __name__ == "__main__":
    main()
