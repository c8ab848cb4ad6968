"""No prediction is silently wrong: `predict`, `evaluate` and the service compare their rows with the model's.

    tests/cli/checks_test.py build/dev/cli"""

import datetime
import json
import math
import random

from service import Service
from workbench import Workbench, main


def stamp(second):
    return f"{datetime.datetime(2025, 3, 3) + datetime.timedelta(seconds=second):%Y-%m-%dT%H:%M:%S}"


def second_of(text):
    return (datetime.datetime.fromisoformat(text) - datetime.datetime(2025, 3, 3)).total_seconds()


def wave(second):
    return 20 + 3 * math.sin(second * math.pi / 6500)


class Checks(Workbench):
    def train(self, *options, rounds="300"):
        self.write("job.toml", self.signet("init", "boards/a.csv", *options).stdout)
        self.simulate("--boards", "boards", "--rounds", rounds, "--export", "m.safetensors")

    def write_wave(self, name, step, count=1500):
        self.write_table(name, ["time", "t"], ([stamp(i * step), round(wave(i * step), 3)] for i in range(count)))

    def train_rooms(self):
        draw = random.Random(1)
        self.write_table("boards/a.csv", ["time", "lux", "celsius", "room"], (
            [stamp(60 * i), 200 * (i % 2) + draw.randrange(30), f"{20 + draw.random():.1f} °C", "ab"[i % 2]]
            for i in range(400)))
        self.train("--label", "room")

    def append(self, text):
        with open(self.folder / "boards/a.csv", "a", encoding="utf-8") as log:
            log.write(text)

    def error(self, data):
        errors = [abs(float(row["t"]) - wave(second_of(row["forecast_time"])))
                  for row in self.predict("m.safetensors", data)[30:]]
        return sum(errors) / len(errors)

    def test_rows_at_another_interval_are_thinned_or_refused(self):
        self.write_wave("boards/a.csv", 300)
        self.write_wave("fast.csv", 60, 3000)
        self.write_wave("slow.csv", 900)
        self.train("--forecast", "t", "--ahead", "1h")
        self.assertLess(self.error("fast.csv"), 0.6)
        self.signet("predict", "m.safetensors", "slow.csv", code=4)
        with_key = (self.folder / "job.toml").read_text().replace("resample", "# resample")
        self.assertIn('row_interval = "5min"', with_key)
        for job in (with_key, with_key.replace("row_interval", "# row_interval")):
            self.write("job.toml", job)
            self.simulate("--boards", "boards", "--rounds", "400", "--export", "m.safetensors")
            self.assertLess(self.error("fast.csv"), 0.3)  # the last value misses by 2.9
            for command in ("predict", "evaluate"):
                self.assertIn("one row every 5min", self.signet(command, "m.safetensors", "fast.csv").stderr)
                self.assertIn("about 15min apart, but the model needs an interval of 5min",
                              self.signet(command, "m.safetensors", "slow.csv", code=4).stderr)

    def test_boards_with_different_intervals_are_told_the_key(self):
        self.write_wave("boards/a.csv", 300)
        self.write_wave("boards/b.csv", 60, 7500)
        self.train("--forecast", "t", "--ahead", "1h", rounds="5")
        job = (self.folder / "job.toml").read_text()
        self.write("job.toml", job.replace("row_interval", "# row_interval").replace("resample", "# resample"))
        refused = self.signet("simulate", "job.toml", "--boards", "boards", code=4)
        self.assertIn('add row_interval = "5min"', refused.stderr)

    def test_all_commands_name_the_column(self):
        self.train_rooms()
        self.write("odd.csv", "lux,celsius,room\n9000,20.5 °C,a\n,20.5 °C,a\n,,b\n210,20.5 °C,b\n")
        for command in ("predict", "evaluate"):
            log = self.signet(command, "m.safetensors", "odd.csv").stderr
            self.assertIn("1 value of 'lux' (9000) is outside the model's training range of 0 to 229", log)
            self.assertIn("missing values were filled in, as in training: 1 in column 'lux'\n", log)
            self.assertIn("1 row got no prediction, because all input values were missing", log)
        self.assertEqual([bool(row["class"]) for row in self.predict("m.safetensors", "odd.csv")],
                         [True, True, False, True])
        self.assertEqual(json.loads(self.signet("evaluate", "m.safetensors", "odd.csv", "--json").stdout)["samples"], 3)
        self.write("unit.csv", "lux,celsius,room\n10,68.9 °F,a\n")
        for command in ("predict", "evaluate"):
            self.assertIn("column 'celsius' has the unit '°F', but '°C' is used in the model's training data",
                          self.signet(command, "m.safetensors", "unit.csv", code=4).stderr)

    def test_a_value_just_outside_the_range_is_no_reason_to_warn(self):
        self.train_rooms()  # lux is 0 to 229
        for lux, warns in ((250, False), (255, True), (-22, False), (-24, True)):
            self.write("edge.csv", f"lux,celsius,room\n{lux},20.5 °C,a\n")
            self.assertEqual("training range" in self.signet("predict", "m.safetensors", "edge.csv").stderr, warns, lux)

    def test_the_time_alone_is_an_input_but_not_for_the_service(self):
        self.write_table("boards/a.csv", ["time", "sun", "kw"], ([stamp(3600 * i), i % 7, i % 24] for i in range(400)))
        self.train("--target", "kw", rounds="5")
        service = Service(self, "m.safetensors", "boards/a.csv")
        self.append(f"{stamp(3600 * 400)},,\n{stamp(3600 * 401)},3,\n")
        service.wait_for_answers(1)
        self.assertEqual(service.answers()[0]["time"], stamp(3600 * 401))
        done = self.signet("predict", "m.safetensors", "boards/a.csv")
        self.assertEqual(len(done.stdout.split()), 1 + 402)
        self.assertIn("1 row had no input but the time", done.stderr)

    def test_another_prefix_of_the_unit_is_converted(self):
        self.write_table("boards/a.csv", ["power", "state"],
                         ([f"{i % 9 * 100} W", "ab"[i % 9 > 4]] for i in range(400)))
        self.train("--label", "state")
        self.write("kilo.csv", "power\n0.1 kW\n0.8 kW\n")
        self.assertEqual([row["class"] for row in self.predict("m.safetensors", "kilo.csv")], ["a", "b"])

    def test_the_service_names_a_dead_sensor_and_says_when_it_is_blind(self):
        self.train_rooms()
        service = Service(self, "m.safetensors", "boards/a.csv")
        self.append("".join(f"{stamp(60 * i)},,20.5 °C,\n" for i in range(400, 410)))
        service.wait_for_words("column 'lux' has had no value for 10 rows")
        self.append("".join(f"{stamp(60 * i)},,,\n" for i in range(410, 440)))
        service.wait_for_words("there are no predictions, because no input of the model has a value")
        self.append(f"{stamp(60 * 440)},5,20.5 °C,\n")
        service.wait_for_words("predictions continue")
        self.assertEqual([one["time"] for one in service.answers()], [stamp(60 * i) for i in (*range(400, 409), 440)])

    def test_the_service_says_that_the_logger_has_slowed_down(self):
        self.write_wave("boards/a.csv", 300)
        self.train("--forecast", "t", "--ahead", "1h", rounds="5")
        service = Service(self, "m.safetensors", "boards/a.csv")
        self.append("".join(f"{stamp(450_000 + 1200 * i)},20\n" for i in range(1, 70)))
        service.wait_for_words("no predictions, because the rows are about 20min apart")

    def test_a_column_may_have_the_name_of_an_output_field(self):
        self.write_table("boards/a.csv", ["at", "line", "time"],
                         ([stamp(3600 * (i // 2)), "AB"[i % 2], i % 7] for i in range(400)))
        self.train("--forecast", "time", "--ahead", "1h", "--group", "line", rounds="2")
        self.assertEqual(list(self.predict("m.safetensors", "boards/a.csv")[0]),
                         ["line_", "line", "time_", "forecast_time", "time", "time_source"])


if __name__ == "__main__":
    main()
