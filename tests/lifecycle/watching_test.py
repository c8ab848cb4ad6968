#!/usr/bin/python3
"""The agents watch their machines, and the program of `notify` hears of it. No prediction service runs.

    tests/lifecycle/watching_test.py build/dev"""

import datetime
import os
import signal
import sys
from pathlib import Path
from typing import Any

from alarms_test import DAY
from laptop_test import LaptopCase
from processes import wait_for
from retraining_test import main

# It fails while the file "offline" exists.
NOTIFY = """notify = ["sh", "-c", "if test -e offline; then echo no network >&2; exit 6; fi; cat >>notified"]"""


class NotifiedCase(LaptopCase):
    moves_date = False

    def open(self, *boards: str, **options: Any) -> None:
        super().open(*boards, configuration=NOTIFY, moves_date=self.moves_date, **options)

    def begin_watching(self) -> None:
        self.begin()
        self.night()
        for board in self.pumps:
            self.await_watcher(board)

    def notified(self, start: str = "") -> list[str]:
        path = Path(self.fleet.path("notified"))
        return [line for line in path.read_text().splitlines() if line.startswith(start)] if path.exists() else []

    def await_notice(self, words: str) -> None:
        wait_for(f"a notice with '{words}'", lambda: any(words in line for line in self.notified()), 0.05)

    def await_clog(self, period: tuple[str, str]) -> None:
        """The model may miss the first rows."""
        def starts() -> list[str]:
            return [" ".join(line.split()[5:7]) for line in self.notified("Alarm on 'west': 'clog' ")]

        wait_for(f"a notice of {period}", lambda: any(period[0] <= start < period[1] for start in starts()), 0.05)

    def watchers(self, board: str) -> list[int]:
        agent = self.fleet.agents[board].starts[-1].pid
        return [int(pid) for task in Path(f"/proc/{agent}/task").iterdir()
                for pid in (task / "children").read_text().split()]

    def problems(self) -> dict[str, Any]:
        return {one["problem"]: one for one in self.fleet.health()["problems"] if one["needs_action"]}

    def answer_all(self) -> None:
        for alarm in self.board("west")["alarms"]:
            if not alarm["answered"]:
                self.paste(alarm["confirm"])


class Week(NotifiedCase):
    moves_date = True
    start = datetime.datetime.now().replace(second=0, microsecond=0) - datetime.timedelta(days=3)

    def live(self, minutes: int, state: str = "normal") -> tuple[str, str]:
        """The date moves with the rows, which the loggers write every ten minutes. The state is that of west."""
        assert self.fleet.calendar is not None
        start = str(self.west.time)
        for done in range(0, minutes, 10):
            count = min(10, minutes - done)
            self.fleet.calendar.pass_days(count / DAY)
            self.east.run(count)
            self.run_west(count, state)
        return start, str(self.west.time)

    def run_west(self, count: int, state: str) -> None:
        if state != "dead sensor":
            self.west.run(count, state)
            return
        rows = [row.split(",") for row in self.west.rows(count, "normal", self.west.time).splitlines(keepends=True)]
        with open(self.west.path, "a", encoding="utf-8") as log:
            log.writelines(",".join([time, flow, "", *rest]) for time, flow, _, *rest in rows)
        self.west.time += count * self.west.step

    def end_day(self) -> None:
        self.live(DAY - (self.west.time - self.start) // self.west.step % DAY)
        self.night()

    def test_each_fault_of_a_week_is_notified_once(self) -> None:
        self.begin_watching()
        self.end_day()
        self.assertEqual(self.notified(), [])

        self.live(600)
        clogs = []
        for _ in range(3):
            clogs.append(self.live(8, "clog"))
            self.await_clog(clogs[-1])
            self.live(12)
        self.end_day()

        self.live(300)
        self.fleet.switch_off("west")
        clogs.append(self.live(30, "clog"))
        self.live(120)
        self.fleet.switch_on("west")
        self.await_clog(clogs[-1])
        self.end_day()

        self.sleep()
        self.live(300)
        clogs.append(self.live(30, "clog"))
        self.live(300)
        self.fleet.serve()
        self.await_clog(clogs[-1])
        self.end_day()

        self.live(200, "dead sensor")
        self.await_notice("alarms may be missed on 'west' (its new rows lack readings")
        self.night()  # Neither a new model nor a restart hides it.
        self.fleet.switch_off("west")
        self.fleet.switch_on("west")
        wait_for("the watcher", lambda: self.causes("west") == ["no_rows"], 0.05)
        self.live(200, "dead sensor")
        for _ in range(3):
            self.end_day()
        self.assertEqual(list(self.problems()), ["unanswered_alarms"])
        self.assertEqual(len(self.await_alarms("west", len(clogs))), self.board("west")["unanswered"])
        self.answer_all()
        self.await_notice("The job 'j' is healthy again.")
        self.assertEqual(len(self.notified("Alarm on")), len(clogs), self.notified())
        self.assertEqual(sum("alarms may be missed" in line for line in self.notified()), 1, self.notified())


class Failures(NotifiedCase):
    def test_a_failed_delivery_is_shown_and_repeated_after_a_restart(self) -> None:
        self.begin_watching()
        self.assertEqual(self.fleet.signet("notify").returncode, 0)
        self.assertEqual(self.notified(), ["This is a trial message from Signet."])
        offline = Path(self.fleet.path("offline"))
        offline.touch()
        period = self.clog()
        wait_for("the failure", lambda: "cannot_notify" in self.problems(), 0.1)
        self.assertIn("sh ended with exit code 6: no network", self.problems()["cannot_notify"]["text"])
        trial = self.fleet.signet("notify")
        self.assertEqual((trial.returncode, "no network" in trial.stderr), (1, True), trial.stderr)
        self.sleep(signal.SIGKILL)
        offline.unlink()
        self.fleet.serve()
        self.await_clog(period)
        wait_for("the recovery", lambda: "cannot_notify" not in self.problems(), 0.1)
        self.assertEqual(len(self.notified("Alarm on")), 1)

    def test_a_watcher_that_keeps_failing_is_a_problem_and_misses_nothing(self) -> None:
        self.begin_watching()

        def fails_again() -> bool:
            for watcher in self.watchers("west"):
                os.kill(watcher, signal.SIGKILL)
            return self.causes("west") == ["failing"]

        wait_for("the third failure", fails_again, 0.05)
        self.assertIn("its watcher keeps failing", self.problems()["alarms_unknown"]["text"])
        self.await_clog(self.clog())
        wait_for("the recovery", lambda: list(self.problems()) == ["unanswered_alarms"], 0.2)

    def test_no_watcher_outlives_its_agent(self) -> None:
        self.begin_watching()
        watcher, = self.watchers("west")
        self.fleet.agents.pop("west").stop(signal.SIGKILL)

        def has_ended() -> bool:
            try:
                return Path(f"/proc/{watcher}/stat").read_text().split()[2] == "Z"
            except OSError:
                return True

        wait_for("the end of the watcher", has_ended, 0.1)


if __name__ == "__main__":
    sys.exit(main())
