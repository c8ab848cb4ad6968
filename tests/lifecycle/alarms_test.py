#!/usr/bin/python3
"""A fault that comes back is reported and not unlearned, with real daemons.

    tests/lifecycle/alarms_test.py build/dev"""

import csv
import datetime
import json
import math
import os
import random
import re
import shlex
import signal
import sys
from pathlib import Path

from processes import wait_for
from retrained_fleet import content, labels, write
from retraining_test import FleetCase, main

HEADER = "time,flow,bar,amps,celsius\n"
LEVELS = {"east": (40, 20, 30), "west": (55, 30, 22), "north": (47, 26, 35)}
EFFECTS = {"normal": (0, 0, 0), "clog": (-6, 6, 0), "flush": (-6, 6, -9), "leak": (0, -6, 5),
           "new valve": (-20, 20, 0), "clogged new valve": (-27, 27, 0)}
NEW_YEAR = datetime.datetime(2026, 1, 1)
DAY = 1440


def span_of(minutes: int) -> list[int]:
    """The times of a log's first rows, as its model file has them."""
    start = round((NEW_YEAR - datetime.datetime(1970, 1, 1)).total_seconds())
    return [1000 * start, 1000 * (start + 60 * (minutes - 1))]


class Pump:
    """Its temperature follows the seasons. A fault varies in strength, so that a model misses some of its rows."""

    def __init__(self, name, path, step_minutes=1, start=NEW_YEAR):
        self.name, self.path, self.time = name, path, start
        self.step, self.draw = datetime.timedelta(minutes=step_minutes), random.Random(name)
        write(path, HEADER)

    def rows(self, count, state, time):
        lines = []
        for _ in range(count):
            strength = 1 if "new valve" in state else self.draw.uniform(0.6, 1.4)
            values = [self.draw.gauss(level + strength * effect, 1)
                      for level, effect in zip(LEVELS[self.name], EFFECTS[state])]
            values.append(self.draw.gauss(12 - 10 * math.cos((time - NEW_YEAR).days * math.tau / 365), 1))
            lines.append(f"{time}," + ",".join(f"{value:.2f}" for value in values) + "\n")
            time += self.step
        return "".join(lines)

    def run(self, count, state="normal"):
        """Returns the times of these rows, as `label` takes them."""
        start, self.time = self.time, self.time + count * self.step
        with open(self.path, "a", encoding="utf-8") as file:
            file.write(self.rows(count, state, start))
        return str(start), str(self.time)

    def day(self, state="normal", minutes=150):
        self.run(600)
        period = self.run(minutes, state)
        self.run(DAY - 600 - minutes)
        return period

    def rest(self, count: int) -> None:
        with open(self.path, "a", encoding="utf-8") as file:
            for _ in range(count):
                noise = ",".join(f"{abs(self.draw.gauss(0, 0.05)):.2f}" for _ in range(3))
                file.write(f"{self.time},{noise},2.00\n")
                self.time += self.step

    def rotate(self):
        os.rename(self.path, self.path + ".1")
        write(self.path, HEADER)


class AlarmCase(FleetCase):
    command = ("serve",)
    window = 1  # rows
    start = NEW_YEAR

    def begin(self, step_minutes=1, rows=3 * DAY, settings="", rests=0):
        """East has had one clog, which is marked."""
        self.open()
        self.pumps = {name: Pump(name, self.fleet.log(name), step_minutes, self.start) for name in ("east", "west")}
        self.east, self.west = self.pumps.values()
        self.east.run(840)
        clog = self.east.run(60, "clog")
        self.east.run(rows - 900)
        self.west.run(rows)
        for pump in self.pumps.values():
            pump.rest(rests)
        os.mkdir(self.fleet.path("boards"))
        for name, pump in self.pumps.items():
            write(self.fleet.path("boards", name + ".csv"), content(pump.path).decode())
            self.fleet.switch_on(name, settings)
        options = ("--window", str(self.window)) if self.window > 1 else ()
        done = self.fleet.signet("init", "boards", "--name", "j", "--faults", *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        write(self.fleet.path("job.toml"), done.stdout)
        self.label("east", *clog, "clog")

    def night(self):
        self.fleet.await_boards()
        done = self.fleet.signet("start", "job.toml", "--wait")
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.fleet.decisions()
        return done.stdout + done.stderr

    def on_board(self, board, *command):
        done = self.fleet.execute("env", "STATE_DIRECTORY=" + self.fleet.path(board), *command)
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout

    def label(self, board, *period):
        agent = self.fleet.program("signet-agent")
        return self.on_board(board, agent, "label", "--config", board + "/agent.toml", *period)

    def answer_first_alarm(self, board, verb):
        """Pastes the command that `label` prints."""
        words = shlex.split(self.label(board).split(verb + " it:\n")[1].splitlines()[0])
        return self.on_board(board, self.fleet.program(words[0]), *words[1:])

    def named(self, board, state, as_class, time=None):
        """How many of 200 new rows the board's model calls `as_class`."""
        pump = self.pumps[board]
        write(self.fleet.path("later.csv"), HEADER + pump.rows(199 + self.window, state, time or pump.time))
        said = self.fleet.signet("predict", self.fleet.model(board), "later.csv").stdout
        return sum(row["class"] == as_class for row in csv.DictReader(said.splitlines()))

    def check_knowledge(self, when):
        for board in self.pumps:
            self.assertGreaterEqual(self.named(board, "clog", "clog"), 170, f"{board}, {when}")
            self.assertGreaterEqual(self.named(board, "normal", "normal"), 197, f"{board}, {when}")

    def alarms(self, board):
        """The days with unanswered alarms of each class."""
        report = self.fleet.models().get(board, {}).get("alarms")
        return report and {one["name"]: one["days"] for one in report["classes"]}

    def await_days(self, **expected):
        wait_for(f"the alarms {expected}", lambda: {board: self.alarms(board) for board in expected} == expected, 0.1)

    def first_rows(self, board):
        return json.loads(labels(self.fleet.path(board, "model.j.safetensors")).get("first_rows_ms", "null"))

    def check_last_week(self, board: str, rows: int) -> None:
        """The result leads with the share that `predict` finds in the last rows, of which none is answered."""
        said = self.fleet.signet("predict", self.fleet.model(board), self.pumps[board].path).stdout.splitlines()
        in_1000 = math.ceil(1000 * sum(line.startswith("clog,") for line in said[-rows:]) / rows)
        self.assertGreater(in_1000, 0)
        self.assertRegex(self.said, rf"^run \d+ is done: the model in use names a fault in {in_1000 / 10} % of the "
                                    rf"last week's rows on '{board}'.*including real faults(?s:.*)its false alarms are")

    def pass_day(self, **states):
        periods = {name: pump.day(states.get(name, "normal")) for name, pump in self.pumps.items()}
        self.said = self.night()
        self.check_knowledge(f"on {self.east.time}")
        return periods


class TwoWeeks(AlarmCase):
    def test_a_returning_fault_is_reported_and_stays_known(self):
        self.begin(settings=f"data.keep = {9 * DAY}")
        self.assertRegex(self.night(), "^run 1 is done: false alarms in ")
        self.assertTrue(self.fleet.health()["healthy"])
        first_rows = self.first_rows("west")
        self.assertEqual(first_rows, span_of(3 * DAY))

        self.pass_day(west="clog")
        self.await_days(east={}, west={"clog": 1})
        self.assertEqual(self.fleet.models()["west"]["alarms"]["left_out_percent"], 25)
        self.assertIn("unanswered alarms: 'clog' on 'west'", self.said)
        self.check_last_week("west", 4 * DAY)
        self.assertFalse(self.fleet.health()["healthy"])
        self.assertEqual(self.fleet.health()["problems"][0]["command"], "signet alarms")

        self.fleet.agents["west"].kill()
        self.fleet.coordinator.stop(signal.SIGKILL)
        self.fleet.serve()
        self.await_days(west={"clog": 1})
        self.pass_day()
        self.west.rotate()
        self.pass_day(west="clog")
        self.await_days(west={"clog": 2})

        self.fleet.ask("deploy", "1", "--force")
        self.assertEqual({model["id"] for model in self.fleet.decisions().values()}, {"1"})
        self.await_days(west={"clog": 2})
        self.pass_day()
        self.await_days(west={"clog": 2})

        self.pumps["north"] = Pump("north", self.fleet.log("north"), start=self.east.time - datetime.timedelta(days=1))
        self.pumps["north"].day()
        self.fleet.switch_on("north")
        self.fleet.decisions()
        self.pass_day()
        self.pass_day(north="clog", east="flush")
        self.await_days(north={"clog": 1}, east={"clog": 1})

        self.assertIn("as 'normal'", self.answer_first_alarm("east", "dismiss"))
        self.assertIn("as 'clog'", self.answer_first_alarm("north", "confirm"))
        self.pass_day()
        self.assertLessEqual(self.named("east", "flush", "clog"), 20)
        for _ in range(7):  # data.keep drops the first rows of west
            self.pass_day()
        self.await_days(east={}, west={"clog": 2}, north={})
        self.assertFalse(self.fleet.health()["healthy"])
        for command in self.fleet.ask("alarms", "west")["boards"][0]["leave_out"]:
            self.fleet.ask(*shlex.split(command)[1:])
        self.assertEqual(self.alarms("west"), {})
        self.assertTrue(self.fleet.health()["healthy"])
        self.assertEqual(self.first_rows("west"), first_rows)


class Seasons(AlarmCase):
    def test_summer_is_not_the_fault_that_was_marked_in_summer(self):
        per_day = DAY // 10
        self.begin(step_minutes=10, rows=30 * per_day)
        self.night()
        for _ in range(3):
            for pump in self.pumps.values():
                pump.run(55 * per_day)
            self.night()
        self.label("east", *self.east.run(60, "leak"), "leak")
        self.west.run(60)
        self.night()
        self.assertEqual(self.east.time.month, 7)
        august = datetime.datetime(2026, 8, 5)
        for board in self.pumps:
            self.assertLessEqual(self.named(board, "normal", "leak", august), 1, board)
            self.assertGreaterEqual(self.named(board, "leak", "leak", august), 170, board)


class Weekends(AlarmCase):
    def test_a_machine_that_rests_on_its_quiet_days_keeps_its_level(self) -> None:
        self.begin(settings=f"data.keep = {7 * DAY}", rests=DAY)
        self.night()
        for _ in range(2):  # After the first week, data.keep has dropped the first rows.
            for _ in range(5):
                self.east.run(DAY)
                self.west.run(2, "clog")  # Each start looks like one.
                self.west.run(DAY - 2)
            for pump in self.pumps.values():
                pump.rest(2 * DAY)
            self.label("east", *self.east.run(60, "clog"), "clog")
            self.night()
            self.assertGreaterEqual(self.fleet.models()["west"]["alarms"]["left_out_percent"], 70)
            levels = json.loads(labels(self.fleet.model("west"))["mean"])
            self.assertAlmostEqual(levels[0], LEVELS["west"][0], delta=0.2)
            self.check_knowledge(f"on {self.west.time}")


class LostFiles(AlarmCase):
    def begin_with_alarm(self) -> None:
        self.begin()
        self.night()
        self.pass_day(west="clog")
        self.check_alarm()

    def check_alarm(self) -> None:
        self.await_days(east={}, west={"clog": 1})

    def lose_models(self, board: str) -> None:
        self.fleet.switch_off(board)
        for path in Path(self.fleet.path(board)).glob("model.*"):
            path.unlink()

    def test_a_board_that_starts_without_its_models_during_a_run_keeps_its_alarm(self) -> None:
        self.begin_with_alarm()
        self.lose_models("west")
        self.fleet.ask("start", "job.toml")
        self.fleet.switch_on("west")
        wait_for("the model", lambda: self.fleet.models().get("west", {}).get("id") == "3", 0.1)
        self.check_alarm()
        self.check_knowledge("after the loss")
        self.assertEqual(self.first_rows("west"), span_of(DAY))

    def test_windows_keep_their_alarm_under_a_new_job_name(self) -> None:
        self.window = 8
        self.begin_with_alarm()
        first_rows = self.first_rows("west")
        write(self.fleet.path("job.toml"), content(self.fleet.path("job.toml")).decode().replace('"j"', '"k"'))
        self.night()
        self.assertEqual(json.loads(labels(self.fleet.model("west", "k"))["first_rows_ms"]), first_rows)
        wait_for("the alarm", lambda: self.fleet.models("k")["west"]["alarms"]["classes"], 0.05)
        report = self.fleet.models("k")["west"]["alarms"]
        self.assertEqual([one["name"] for one in report["classes"]], ["clog"])
        self.assertEqual(report["left_out_percent"], 26)  # 1,440 of 5,753 windows, rounded up
        self.assertAlmostEqual(report["unanswered_in_1000"], 1000 * 150 / (4 * DAY), delta=4)


class Groups(AlarmCase):
    def test_an_alarm_of_one_machine_leaves_out_only_its_block(self) -> None:
        self.open()
        self.pumps = {name: Pump(name, self.fleet.path(name + ".rows")) for name in ("east", "west", "north")}
        east, west, north = self.pumps.values()
        north.name = "west"  # A board has one level for all its machines.

        def write_logs() -> None:
            for board, names in ("east", ["east"]), ("west", ["west", "north"]):
                lines = [f"{line},{name}\n" for name in names
                         for line in content(self.pumps[name].path).decode().splitlines()[1:]]
                write(self.fleet.log(board), HEADER.replace("\n", ",pump\n") + "".join(sorted(lines)))

        clog = east.day("clog")
        for pump in east, west, west, north, north:
            pump.day()
        write_logs()
        done = self.fleet.signet("init", self.fleet.log("west"), "--name", "j", "--faults", "--group", "pump",
                                 "--agents", "2")
        write(self.fleet.path("job.toml"), done.stdout)
        write(self.fleet.log("east")[:-3] + "labels", "from,to,label\n" + ",".join(clog) + ",clog\n")
        for board in "east", "west":
            self.fleet.switch_on(board)
        self.night()
        for pump, state in (west, "normal"), (west, "normal"), (north, "clog"), (north, "normal"):
            pump.day(state)
        write_logs()
        self.night()
        report = self.fleet.models()["west"]["alarms"]
        self.assertEqual((self.alarms("west"), self.first_rows("west")), ({"clog": 1}, span_of(2 * DAY)))
        self.assertEqual(report["left_out_percent"], 13)  # one day of eight
        self.assertAlmostEqual(report["unanswered_in_1000"], 1000 * 150 / (8 * DAY), delta=2)
        self.assertNotIn("backwards", self.fleet.agents["west"].text())


class Exceptions(AlarmCase):
    def test_a_run_that_fails_before_its_first_round_still_brings_the_alarms(self) -> None:
        self.begin()
        write(self.fleet.path("job.toml"), "round.wait_s = 6\n" + content(self.fleet.path("job.toml")).decode())
        self.night()
        self.fleet.switch_off("east")
        self.west.day("clog")
        self.assertNotEqual(self.fleet.signet("start", "job.toml", "--wait").returncode, 0)
        self.await_days(west={"clog": 1})

    def test_a_board_whose_alarms_leave_few_rows_has_no_shrunken_log(self) -> None:
        self.begin(settings=f"data.keep = {3 * DAY}")
        self.night()
        self.west.run(3 * DAY - 200, "new valve")
        self.west.run(300)
        said = self.night() + self.fleet.signet("status").stdout
        self.assertEqual(self.fleet.models()["west"]["alarms"]["left_out_percent"], 94)
        self.assertNotRegex(said, "shrunk|lacked")

    def test_a_board_with_nothing_but_alarms_says_so_until_they_are_answered(self):
        self.begin(settings="data.keep = 2000")
        self.night()
        self.east.run(2500)
        change, _ = self.west.run(2500, "new valve")
        self.fleet.await_boards()
        self.fleet.signet("start", "job.toml", "--wait")
        self.await_days(west={"clog": 2})
        self.assertIn("alarms of the model in use are unanswered", self.fleet.agents["west"].text())
        problems = {one["problem"]: one for one in self.fleet.health()["problems"]}
        self.assertEqual(problems["only_alarms"]["boards"], ["west"])
        self.assertIn("unanswered alarms leave no normal rows: 'west'", self.fleet.signet("status").stdout)
        self.assertEqual(problems["only_alarms"]["command"], "signet alarms")
        # As the guide advises after a new set point: a closed end, and the older rows left out.
        self.assertIn("marked 2500 rows as 'normal'", self.answer_first_alarm("west", "dismiss"))
        self.label("west", str(NEW_YEAR), change, "")
        self.night()
        self.await_days(west={})
        self.assertTrue(self.fleet.health()["healthy"])
        self.assertGreaterEqual(self.named("west", "new valve", "normal"), 190)
        self.west.run(100, "clogged new valve")
        self.night()
        self.await_days(west={"clog": 1})

    def test_an_edited_job_keeps_the_first_rows(self):
        self.begin()
        self.night()
        first_rows = self.first_rows("west")
        self.east.day()
        self.west.day("clog", 400)
        done = self.fleet.signet("init", "boards", "--name", "j", "--faults", "--ignore", "celsius")
        write(self.fleet.path("job.toml"), done.stdout)
        self.night()
        self.assertNotIn("celsius", labels(self.fleet.model("west"))["features"])
        self.check_knowledge("after the edit")
        self.assertEqual(self.first_rows("west"), first_rows)
        self.await_days(west={"clog": 1})

    def test_a_board_with_a_privacy_budget_reports_no_alarms(self):
        self.begin()
        self.night()
        self.pass_day(west="clog")
        self.await_days(west={"clog": 1})
        self.fleet.switch_off("west")
        with open(self.fleet.path("west", "agent.toml"), "a", encoding="utf-8") as file:
            file.write("privacy.epsilon_max = 10\n")
        self.fleet.switch_on("west")
        wait_for("a report without alarms", lambda: self.fleet.models()["west"]["alarms_unknown"], 0.05)
        self.assertIn("alarms are not reported by 'west'", self.fleet.signet("models").stdout)

    def test_an_open_run_ends_the_first_rows_at_its_first_renewal(self):
        self.begin(settings="model.every_s = 1")
        job = content(self.fleet.path("job.toml")).decode()
        endless = re.sub(r"(?m)^((stop\.)?rounds) = .*$", r"\1 = 100000000", job)
        write(self.fleet.path("job.toml"), endless + '\n[rate]\nhorizon = "open"\n')
        self.fleet.await_boards()
        self.fleet.ask("start", "job.toml")
        path = self.fleet.path("west", "model.j.safetensors")
        wait_for("a renewal", lambda: os.path.exists(path) and self.first_rows("west"), 0.05)
        self.assertEqual(self.first_rows("west"), span_of(3 * DAY))
        wait_for("the model", lambda: self.named("west", "clog", "clog") >= 170, 0.2)
        self.west.day("clog")
        self.await_days(west={"clog": 1})
        self.assertIn("the training leaves out 25 % of the rows", self.fleet.agents["west"].text())

    def test_a_simulation_from_a_boards_model_leaves_out_the_same_rows(self):
        self.begin()
        self.night()
        self.east.day()
        self.west.day("clog", 400)
        for name, pump in self.pumps.items():
            write(self.fleet.path("boards", name + ".csv"), content(pump.path).decode())
        write(self.fleet.path("boards", "east.labels"), content(self.east.path[:-3] + "labels").decode())
        job = content(self.fleet.path("job.toml")).decode()
        start = f'[model]\nstart = "{self.fleet.model("east")}"\n'
        write(self.fleet.path("continued.toml"), job.replace("[model]\n", start) if "[model]\n" in job else job + start)
        self.assertNotIn("near alarms", self.fleet.signet("simulate", "job.toml", "--boards", "boards").stderr)
        done = self.fleet.signet("simulate", "continued.toml", "--boards", "boards")
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertIn("west: 25 % of the rows are left out", done.stderr)
        self.assertNotIn("east: 25 %", done.stderr)


if __name__ == "__main__":
    sys.exit(main())
