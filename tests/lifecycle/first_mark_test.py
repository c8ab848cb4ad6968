#!/usr/bin/python3
"""A job for faults from its first run to its end, on logs that only the job can read.

    tests/lifecycle/first_mark_test.py build/dev"""

import datetime
import json
import os
import random
import signal
import sys
from pathlib import Path

from processes import wait_for
from retrained_fleet import write
from retraining_test import FleetCase, main

FROM, TO = "2026-03-02 14:05", "2026-03-02 14:40"
CLOG = range(1440 + 845, 1440 + 880)


def log_text(pump, level, clog=(), count=5 * 1440):
    """The time is in several columns, and a code stands for missing values."""
    draw, lines = random.Random(pump), ["year,month,day,hour,minute,flow,bar"]
    for row in range(count):
        time = datetime.datetime(2026, 3, 1) + datetime.timedelta(minutes=row)
        flow = "ERR" if row % 20 == 7 else f"{draw.gauss(level, 1):.2f}"
        lines.append(f"{time:%Y,%m,%d,%H,%M},{flow},{draw.gauss(level + 8 * (row in clog), 1):.2f}")
    return "\n".join(lines) + "\n"


class FirstMark(FleetCase):
    command = ("serve",)

    def night(self, code=0):
        self.fleet.await_boards()
        done = self.fleet.signet("start", "j.toml", "--wait")
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join(done.stdout.split())

    def on_west(self, *arguments):
        return self.fleet.execute("env", "STATE_DIRECTORY=" + self.fleet.path("west"),
                                  self.fleet.program("signet-agent"), *arguments, "--config", "west/agent.toml")

    def restart_coordinator(self):
        self.fleet.coordinator.stop(signal.SIGKILL)
        self.fleet.serve()

    def begin(self):
        self.open()
        os.mkdir(self.fleet.path("boards"))
        for pump, level, clog in ("east", 20, ()), ("west", 30, CLOG):
            for path in self.fleet.log(pump), self.fleet.path("boards", pump + ".csv"):
                write(path, log_text(pump, level, clog))
            self.fleet.switch_on(pump)
        job = self.fleet.signet("init", "boards", "--name", "j", "--faults").stdout
        write(self.fleet.path("j.toml"), job.replace("stop.rounds = 1500", "stop.rounds = 300"))
        self.table = Path(self.fleet.log("west")).with_suffix(".labels")

    def mark_with_the_wrong_year(self):
        self.table.write_text(f"from,to,label\n{FROM},{TO},clog\n".replace("2026", "2025"))
        said = self.night(code=8)
        self.assertIn("a period has no rows or a table of periods is not read on 'west'", said)
        self.assertNotIn("no fault is marked", said)
        self.assertIn(".labels:2: the period from 2025-03-02", self.fleet.agents["west"].text())
        [problem] = self.fleet.health()["problems"]
        self.assertIn("`sudo signet-agent label` there names the file", problem["remedy"])
        self.assertIn(".labels:2: the period has no rows", self.on_west("label").stderr)
        self.table.unlink()

    def mark_before_the_first_model(self):
        checks = json.loads(self.on_west("doctor", "--json").stdout)["checks"]
        self.assertEqual([check["level"] for check in checks if check["check"] == "data"], ["ok"])
        self.on_west("label", FROM, "", "clog")
        self.assertRegex(self.on_west("label", FROM, TO, "clog").stdout, r"(?s)marked 35 rows.*bar: .*job 'j' uses it")
        self.night()
        self.fleet.decisions()

    def add_a_board_with_a_broken_table(self):
        write(self.fleet.log("north"), log_text("north", 40))
        Path(self.fleet.log("north")).with_suffix(".labels").write_text("from,to,label\nyesterday,today,clog\n")
        self.fleet.switch_on("north", 'data.keep = 5000')
        self.assertEqual(self.fleet.signet("deploy", "3", "north").returncode, 0)
        wait_for("the model", lambda: os.path.exists(self.fleet.model("north")), 0.05)
        write(self.fleet.path("later.csv"), log_text("later", 40, range(100), 200))
        answers = self.fleet.signet("predict", self.fleet.model("north"), "later.csv").stdout.splitlines()[1:]
        self.assertGreaterEqual(sum("clog" in line for line in answers[:100]), 90)
        self.assertLessEqual(sum("clog" in line for line in answers[100:]), 1)
        self.fleet.switch_off("north")

    def remove_the_fault_and_the_job(self):
        self.table.unlink()
        self.assertIn("no fault is marked", self.night(code=8))
        self.restart_coordinator()
        self.fleet.await_boards()
        [problem] = [one for one in self.fleet.health()["problems"] if one["problem"] == "bad_run"]
        self.assertIn("signet label BOARD", problem["remedy"])
        self.assertNotIn("data.paths", problem["remedy"])
        self.fleet.switch_off("east")
        saved = [Path(self.fleet.path(pump, "model.j.job")) for pump in ("east", "west")]
        self.assertTrue(all(path.exists() for path in saved))
        self.assertEqual(self.fleet.signet(*problem["command"].split()[1:]).returncode, 0)
        self.fleet.switch_on("east")
        wait_for("the saved jobs to go", lambda: not any(path.exists() for path in saved), 0.05)

    def test_each_remedy_for_a_table_works(self):
        self.begin()
        self.assertIn("no fault is marked", self.night())
        self.mark_with_the_wrong_year()
        self.mark_before_the_first_model()
        self.add_a_board_with_a_broken_table()
        self.remove_the_fault_and_the_job()


if __name__ == "__main__":
    sys.exit(main())
