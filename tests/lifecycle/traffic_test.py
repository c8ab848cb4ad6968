#!/usr/bin/python3
"""The traffic that a run reports is that on the boards' links, and stays with the run.

    tests/lifecycle/traffic_test.py build/dev"""

import json
import re
import signal
import sys
from typing import Any

from processes import wait_for
from retrained_fleet import labels, write
from retraining_test import REGRESSION, FleetCase, main, rows

# Boards download the final model, because their own files have other local layers.
WIDE = {"model.layers": '[{ type = "dense", units = 4000 }, { type = "relu" }, '
                        '{ type = "dense", trainable = "local" }]',
        "stop.rounds": "12", "round.agents": "2"}
PARAMETERS = 24_003


def traffic(answer: Any) -> dict[str, int]:
    return {way: answer[f"bytes_{way}_per_agent"] for way in ("up", "down")}


class Traffic(FleetCase):
    command = ("serve",)

    def setUp(self) -> None:
        self.open("a", "b")
        for board in "ab":
            self.fleet.restart(board, delay_s=0.001)
        self.fleet.await_boards()
        self.before = self.counted()

    def counted(self) -> dict[str, float]:
        return {way: sum(link.bytes[way] for link in self.fleet.links) / 2 for way in ("up", "down")}

    def check_links(self, reported: dict[str, int]) -> None:
        """The links also carry handshakes, and the hellos before a run has opened."""
        for way, now in self.counted().items():
            self.assertLessEqual(reported[way], now - self.before[way], way)
            self.assertGreater(reported[way], now - self.before[way] - 3000, way)

    def test_all_commands_give_the_traffic_with_the_download_of_the_model(self) -> None:
        self.write_job(WIDE)
        reported = traffic(self.fleet.ask("start", "job.toml", "--wait"))
        self.check_links(reported)
        self.assertGreater(reported["down"] - reported["up"], 4 * PARAMETERS)
        self.assertEqual(traffic(self.fleet.ask("status")), reported)
        self.assertEqual(traffic(self.fleet.ask("runs")["runs"][0]), reported)
        total = f"{sum(reported.values()) / 1000:.1f} kB"
        for command in ["status"], ["runs"], ["runs", "1"]:
            self.assertIn(total, self.fleet.signet(*command).stdout)
        self.fleet.coordinator.stop(signal.SIGKILL)
        self.assertEqual(traffic(json.loads(self.fleet.signet("runs", "1", "--json").stdout)["runs"][0]), reported)

    def test_an_earlier_best_round_is_not_downloaded(self) -> None:
        for board in "ab":
            write(self.fleet.log(board), rows(150, board))
        # At this high rate, the last model is seldom the best one.
        self.write_job(WIDE, REGRESSION, {
            "model.layers": '[{ type = "dense", units = 8000 }, { type = "relu" }, { type = "dense" }]',
            "data.features": '["u"]', "training.adapt": '"yes"', "evaluate.every": "2", "stop.rounds": "40",
            "rate.controller": '"fixed"', "rate.value": "0.002"})
        early_runs = 0
        for seed in range(1, 7):
            run = self.fleet.signet("start", "job.toml", "--wait", "--seed", str(seed))
            if run.returncode != 0 or labels(self.fleet.path("runs", str(seed), "offered"))["round"] == "40":
                continue
            early_runs += 1
            reported = traffic(self.fleet.ask("status"))
            self.assertLess(reported["down"] - reported["up"], 2 * PARAMETERS, seed)
        self.assertGreater(early_runs, 0)

    def test_a_resumed_run_counts_on(self) -> None:
        self.assertRegex(self.train(WIDE), r"its traffic was \S+ kB for each board \(\S+ kB sent, \S+ kB received\)")
        self.fleet.ask("resume", "--rounds", "24")
        wait_for("the end", lambda: self.fleet.ask("status").items() >= {"state": "done", "round": 24}.items(), 0.05)
        self.fleet.decisions()
        self.check_links(traffic(self.fleet.ask("status")))

    def test_init_foresees_the_traffic(self) -> None:
        done = self.fleet.signet("init", self.fleet.log("a"), "--label", "state", "--agents", "2", "--metered")
        write(self.fleet.path("job.toml"), done.stdout)
        foreseen = 1000 * float(re.findall(r"will cost each board about (\S+) kB", done.stderr)[0])
        reported = sum(traffic(self.fleet.ask("start", "job.toml", "--wait")).values())
        # The estimate also has the bytes of encryption and TCP/IP.
        self.assertLess(reported, foreseen)
        self.assertGreater(reported, foreseen / 2)


if __name__ == "__main__":
    sys.exit(main())
