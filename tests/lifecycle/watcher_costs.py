#!/usr/bin/python3
"""Measures the time from a fault's rows to its notification, and what an idle watcher costs.

    tests/lifecycle/watcher_costs.py build/dev"""

import sys
import time
from pathlib import Path

from retraining_test import main
from watching_test import NotifiedCase

FAULTS, IDLE_S = 5, 40


def processor_ns(pid: int) -> int:
    return sum(int((task / "schedstat").read_text().split()[0]) for task in Path(f"/proc/{pid}/task").iterdir())


class Costs(NotifiedCase):
    def test_costs(self) -> None:
        self.begin_watching()
        for fault in range(FAULTS):
            self.west.run(40)
            time.sleep(1 + fault / FAULTS)  # The agent looks once a second.
            period, start = self.west.run(4, "clog"), time.monotonic()
            self.await_clog(period)
            print(f"notified after {time.monotonic() - start:.1f} s")
        watcher, = self.watchers("west")
        before = processor_ns(watcher)
        time.sleep(IDLE_S)
        print(f"idle: {(processor_ns(watcher) - before) / (IDLE_S * 1e7):.3f} % of a core")
        status = Path(f"/proc/{watcher}/status").read_text().splitlines()
        print("private memory:", *next(line.split()[1:] for line in status if line.startswith("RssAnon:")))


if __name__ == "__main__":
    sys.exit(main())
