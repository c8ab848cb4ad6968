"""`signet init` finds devices, counts what training gets, and says what it would make up."""

import json
import math
import random
import re
import socket
import sys
import tomllib
from datetime import datetime, timedelta
from pathlib import Path

from service import Service
from workbench import Workbench, main

LEVELS = {"lounge": 20, "cellar": 11, "freezer": -18}
FORECAST = ("--forecast", "t", "--ahead", "1h")


def at(seconds):
    return datetime(2025, 5, 1) + timedelta(seconds=seconds)


def celsius(seconds, level=20):
    return round(level + math.sin(seconds / 9000) + random.Random(seconds).gauss(0, 0.05), 2)


def uneven(dice, days):
    seconds = [0]
    while seconds[-1] < days * 86400:
        seconds.append(seconds[-1] + dice.randint(60, 600))
    return seconds


class MadeUpRows(Workbench):
    def init(self, header, rows, *options):
        self.write_table("boards/a.csv", header, rows)
        done = self.signet("init", "boards/a.csv", *options)
        self.write("job.toml", done.stdout)
        self.log = done.stderr
        return tomllib.loads(done.stdout)["data"]

    def train(self):
        return self.simulate("--boards", "boards", "--rounds", "2", "--export", "m.safetensors")

    def test_devices_that_take_turns_are_groups(self):
        dice, names = random.Random(1), list(LEVELS)
        logs = {"where": [(900 * (i // 3) + 2 * (i % 3), names[i % 3]) for i in range(600)],
                "which": [(300 * i, names[i % 3]) for i in range(600)],
                "DeviceID": sorted((second, name) for name in names for second in uneven(dice, 1))}
        for column, log in logs.items():
            rows = [(at(second), name, celsius(second, LEVELS[name])) for second, name in log]
            for task in ("--anomalies",), FORECAST:
                self.assertEqual(self.init(["time", column, "t"], rows, *task).get("group"), column)
            self.train()
            last = {row[column]: float(row["t"]) for row in self.predict("m.safetensors", "boards/a.csv", "--last")}
            for name, level in LEVELS.items():
                self.assertAlmostEqual(last[name], level, delta=2)
        self.assertNotIn("group", self.init(["time", "where", "t"], rows, *FORECAST))
        self.assertRegex(self.log, "warning: the values of 'where' take turns.*--group")
        data = self.init(["time", "sensor", "value"], rows, "--forecast", "cellar", "--ahead", "1h")
        self.assertEqual((sorted(data["features"]), data.get("group")), (sorted(names), None))
        both = [(time, name, sensor, value) for time, name, value in rows for sensor in "tu"]
        data = self.init(["time", "device", "sensor", "value"], both, *FORECAST)
        self.assertEqual((data["features"], data["group"]), (["t", "u"], "device"))
        for column, distance in ("unit", 9), ("sensor", 0):
            numbered = [(at(100 * i), i % 3, celsius(100 * i, distance * (i % 3))) for i in range(600)]
            self.assertEqual(self.init(["time", column, "t"], numbered, *FORECAST)["group"], column)
        tagged = [(*row, "t", "pi") for row in rows]
        self.assertEqual(self.init(["_time", "place", "_value", "_field", "host"], tagged, *FORECAST)["group"], "place")

    def test_weekdays_and_winds_are_no_devices(self):
        dice = random.Random(2)
        rows = [(at(86400 * i), f"{at(86400 * i):%a}", dice.choice("NESW"), celsius(i)) for i in range(400)]
        self.assertNotIn("group", self.init(["time", "kind", "wind", "t"], rows, "--forecast", "t", "--ahead", "24h"))
        self.assertNotIn("take turns", self.log)

    def test_init_counts_the_samples_of_training_and_none_is_in_an_outage(self):
        for seed, task in enumerate([FORECAST, ("--target", "t"), ("--label", "on"), ("--anomalies",)]):
            rows = [(at(s), name, value) for s in uneven(random.Random(seed), 6) if not 2 <= s / 86400 < 4
                    for name, value in (("t", celsius(s)), ("u", celsius(s + 1)), ("on", s // 7000 % 2))]
            self.assertEqual(self.init(["time", "sensor", "value"], rows, *task, "--interval", "10min")["resample"],
                             "yes")
            samples = int(re.search(r"(\d+) samples", self.log)[1])
            self.assertAlmostEqual(samples, 4 * 144, delta=20)
            self.train()
            scored = json.loads(self.signet("evaluate", "m.safetensors", "boards/a.csv", "--json").stdout)
            self.assertEqual(scored["samples"], samples)
            times = [row["time"] for row in self.predict("m.safetensors", "boards/a.csv")]
            self.assertEqual(times, sorted(set(times)))
            self.assertEqual({time[8:10] for time in times} - {"07"}, {"01", "02", "05", "06"})
            self.assertEqual(b"csv 6" in (self.folder / "m.safetensors").read_bytes(), task != FORECAST)

    def test_the_service_answers_each_interval_as_predict_does(self):
        rows = [(at(s), name, celsius(s + shift)) for s in uneven(random.Random(5), 3) if not 2 <= s / 86400 < 2.5
                for shift, name in enumerate("tu")]
        self.init(["time", "sensor", "value"], rows[:900], "--target", "t", "--interval", "10min")
        self.train()
        closed = len(self.predict("m.safetensors", "boards/a.csv")) - 1
        service = Service(self, "m.safetensors", "boards/a.csv")
        with open(self.folder / "boards/a.csv", "a") as log:
            log.writelines(f"{time},{name},{value}\n" for time, name, value in rows[900:])
        expected = self.predict("m.safetensors", "boards/a.csv")[closed:-1]
        service.wait_for_answers(len(expected))
        self.assertEqual([one["time"] for one in service.answers()], [row["time"] for row in expected])
        for one, row in zip(service.answers(), expected):
            self.assertAlmostEqual(one["t"], float(row["t"]), places=3)

    def test_uneven_labelled_rows_and_events_are_not_averaged(self):
        rows = [(at(s), celsius(s), s % 2) for s in uneven(random.Random(3), 2)]
        for task in ("--label", "on"), ("--target", "t"), ("--anomalies",), ("--label", "on", "--window", "16"):
            self.assertFalse({"interval", "resample"} & set(self.init(["time", "t", "on"], rows, *task)))

    def test_init_training_and_doctor_name_the_share_of_held_rows(self):
        rows = [(at(s), celsius(s)) for s in uneven(random.Random(4), 1)]
        self.init(["time", "t"], rows, *FORECAST, "--interval", "1min")
        trained = self.train()["log"]
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.write("agent.toml", f'coordinator = "tcp://127.0.0.1:{closed.getsockname()[1]}"\n'
                       'data.path = "boards/a.csv"\nmodel.file = "m.safetensors"\n')
            agent = str(Path(sys.argv[1], "../agent/signet-agent").resolve())
            examined = self.run_command([agent, "doctor", "--config", "agent.toml"], code=6).stdout
        for log in self.log, trained, examined:
            self.assertRegex(log, r"8\d % of the 14\d\d rows have no new reading")

    def test_equal_times_with_short_dates_give_one_row_each(self):
        rows = [(f"{at(86400 * 24 + 10 * i):%-m/%d/%y %H:%M}", celsius(i)) for i in range(1800)]
        self.assertEqual(self.init(["time", "t"], rows, *FORECAST)["interval"], "1min")
        self.assertIn(f"{299 - 60 - 2} samples", self.log)

    def test_no_interval_is_finer_than_the_times(self):
        self.write_table("a.csv", ["time", "t"], [(at(3600 * i).date(), celsius(i)) for i in range(720)])
        for task in FORECAST, ("--anomalies", "--interval", "1s"):
            self.assertIn("advance in steps of 24h", self.signet("init", "a.csv", *task, code=4).stderr)


if __name__ == "__main__":
    main()
