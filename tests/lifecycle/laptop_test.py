#!/usr/bin/python3
"""The owner sees and answers alarms from the laptop, with real daemons.

    tests/lifecycle/laptop_test.py build/dev"""

import datetime
import glob
import os
import random
import shlex
import shutil
import signal
import sys
from typing import Any

from alarms_test import DAY, AlarmCase
from processes import wait_for
from retrained_fleet import content, write
from retraining_test import REFUSED, main

USAGE = 2


class LaptopCase(AlarmCase):
    keys = False

    def open(self, *boards: str, **options: Any) -> None:
        super().open(*boards, keys=self.keys, **options)

    def await_watcher(self, board: str, job: str = "j") -> None:
        wait_for("the watcher", lambda: self.fleet.models(job).get(board, {}).get("is_watched"), 0.05)

    def board(self, name: str) -> Any:
        return self.fleet.ask("alarms", name)["boards"][0]

    def causes(self, name: str) -> list[str]:
        return [silence["cause"] for silence in self.board(name)["silences"]]

    def await_alarms(self, name: str, count: int) -> Any:
        """Those that have ended, the oldest first."""
        def ended() -> Any:
            alarms = self.board(name)["alarms"]
            return len(alarms) >= count and not any(alarm["open"] for alarm in alarms) and alarms[::-1]

        alarms: Any = wait_for(f"{count} alarms of {name}", ended, 0.1)
        self.assertEqual(len(alarms), count, alarms)
        return alarms

    def await_saved(self, board: str, job: str, text: str) -> None:
        path = self.fleet.path(board, "live", f"model.{job}.alarms")
        wait_for("the alarm's file", lambda: os.path.exists(path) and text.encode() in content(path))

    def paste(self, command: str) -> None:
        words = shlex.split(command)
        self.assertEqual(words[:2], ["signet", "label"])
        done = self.fleet.signet(*words[1:])
        self.assertEqual(done.returncode, 0, done.stderr)

    def marks(self, board: str) -> list[tuple[str, str]]:
        return [(mark["class"], mark["state"]) for mark in self.fleet.ask("label", board)["marks"]]

    def mark(self, board: str, *words: str) -> Any:
        """Returns the newest mark once the board has answered."""
        self.fleet.ask("label", board, *words)
        wait_for("the board's answer", lambda: all(state != "waiting" for _, state in self.marks(board)), 0.05)
        return (self.fleet.ask("label", board)["marks"] or [None])[-1]

    def table(self, board: str) -> list[str]:
        path = self.fleet.path(board, "model.periods")
        return content(path).decode().splitlines()[1:] if os.path.exists(path) else []

    def sleep(self, how: signal.Signals = signal.SIGTERM) -> None:
        assert self.fleet.coordinator is not None
        self.fleet.coordinator.stop(how)

    def clog(self, minutes: int = 40) -> tuple[str, str]:
        """West has a clog between quiet hours. The rows arrive at once, so that one message tells of them."""
        log, self.west.path = self.west.path, self.fleet.path("new rows")
        write(self.west.path, "")
        self.west.run(60)
        period: tuple[str, str] = self.west.run(minutes, "clog")
        self.west.run(60)
        with open(log, "ab") as file:
            file.write(content(self.west.path))
        self.west.path = log
        return period

    def assert_covers(self, alarm: Any, period: tuple[str, str]) -> None:
        """The model may miss the first or last rows."""
        self.assertTrue(period[0] <= alarm["from"] < alarm["to"] <= period[1], (alarm, period))
        self.assertGreaterEqual(alarm["rows"], 30)


class Week(LaptopCase):
    def test_a_new_fault_on_one_board_is_named_by_another(self) -> None:
        self.begin()
        self.assertEqual(self.causes("west"), ["no_model"])
        self.night()
        write(self.fleet.path("odd.toml"), self.fleet.signet("init", "boards", "--name", "odd", "--anomalies").stdout)
        self.fleet.await_boards()
        self.assertEqual(self.fleet.signet("start", "odd.toml", "--wait").returncode, 0)
        self.fleet.decisions("odd")
        for board in self.pumps:
            self.await_watcher(board, "odd")
        self.assertEqual(self.fleet.signet("alarms").stdout, "no alarms were reported in the last 7 days\n")
        self.assertEqual(self.named("east", "leak", "leak"), 0)

        self.sleep()
        self.west.run(300)
        start, end = self.west.run(60, "leak")
        self.west.run(DAY - 360)
        self.east.run(DAY)
        self.await_saved("west", "odd", "amps")
        self.fleet.serve()
        alarm, = self.await_alarms("west", 1)
        self.assertTrue(start <= alarm["from"] < end <= alarm["to"], alarm)
        self.assertLessEqual({"bar", "amps"}, set(alarm["columns"]))
        self.assertEqual((alarm["job"], alarm["class"], alarm["answered"]), ("odd", "", False))

        said = self.fleet.signet("alarms").stdout
        self.assertRegex(said, rf"1 alarm in the last 7 days, 1 unanswered\n.*\nwest +{alarm['from']} .*bar low")
        command = said.split("dismiss it:\n")[1].splitlines()[0].strip()
        self.assertEqual(command, alarm["confirm"])
        self.paste(command.removesuffix("fault") + "leak")
        self.night()
        self.assertEqual(self.marks("west"), [("leak", "taken")])
        self.assertEqual(self.board("west")["alarms"][0]["state"], "answered: leak")
        self.assertGreaterEqual(self.named("east", "leak", "leak"), 170)
        self.check_knowledge("after the leak")
        self.assertEqual(glob.glob(self.fleet.path("west", "data", "*.labels")), [])
        self.assertIn("model.periods: 1 period", self.label("west"))


class Groups(LaptopCase):
    def test_the_printed_command_marks_one_machine_of_a_log_in_utc(self) -> None:
        dice, names = random.Random(1), ("-a=1", "it's b")

        def rows(first: int, end: int, odd: range = range(0)) -> str:
            times = (datetime.datetime(2026, 1, 1) + datetime.timedelta(minutes=n) for n in range(first, end))
            return "".join(f"{time.isoformat()}Z,{name},{dice.gauss(10 + 12 * (n in odd and name == names[0]), 1):.2f},"
                           f"{dice.gauss(5, 1):.2f}\n" for n, time in enumerate(times, first) for name in names)

        self.open()
        self.add("west", text="time,pump,flow,bar\n" + rows(0, 2 * DAY))
        job = self.fleet.signet("init", self.fleet.log("west"), "--name", "j", "--anomalies", "--agents", "1").stdout
        self.assertIn('group = "pump"', job)
        write(self.fleet.path("job.toml"), job)
        self.night()
        self.await_watcher("west")
        with open(self.fleet.log("west"), "a", encoding="utf-8") as file:
            file.write(rows(2 * DAY, 2 * DAY + 300, range(2 * DAY + 60, 2 * DAY + 90)))
        alarm, = self.await_alarms("west", 1)
        self.assertEqual((alarm["group"], alarm["from"][:19], alarm["columns"][0]),
                         (names[0], "2026-01-03 01:00:00", "flow"))
        self.paste(alarm["confirm"])
        self.night()
        self.assertEqual(self.marks("west"), [("fault", "taken")])
        self.assertTrue(self.board("west")["alarms"][0]["answered"])
        self.assertRegex(self.fleet.agents["west"].text(), rf"periods: {alarm['rows']} rows left out")


class Restarts(LaptopCase):
    def test_no_alarm_is_lost_or_doubled(self) -> None:
        self.begin()
        self.night()
        periods = [self.clog()]
        self.await_alarms("west", 1)
        self.sleep()
        self.assertIn("1 alarm in the last 7 days", self.fleet.signet("alarms").stdout)
        shutil.copytree(self.fleet.path("signet.alarms"), self.fleet.path("backup"))
        self.fleet.serve()
        periods.append(self.clog())
        self.await_alarms("west", 2)

        self.sleep(signal.SIGKILL)
        shutil.rmtree(self.fleet.path("signet.alarms"))
        os.rename(self.fleet.path("backup"), self.fleet.path("signet.alarms"))
        self.fleet.agents["west"].kill()
        self.fleet.serve()
        self.night()  # The watcher reads the old rows again for the new model.
        periods.append(self.clog())
        for alarm, period in zip(self.await_alarms("west", 3), periods):
            self.assertEqual(alarm["class"], "clog")
            self.assert_covers(alarm, period)

        self.label("west", *periods[0], "clog")
        wait_for("the answer on the board", lambda: self.board("west")["unanswered"] == 2, 0.2)
        self.assertEqual(self.board("west")["alarms"][-1]["state"], "answered on the board")

    def test_marks_are_checked_corrected_withdrawn_and_sent_to_a_new_card(self) -> None:
        self.begin()
        start, end = self.clog()
        self.assertEqual(self.mark("west", start, end, "leak")["state"], "taken")
        self.assertEqual(self.mark("west", start, end, "clog")["state"], "taken")
        self.assertEqual(self.table("west"), [f"{start},{end},clog"])
        for words, reason in [(("2025-01-01 10:00", "2025-01-01 11:00", "clog"), "no rows"),
                              (("2026-01-02 10:00Z", "2026-01-02 11:00Z", "clog"), "another clock"),
                              (("2026-01-02 10:00", "", "leak"), "overlaps")]:
            mark = self.mark("west", *words)
            self.assertEqual(mark["state"], "refused")
            self.assertIn(reason, mark["reason"])
            self.assertRegex(self.fleet.signet("label", "west").stdout, "refused: .*" + reason)
            self.assertEqual(self.table("west"), [f"{start},{end},clog"])
            self.mark("west", words[0], "--withdraw")
        self.assertEqual(self.marks("west"), [("clog", "taken")])
        self.assertIn("overlaps", self.mark("east", "2026-01-01 14:30", "2026-01-01 16:00", "leak")["reason"])
        for code, complaint, typed in [(USAGE, "before it begins", ("west", end, start, "clog")),
                                       (USAGE, "FROM, TO and CLASS", ("west", start, end)),
                                       (REFUSED, "there is no board", ("south", start, end, "clog")),
                                       (REFUSED, "has this start", ("west", end, "--withdraw"))]:
            done = self.fleet.signet("label", *typed)
            self.assertEqual((done.returncode, complaint in done.stderr), (code, True), done.stderr)

        self.fleet.switch_off("west")
        self.fleet.ask("label", "west", "2026-01-02 10:00", "2026-01-02 11:00", "Normal")
        self.sleep(signal.SIGKILL)
        self.fleet.serve()
        self.assertEqual(self.marks("west"), [("clog", "taken"), ("Normal", "waiting")])
        for path in glob.glob(self.fleet.path("west", "model.*")):
            os.remove(path)
        self.fleet.switch_on("west")
        wait_for("both marks", lambda: len(self.table("west")) == 2)
        self.assertEqual(self.table("west"), [f"{start},{end},clog", "2026-01-02 10:00:00,2026-01-02 11:00:00,normal"])

        # The owner's own table wins, so that the log stays readable.
        write(self.fleet.path("west", "data", "log.labels"), f"from,to,label\n{start},{end},flush\n")
        self.night()
        self.assertEqual(self.marks("west"), [("clog", "refused"), ("Normal", "taken")])
        self.mark("west", "2026-01-02 10:00", "--withdraw")
        self.assertIn("data.group", self.mark("west", "2026-01-02 10:00", "", "leak", "--group", "bar=1")["reason"])
        self.assertEqual(self.table("west"), [])

    def test_a_board_with_a_privacy_limit_sends_no_alarm_and_takes_no_mark(self) -> None:
        self.begin()
        self.night()
        self.sleep()
        period = self.clog()
        self.await_saved("west", "j", "clog")
        self.fleet.switch_off("west")
        self.fleet.serve()
        with open(self.fleet.path("west", "agent.toml"), "a", encoding="utf-8") as file:
            file.write("privacy.epsilon_max = 5\n")
        self.fleet.switch_on("west")
        for words in period, ("2025-01-01", "2025-01-02"):
            self.assertIn("privacy limit", self.mark("west", *words, "clog")["reason"])
        self.assertEqual((self.causes("west"), self.board("west")["total"]), (["privacy_limit"], 0))
        self.assertEqual(self.table("west"), [])


class Keys(LaptopCase):
    keys = True

    def test_alarms_and_marks_follow_a_new_name_and_only_marks_outlast_the_key(self) -> None:
        self.begin()
        self.night()
        self.await_watcher("west")
        self.clog()
        alarm, = self.await_alarms("west", 1)
        self.paste(alarm["dismiss"])
        os.chmod(self.fleet.path("signet.alarms"), 0o500)  # Like a full disk, this lets no file be saved.
        refused = self.fleet.signet("rename", "west", "garden")
        self.assertNotEqual(refused.returncode, 0)
        self.assertEqual([board["name"] for board in self.fleet.ask("alarms")["boards"]], ["east", "west"])
        os.chmod(self.fleet.path("signet.alarms"), 0o700)
        self.fleet.ask("rename", "west", "garden")
        wait_for("the mark", lambda: self.marks("garden") == [("normal", "taken")], 0.05)
        self.assertEqual([one["state"] for one in self.board("garden")["alarms"]], ["answered: normal"])

        def saved() -> list[str]:
            """If a write was under way at the chmod above, its temporary file could not be deleted."""
            names = os.listdir(self.fleet.path("signet.alarms"))
            return sorted(name.split(".")[0] for name in names if name.endswith(".alarms"))

        wait_for("the renamed file", lambda: saved() == ["east", "garden"])
        self.fleet.ask("revoke", "garden")
        self.assertEqual([board["name"] for board in self.fleet.ask("alarms")["boards"]], ["east"])

        self.fleet.switch_off("west")
        shutil.copy(self.west.path, self.fleet.log("garden"))
        self.fleet.switch_on("garden")
        wait_for("the mark on the new card", lambda: self.table("garden"))
        self.assertEqual(self.table("garden"), [f"{alarm['from']},{alarm['to']},normal"])
        self.assertEqual(self.board("garden")["total"], 0)


if __name__ == "__main__":
    sys.exit(main())
