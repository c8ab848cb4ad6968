#!/usr/bin/python3
"""The owner previews alarms with a backtest, judges them by their readings, and imports past faults.

    tests/lifecycle/judging_test.py build/dev"""

import json
import os
import shutil
import struct
import sys
from xml.etree import ElementTree

from alarms_test import DAY, Pump
from laptop_test import USAGE, LaptopCase
from processes import Proxy, wait_for
from retrained_fleet import content, write
from retraining_test import main

DATE, DATA = "2026-01-04", 4


def table(*periods):
    return "from,to,label\n" + "".join(",".join(period) + "\n" for period in periods)


def floats_in(data):
    return {struct.unpack_from(form, data, at)[0] for form in "fd" for at in range(len(data) - 7)}


class Backtest(LaptopCase):
    def write_logs(self, folder="logs2", later="clog"):
        """East has a clog before the date. Later, west has two faults, and east a stretch that nobody has marked."""
        os.makedirs(self.fleet.path(folder))
        east, west = (Pump(name, self.fleet.path(folder, name + ".csv")) for name in ("east", "west"))
        marks = [(*east.day("clog"), "clog")]
        east.run(2 * DAY)
        west.run(3 * DAY)
        write(self.fleet.path(folder, "east.labels"), table(*marks))
        write(self.fleet.path(folder, "west.labels"), table(*[(*west.day(later, 40), later) for _ in range(2)]))
        east.day(later, 20)
        east.run(DAY)

    def simulate(self, *options, folder="logs2"):
        done = self.fleet.signet("simulate", "job.toml", "--boards", folder, "--rounds", "300", "--json", "result.json",
                                 *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.said = done.stdout
        return json.loads(content(self.fleet.path("result.json")))

    def init(self, *options):
        done = self.fleet.signet("init", "logs2", "--boards", "--name", "j", *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        write(self.fleet.path("job.toml"), done.stdout)

    def test_it_counts_and_draws_the_later_alarms(self):
        self.open()
        self.write_logs()
        self.init("--faults")
        result = self.simulate("--test-from", DATE, "--plot", "a.svg", "--export", "m.safetensors")["backtest"]
        east, west = result["boards"]
        self.assertEqual((west["faults"], west["faults_found"], west["median_delay_s"]), (2, 2, 120))
        self.assertEqual((east["faults"], east["false_alarms"], round(east["false_alarms_a_month"])), (0, 1, 15))
        self.assertEqual((west["rows"], west["rows_without_answer"]), (2 * DAY, 0))
        self.assertCountEqual(west["alarms"][0]["causes"],
                              [{"column": "flow", "direction": "low"}, {"column": "bar", "direction": "high"}])
        self.assertRegex(self.said, r"\nwest +2 +2 +2 min +0 [^$]*with alarms.probability +0.3 ")
        picture = ElementTree.parse(self.fleet.path("a.svg"))
        strips = [{path.get("class") for path in strip.iter()} for strip in picture.iterfind(".//*[@class='strip']")]
        self.assertEqual([one & {"found", "true-alarm", "false-alarm", "readings"} for one in strips],
                         [{"readings", "false-alarm"}, {"readings", "found", "true-alarm"}])

        done = self.fleet.signet("simulate", "job.toml", "--data", "logs2/east.csv", "--test-from", DATE)
        self.assertRegex(done.stdout, r"\nlogs2/east.csv +0 +0 +- +1 ", done.stderr)

        counts = self.fleet.ask("evaluate", "m.west.safetensors", "logs2/west.csv", "--plot", "e.svg")["alarms"]
        self.assertEqual((counts["events"], counts["events_found"], counts["median_delay_s"]), (2, 2, 120))
        self.assertIn(b"2 of 2 faults found", content(self.fleet.path("e.svg")))
        said = self.fleet.signet("predict", "m.west.safetensors", "logs2/west.csv", "--false-alarms", "1%").stderr
        self.assertIn("raise alarms.probability", said)

        for date, where in (("2026-01-01", "before 2026-01-01"), ("2026-01-06", "from 2026-01-06")):
            done = self.fleet.signet("simulate", "job.toml", "--boards", "logs2", "--test-from", date)
            self.assertEqual(done.returncode, DATA)
            self.assertRegex(done.stderr, f"no row is {where}.*run from 2026-01-01 00:00:00 to 2026-01-05 23:59:00")

    def test_later_rows_and_marks_do_not_reach_the_models(self):
        self.open()
        self.write_logs()
        self.write_logs("other", "leak")
        shutil.copytree(self.fleet.path("logs2"), self.fleet.path("cut"))
        os.remove(self.fleet.path("cut", "west.labels"))
        for board in ("east", "west"):
            path = self.fleet.path("cut", board + ".csv")
            write(path, content(path).decode().split(DATE)[0])
        for options in (["--faults"], ["--faults", "--window", "16"], ["--anomalies"],
                        ["--forecast", "flow", "--ahead", "10min"], ["--target", "flow"]):
            with self.subTest(options):
                self.init(*options)
                results = {}
                for folder in ("logs2", "other", "cut"):
                    os.makedirs(self.fleet.path("models", folder))
                    results[folder] = self.simulate("--export", f"models/{folder}/m.safetensors",
                                                    *([] if folder == "cut" else ["--test-from", DATE]), folder=folder)
                files = [{name: content(self.fleet.path("models", folder, name))
                          for name in os.listdir(self.fleet.path("models", folder))} for folder in results]
                shutil.rmtree(self.fleet.path("models"))
                self.assertTrue(files[0] == files[1] == files[2])
                if "flow" in options:
                    self.assertAlmostEqual(results["logs2"]["quality"]["evaluated_samples"], 4 * DAY, delta=20)
                    self.assertFalse(results["logs2"]["test_is_held_out"])
                    self.assertNotEqual(*(results[one]["test_mean_absolute_error"] for one in ("logs2", "other")))

    def test_a_board_reports_the_same_alarms(self):
        self.open()
        self.write_logs()
        for kind, key in (("--faults", "alarms.probability = 0.05\n"), ("--anomalies", "")):
            self.init(kind)
            job = kind.strip("-")
            path = self.fleet.path("job.toml")
            write(path, key + content(path).decode().replace('"j"', f'"{job}"'))
            _, west = self.simulate("--test-from", DATE, "--export", "m.safetensors")["backtest"]["boards"]
            expected = west["alarms"]
            self.assertGreaterEqual(len(expected), 2)
            earlier, date, later = content(self.fleet.path("logs2", "west.csv")).decode().partition(DATE)
            write(self.fleet.log(job), earlier)
            shutil.copy(self.fleet.path("m.west.safetensors"), self.fleet.model(job, job))
            self.fleet.switch_on(job)
            self.await_watcher(job, job)
            with open(self.fleet.log(job), "a", encoding="utf-8") as log:
                log.write(date + later)

            def facts(alarm):
                causes = [(cause["column"], cause["direction"]) for cause in alarm["causes"]]
                return alarm["from"], alarm["to"], alarm["rows"], alarm["class"], causes

            self.assertEqual([facts(one) for one in self.await_alarms(job, len(expected))],
                             [facts(one) for one in expected])


class Readings(LaptopCase):
    def test_only_a_board_that_shares_them_puts_readings_on_the_wire(self):
        self.begin()
        self.night()
        sent = {}
        for board, sharing in (("open", 'share_readings = "yes"'), ("closed", "")):
            link = Proxy(self.fleet.port)
            self.fleet.links.append(link)
            sent[board] = link.sent = bytearray()
            shutil.copy(self.west.path, self.fleet.log(board))
            shutil.copy(self.fleet.model("west"), self.fleet.model(board))
            write(self.fleet.path(board, "agent.toml"),
                  f'name = "{board}"\ncoordinator = "{link.address}"\n'
                  f'data.path = "{self.fleet.log(board)}"\n{sharing}\n')
            self.fleet.switch_on(board)
            self.await_watcher(board)
        size = os.path.getsize(self.west.path)
        self.clog()
        for board in sent:
            with open(self.fleet.log(board), "ab") as log:
                log.write(content(self.west.path)[size:])
        shared, closed = (self.await_alarms(board, 1)[0]["causes"] for board in sent)
        self.assertCountEqual(closed, [{"column": "flow", "direction": "low", "readings": None},
                                       {"column": "bar", "direction": "high", "readings": None}])
        flow = next(cause["readings"] for cause in shared if cause["column"] == "flow")
        self.assertAlmostEqual(flow["usual"], 55, delta=0.5)
        self.assertAlmostEqual(flow["mean"], 49, delta=1)
        self.assertEqual(len(flow["before"]), 16)

        def values_on_wire(board):
            levels = [cause["readings"]["usual"] for cause in shared]
            return {level for level in levels for value in floats_in(sent[board]) if abs(value - level) < 0.06}

        self.assertEqual((len(values_on_wire("open")), values_on_wire("closed")), (2, set()))
        self.assertRegex(self.fleet.signet("alarms", "open").stdout,
                         r"\n  flow +5[45]\S* +4[89]\S* +[▅-█]{16}\|[▁-▅]+\n")
        self.assertRegex(self.fleet.signet("alarms", "closed").stdout, r"clog +unanswered +(flow low|bar high), ")

        self.fleet.restart("open")  # Its agent.toml no longer has the key, and the coordinator loses what it had.
        self.sleep()
        shutil.rmtree(self.fleet.path("signet.alarms"))
        self.fleet.serve()
        self.assertEqual(self.await_alarms("open", 1)[0]["causes"], closed)

    def test_joining_turns_the_sharing_on(self):
        self.keys = True
        self.open()
        for board, options, expected in (("a", ["--share-readings"], True), ("b", [], False)):
            token = self.fleet.ask("token", "--name", board, "--address", self.fleet.address)["token"]
            path = self.fleet.path(board + ".toml")
            write(path, "# The owner's comment stays.\n")
            done = self.fleet.execute(self.fleet.program("signet-agent"), "join", token, "--config", path, *options)
            self.assertEqual(done.returncode, 0, done.stderr)
            self.assertEqual(b'share_readings = "yes"' in content(path), expected)


class Tables(LaptopCase):
    def test_a_table_becomes_marks_once_and_marks_become_that_table(self):
        self.begin()
        periods = [(f"2026-01-0{day} {hour:02}:00:00", f"2026-01-0{day} {hour:02}:30:00", "leak" if hour else "")
                   for day in (1, 2, 3) for hour in range(24)]
        write(self.fleet.path("west.labels"), table(*periods, ("2026-01-03 23:40", "soon", "leak")))
        done = self.fleet.signet("label", "west", "west.labels")
        self.assertEqual(done.returncode, DATA)
        self.assertRegex(done.stderr, r"west\.labels\D+74\b")
        write(self.fleet.path("west.labels"), "from,to,label,pump\n2026-01-01 10:00,2026-01-01 11:00,leak,p1\n")
        self.assertIn("--group-column pump", self.fleet.signet("label", "west", "west.labels").stderr)
        self.assertEqual(self.marks("west"), [])

        spreadsheet = "\ufeff" + table(*periods).replace(",", ";").replace("\n", ";note\r\n")
        write(self.fleet.path("west.labels"), spreadsheet)
        self.assertEqual(self.fleet.ask("label", "west", "west.labels"), {"periods": 72, "added": 72})
        wait_for("the board's answers", lambda: [state for _, state in self.marks("west")] == 72 * ["taken"], 0.05)
        before = self.fleet.ask("label", "west")
        self.assertEqual(self.fleet.ask("label", "west", "west.labels"), {"periods": 72, "added": 0})
        self.assertEqual(self.fleet.ask("label", "west"), before)
        self.assertEqual(self.fleet.signet("label", "west", "--table").stdout, table(*periods))

        self.mark("west", "2026-01-03 22:40", "2026-01-03 23:50", "")
        lines = self.fleet.signet("label", "west", "--table").stdout.splitlines()
        self.assertEqual(lines[-3:], ["2026-01-03 22:40:00,2026-01-03 23:00:00,", ",".join(periods[-1]),
                                      "2026-01-03 23:30:00,2026-01-03 23:50:00,"])
        self.assertEqual(self.fleet.signet("label", "west", "--table", "--json").returncode, USAGE)


if __name__ == "__main__":
    sys.exit(main())
