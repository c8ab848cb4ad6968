#!/usr/bin/python3
"""Boards keep a good model through a bad night, also those that cannot compare; with real processes.

    tests/lifecycle/bad_nights_test.py build/dev"""

import datetime
import random
import sys

from retrained_fleet import content, labels, write
from retraining_test import REGRESSION, SHORT_WAIT, USELESS, FleetCase, main

JOB = {**REGRESSION, "training.adapt": '"yes"'}


def readings(seed: str, spoiled: int = 0, factor: float = 1, count: int = 1500) -> str:
    """The level follows from u, except in the `spoiled` newest rows. A `factor` changes all rows."""
    dice = random.Random(seed)
    lines = ["u,level"]
    for row in range(count + spoiled):
        u = dice.uniform(1, 3)
        level = factor * 2 * u + dice.gauss(0, 0.1) if row < count else dice.uniform(0, 20)
        lines.append(f"{u:.4f},{level:.4f}")
    return "\n".join(lines) + "\n"


def flows(days: int, gusty_from: int) -> str:
    """Hourly readings, which become much harder to forecast on the day `gusty_from`."""
    dice, start = random.Random(4), datetime.datetime(2025, 5, 5)
    return "time,flow\n" + "".join(
        f"{start + datetime.timedelta(hours=hour)},{20 + dice.gauss(0, 3 if hour >= 24 * gusty_from else 0.2):.3f}\n"
        for hour in range(24 * days))


class NightsCase(FleetCase):
    command = ("serve",)

    def open_with(self, boards: str, moves_date: bool = False) -> None:
        self.open(moves_date=moves_date)
        for board in boards:
            self.add(board, text=readings(board))

    def problems(self) -> list[tuple[str, list[str]]]:
        return [(one["problem"], one["boards"]) for one in self.fleet.health()["problems"] if one["needs_action"]]


class Weeks(NightsCase):
    def test_a_board_with_spoiled_rows_keeps_its_model_until_they_are_repaired(self) -> None:
        self.open_with("abc", moves_date=True)
        self.train(JOB)
        good = content(self.fleet.model("a"))
        write(self.fleet.log("a"), readings("a", spoiled=200))
        for days in 0, 8, 400:
            self.fleet.calendar.pass_days(days)
            self.assertIn("a much worse night than the last good one: 'a'", self.train(JOB))
            self.assertIn(("worse_night", ["a"]), self.problems())
            self.assertEqual(content(self.fleet.model("a")), good)
            self.fleet.restart("a")
        write(self.fleet.log("a"), readings("a"))
        self.assertIn("its model is in use on 'a', 'b', 'c'", self.train(JOB))
        self.assertEqual(self.problems(), [])


class BadNights(NightsCase):
    def test_the_remedy_ends_a_hold_also_after_a_real_change(self) -> None:
        self.open_with("abc")
        self.train(JOB)
        for run, (board, log) in enumerate({"a": readings("a", spoiled=200),
                                            "b": readings("b", factor=1.5)}.items(), 2):
            write(self.fleet.log(board), log)
            self.train(JOB)
            self.assertEqual(self.states(), {**dict.fromkeys("abc", ("current", str(run))),
                                             board: ("declined", str(run - 1))})
            self.fleet.ask(*self.fleet.health()["problems"][0]["command"].split()[1:])
            self.assertEqual(self.states()[board], ("current", str(run)))
            self.assertEqual(self.problems(), [])

    def test_a_forecast_is_taken_although_its_newest_days_are_much_harder(self) -> None:
        self.open()
        self.add("a", text=flows(40, gusty_from=40))
        job = self.fleet.signet("init", self.fleet.log("a"), "--name", "j", "--forecast", "flow", "--ahead", "1h")
        write(self.fleet.path("job.toml"), job.stdout)
        errors = []
        for run, days in ("1", 40), ("2", 55):
            write(self.fleet.log("a"), flows(days, gusty_from=40))
            self.fleet.await_boards()
            self.fleet.signet("start", "job.toml", "--wait", "--agents", "1", "--rounds", "200")
            self.assertEqual(self.states(), {"a": ("current", run)})
            errors.append(float(labels(self.fleet.model("a"))["board_mean_error"]))
        self.assertGreater(errors[1], 8 * errors[0])
        self.assertEqual(self.problems(), [])

    def test_a_declined_run_is_not_good_and_reaches_no_board_that_cannot_compare(self) -> None:
        self.open_with("ab")
        self.add("blind", text="u\n1\n")
        job = {**REGRESSION, **SHORT_WAIT, "model.retrain": '"continue"'}
        self.train(job)
        self.train(job)
        self.assertEqual(self.states()["blind"], ("current", "2"))
        for board in "ab":
            write(self.fleet.log(board), readings(board, spoiled=200))
        self.assertIn("run 3 is done, but the boards have declined its model", self.train(job, code=USELESS))
        self.assertEqual(self.states(), dict.fromkeys(["a", "b", "blind"], ("declined", "2")))

        self.fleet.coordinator.stop()
        self.fleet.serve()
        self.assertRegex(self.fleet.health()["text"], r"\(run 2\); run 3 was declined by 'a', 'b'")
        self.assertEqual([run["good"] for run in self.fleet.ask("runs")["runs"]], [True, True, False])
        self.assertEqual([run["is_declined"] for run in self.fleet.ask("runs")["runs"]], [False, False, True])
        self.assertRegex(self.fleet.signet("runs").stdout, r"\n3 .* declined ")
        self.add("late", text="u\n1\n")
        self.assertEqual(self.await_state("late", "declined")["id"], "2")

        for board in "ab":
            write(self.fleet.log(board), readings(board))
        self.train(job)
        self.assertEqual([run["continued"] for run in self.fleet.ask("runs")["runs"]], ["", "1", "2", ""])
        self.assertEqual({state for state in self.states().values()}, {("current", "4")})
        self.refuses("add --force", "deploy", "3")
        self.fleet.ask("deploy", "3", "--force")
        self.assertEqual(self.states()["blind"], ("current", "3"))

    def test_without_held_out_samples_the_training_losses_of_two_nights_are_compared(self) -> None:
        self.open_with("a")
        job = {**REGRESSION, "evaluate.holdout": ""}
        self.train(job)
        self.train(job)
        write(self.fleet.log("a"), readings("a", spoiled=1500))
        self.assertIn("withheld: its training loss is far above that of the last good run",
                      self.train(job, code=USELESS))
        self.assertEqual(self.states(), {"a": ("current", "2")})
        self.fleet.ask("deploy", "3")
        self.train(job)


if __name__ == "__main__":
    sys.exit(main())
