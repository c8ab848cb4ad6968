#!/usr/bin/python3
"""From an anomaly's alarm on one pump, through `signet-agent label` and a night, to another pump's predictions.

    tests/lifecycle/marking_test.py build/dev"""

import csv
import datetime
import os
import random
import shutil
import signal
import sys
import threading
from pathlib import Path

from processes import wait_for
from retrained_fleet import Service, write
from retraining_test import FleetCase, main

HEADER = "time,flow,bar,amps\n"
LEVELS = {"east": (40, 3, 8), "north": (46, 4, 7), "west": (34, 2, 9)}
MINUTE = datetime.timedelta(minutes=1)
NOW = datetime.datetime.now().replace(second=0, microsecond=0)
MIDNIGHT = NOW.replace(hour=0, minute=0) - datetime.timedelta(days=7)  # long before the limit of data.keep


class Logger:
    """Appends the row of the next minute every 50 ms, after ten days of history. West was clogged across a midnight,
    at which its log was rotated."""

    def __init__(self, pump: str, path: str) -> None:
        self.pump, self.path, self.draw = pump, path, random.Random(pump)
        self.time, self.is_clogged = NOW - datetime.timedelta(days=10), False
        self.lock, self.stopped = threading.Lock(), threading.Event()
        write(path + ".1", HEADER + self.rows_until(MIDNIGHT))
        os.utime(path + ".1", (MIDNIGHT.timestamp(),) * 2)
        write(path, HEADER + self.rows_until(NOW))
        self.thread = threading.Thread(target=self.run, daemon=True)

    def rows_until(self, end: datetime.datetime) -> str:
        rows = []
        while self.time < end:
            clog = self.is_clogged or (self.pump == "west" and -20 * MINUTE <= self.time - MIDNIGHT < 20 * MINUTE)
            values = (self.draw.gauss(level + clog * change, spread)
                      for level, change, spread in zip(LEVELS[self.pump], (-6, 0.8, 0), (1, 0.1, 0.2)))
            rows.append(f"{self.time}," + ",".join(f"{value:.2f}" for value in values) + "\n")
            self.time += MINUTE
        return "".join(rows)

    def run(self) -> None:
        while not self.stopped.wait(0.05):
            with self.lock, open(self.path, "a", encoding="utf-8") as file:
                file.write(self.rows_until(self.time + MINUTE))

    def stop(self) -> None:
        self.stopped.set()
        self.thread.join()

    def rotate(self) -> None:
        with self.lock:
            os.rename(self.path + ".1", self.path + ".2")
            os.rename(self.path, self.path + ".1")
            write(self.path, HEADER)


class Marking(FleetCase):
    command = ("serve",)

    def begin(self) -> None:
        self.open()
        os.mkdir(self.fleet.path("boards"))
        self.loggers = {pump: Logger(pump, self.fleet.log(pump)) for pump in LEVELS}
        for pump, logger in self.loggers.items():
            shutil.copy(logger.path, self.fleet.path("boards", pump + ".csv"))
            logger.thread.start()
            self.addCleanup(logger.stop)
            self.fleet.switch_on(pump, 'data.keep = "3 days"')
        for job, kind in ("j", "--faults"), ("odd", "--anomalies"):
            done = self.fleet.signet("init", "boards", "--name", job, kind)
            self.assertEqual(done.returncode, 0, done.stderr)
            write(self.fleet.path(job + ".toml"), done.stdout)

    def night(self, job: str = "j", code: int = 0) -> str:
        self.fleet.await_boards()
        done = self.fleet.signet("start", job + ".toml", "--wait")
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def label(self, *period: str) -> str:
        done = self.fleet.execute("env", "STATE_DIRECTORY=" + self.fleet.path("west"),
                                  self.fleet.program("signet-agent"), "label", "--config", "west/agent.toml", *period)
        self.assertEqual((done.returncode, done.stderr), (0, ""))
        return done.stdout

    def restart_coordinator(self) -> None:
        self.fleet.coordinator.stop(signal.SIGKILL)
        self.fleet.serve()

    def await_first_fault(self) -> None:
        self.assertRegex(self.night(), r"run 1 is done, but has no model: no fault .*signet label")
        self.restart_coordinator()
        health = self.fleet.health()
        self.assertEqual((health["healthy"], health["problems"]), (True, []))
        self.assertIn("signet label", health["text"])
        self.assertEqual(self.fleet.models(), {})

    def mark_highest_alarm(self) -> None:
        self.night("odd")
        self.fleet.decisions("odd")
        said = self.fleet.signet("predict", self.fleet.model("west", "odd"), self.fleet.log("west") + "*", "--alarms")
        alarm = max(csv.DictReader(said.stdout.splitlines()), key=lambda row: float(row["score"]))
        self.assertLess(alarm["from"], MIDNIGHT.isoformat())
        self.assertGreater(alarm["to"], MIDNIGHT.isoformat())
        self.assertRegex(self.label(alarm["from"], alarm["to"], "clog"), r"(?s)marked \d+ rows.*  bar: .*job 'j'")

    def check_predictions(self, service: Service) -> None:
        def classes() -> list[str]:
            return [name for line in service.text().splitlines() for name in ("normal", "clog") if f",{name}," in line]

        wait_for("predictions", lambda: len(classes()) >= 40, 0.05)
        self.assertLessEqual(classes().count("clog"), 1)
        self.loggers["east"].is_clogged = True
        wait_for("the fault", lambda: classes()[-20:].count("clog") >= 19, 0.05)
        self.loggers["east"].stop()

    def correct_the_label(self) -> None:
        table = Path(self.fleet.log("west")).with_suffix(".labels")
        write(str(table), table.read_text().replace("clog", "blockage"))
        self.assertIn("the class 'clog' of 'west' is absent", self.night(code=12))
        problem, alarm = self.fleet.health()["problems"]
        self.assertEqual(alarm["problem"], "unanswered_alarms")
        self.assertIn("'clog' on 'east'", alarm["text"])  # Nobody has marked that one.
        self.assertRegex(problem["remedy"], "^A corrected label")
        self.assertEqual(self.fleet.signet(*problem["command"].split()[1:]).returncode, 0)
        self.assertEqual([one["problem"] for one in self.fleet.health()["problems"]], ["unanswered_alarms"])
        table.unlink()
        self.assertIn("no fault is marked", self.night(code=8))
        self.assertFalse(self.fleet.health()["healthy"])

    def test_a_marked_period_teaches_another_pump(self) -> None:
        self.begin()
        service = Service([self.fleet.program("signet-agent"), "predict", self.fleet.model("east"), "--config",
                           "east/agent.toml"], self.fleet.path(), self.fleet.path("logs", "predictions"))
        self.addCleanup(service.stop)
        self.await_first_fault()
        self.mark_highest_alarm()
        self.loggers["west"].rotate()
        for pump in "east", "west":
            self.fleet.switch_off(pump)
            with open(self.fleet.path(pump, "agent.toml"), "a", encoding="utf-8") as file:
                file.write('data.delete_old = "yes"\n')
            self.fleet.switch_on(pump)
        self.night("odd")
        self.night()
        self.assertEqual({model["state"] for model in self.fleet.decisions().values()}, {"current"})
        self.assertTrue(os.path.exists(self.fleet.log("west") + ".2"))
        self.assertFalse(os.path.exists(self.fleet.log("east") + ".1"))
        self.assertRegex(self.label(), r"clog +[4-9]\d\n")
        self.check_predictions(service)
        self.correct_the_label()


if __name__ == "__main__":
    sys.exit(main())
