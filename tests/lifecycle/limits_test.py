#!/usr/bin/python3
"""What `signet init` writes at its limits, real processes train. Past a limit, there is a refusal.

    tests/lifecycle/limits_test.py build/dev [Limits | Largest]"""

import datetime
import json
import random
import sys

from retrained_fleet import write
from retraining_test import FAILED, USELESS, FleetCase, main

START = datetime.datetime(2025, 1, 6)


def table(columns, count, classes=2):
    """`columns` maps each name to a function of the row's number and of a random number."""
    dice = random.Random(1)
    lines = [[cell(row, dice.random()) for cell in columns.values()] + [f"k{row % classes}"] for row in range(count)]
    return "".join(",".join(line) + "\n" for line in [[*columns, "y"], *lines])


def numbers(count):
    return {f"x{index}": lambda row, chance: f"{row % 2 + 3 * chance:.1f}" for index in range(count)}


def words(count, each, length=1):
    def word(row, chance):
        return f"w{(row if row < each else int(chance * each))}".ljust(length, "x")

    return {**numbers(1), **{f"q{index}": word for index in range(count)}}


class InitCase(FleetCase):
    command = ("serve",)

    def init(self, text, *options):
        self.open(keys=True)
        self.add("a", text=text)
        return self.fleet.signet("init", self.fleet.log("a"), "--name", "j", "--agents", "1",
                                 *(options or ("--label", "y")))

    def start(self, text, *options):
        written = self.init(text, *options)
        self.assertEqual(written.returncode, 0, written.stderr)
        write(self.fleet.path("job.toml"), written.stdout)
        self.fleet.await_boards()
        return self.fleet.signet("start", "job.toml", "--wait", "--rounds", "2")

    def trains(self, text, *options):
        """Returns the complete job."""
        done = self.start(text, *options)
        self.assertIn(done.returncode, (0, USELESS), done.stdout + done.stderr)
        self.assertEqual(self.fleet.ask("status")["round"], 2)
        self.assertNotIn("unreadable", self.fleet.coordinator.text())
        return self.fleet.signet("runs", "1", "--job").stdout


class Limits(InitCase):
    def test_a_thousand_columns_of_words(self):
        self.assertIn("q999", self.trains(table(words(1000, 3), 200)))

    def test_columns_of_256_words_of_128_bytes(self):
        self.assertIn("w255".ljust(128, "x"), self.trains(table(words(2, 256, 128), 5200)))

    def test_the_widest_tables_with_ramps_and_with_whitening(self):
        self.assertIn("ramps", self.trains(table(numbers(256), 300, 5)))
        self.assertIn("whiten", self.trains(table(numbers(257), 1100)))

    def test_json_lines_with_4096_columns(self):
        header, *lines = (line.split(",") for line in table(numbers(4095), 60).splitlines())
        self.trains("".join(json.dumps(dict(zip(header, line))) + "\n" for line in lines))

    def test_more_classes_than_are_counted(self):
        self.trains(table(numbers(2), 4097 * 5, 4097))

    def test_words_that_no_message_holds_fail_the_run_at_once(self):
        self.open()
        self.add("a", text=table(words(130, 256, 128), 1300))
        categories = json.dumps([f"q{index}" for index in range(130)])
        self.assertIn("more columns or words than a message holds",
                      self.train({"data.label": '"y"', "data.categories": categories}, code=FAILED))


class Largest(InitCase):
    """These take minutes, and run in ./dev nights."""

    def test_4096_sensors(self):
        dice = random.Random(1)
        self.trains("time,sensor,value\n" + "".join(
            f"{START + datetime.timedelta(hours=hour)},s{sensor},{dice.random():.2f}\n"
            for hour in range(60) for sensor in range(4096)), "--target", "s0")

    def test_a_forecast_of_576_steps(self):
        dice = random.Random(1)
        self.trains("time,y\n" + "".join(f"{START + datetime.timedelta(minutes=5 * row)},{dice.random():.2f}\n"
                                         for row in range(6000)), "--forecast", "y", "--ahead", "5min..48h")

    def test_the_most_classes(self):
        self.trains(table(numbers(2), 65536 * 5, 65536))

    def test_the_most_inputs(self):
        self.trains(table(numbers(65536), 40))

    def test_one_input_more_is_refused(self):
        self.assertIn("use fewer features", self.init(table(numbers(65537), 40)).stderr)


if __name__ == "__main__":
    sys.exit(main())
