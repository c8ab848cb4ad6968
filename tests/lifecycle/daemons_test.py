#!/usr/bin/python3
"""Both daemons under `serve`, in a course that is short enough for the sanitizers.

    tests/lifecycle/daemons_test.py build/asan"""

import sys

from processes import wait_for
from retrained_fleet import write
from retraining_test import ENDLESS, FleetCase, main, rows

NIGHTLY = {"model.retrain": '"continue"', "training.adapt": '"yes"', "stop.early": '"yes"', "round.agents": "2"}


class Daemons(FleetCase):
    command = ("serve",)

    def end(self, service):
        """A service would hide a crash by starting the program again. Leaks show in the exit code."""
        service.stop()
        self.assertEqual(service.codes, [0], service.text()[-8000:])

    def await_rounds(self):
        first = self.fleet.ask("status")["round"]
        wait_for("rounds", lambda: self.fleet.ask("status")["round"] > first + 20, 0.1)

    def test_two_runs_an_offer_and_restarts(self):
        self.open("a", "b", keys=True)
        write(self.fleet.path("test.csv"), rows(500, "test"))
        self.train(NIGHTLY)
        self.train(NIGHTLY, options=("--data", "test.csv"))
        self.fleet.ask("deploy", "1", "--force")
        self.assertEqual(self.states(), {"a": ("current", "1"), "b": ("current", "1")})

        self.write_job(ENDLESS)
        self.fleet.ask("start", "job.toml")
        self.await_rounds()
        self.end(self.fleet.coordinator)
        self.fleet.serve()
        self.await_rounds()
        self.end(self.fleet.agents["b"])
        self.fleet.switch_on("b")
        self.await_rounds()
        self.fleet.ask("stop")

        self.fleet.ask("deploy", "2", "--force")
        self.assertEqual(self.states(), {"a": ("current", "2"), "b": ("current", "2")})
        for service in *self.fleet.agents.values(), self.fleet.coordinator:
            self.end(service)


if __name__ == "__main__":
    sys.exit(main())
