"""The jobs of `signet init` neither diverge nor collapse, whatever their seed and number of rounds.

    tests/cli/stability_test.py build/dev/cli"""

import itertools
import math
import random
from typing import Any

from workbench import Workbench, main

ROWS, HOUR = 600, 3600
SEEDS = (1, 2, 3)


class Stability(Workbench):
    def write_boards(self, offsets: list[float], columns: int) -> None:
        """The columns x0, x1 ... and the target y follow one daily cycle. Each board has its own level."""
        draw = random.Random(1)
        for board, offset in enumerate(offsets):
            levels = [offset + math.sin(2 * math.pi * i / 24) + draw.gauss(0, 0.2) for i in range(ROWS)]
            self.write_table(f"boards/{board}.csv", ["time", *(f"x{c}" for c in range(columns)), "y"], (
                [1704067200 + HOUR * i, *(round((-1) ** c * level + draw.gauss(0, 0.1), 3) for c in range(columns)),
                 round(level ** 2, 3)] for i, level in enumerate(levels)))

    def stable_runs(self, *task: str) -> list[Any]:
        """Trains the job for this task with several lengths and seeds. The loss must never rise far above its start.
        Returns the results of the longest runs."""
        self.write("job.toml", self.signet("init", "boards/0.csv", *task).stdout)
        results = []
        for rounds, seed in itertools.product((10, 30, 100, 300), SEEDS):
            result = self.simulate("--boards", "boards", "--rounds", str(rounds), "--seed", str(seed), "--rows")
            self.assertFalse(result["diverged"], (rounds, seed))
            losses = [row["train_loss"] for row in result["rows"]]
            self.assertLess(max(losses), 4 * max(losses[:3]), (rounds, seed))
            results.append(result)
        return results[-len(SEEDS):]

    def check_anomalies(self) -> None:
        """A network whose units are dead has a constant output, and a loss of 1."""
        for result in self.stable_runs("--anomalies", "--ignore", "y"):
            self.assertLess(result["test_loss"], 0.5)

    def check_numbers(self, *task: str) -> None:
        for result in self.stable_runs(*task):
            self.assertLess(result["test_loss"], result["quality"]["trivial_loss"])

    def test_anomalies_of_one_board(self) -> None:
        self.write_boards([0], 2)
        self.check_anomalies()

    def test_anomalies_of_unequal_boards(self) -> None:
        self.write_boards([0, 3, -2], 3)
        self.check_anomalies()

    def test_anomalies_of_one_column(self) -> None:
        self.write_boards([0, 3], 1)
        self.check_anomalies()

    def test_a_target_of_unequal_boards(self) -> None:
        self.write_boards([0, 3], 1)
        self.check_numbers("--target", "y")

    def test_a_forecast_of_unequal_boards(self) -> None:
        self.write_boards([0, 3], 1)
        self.check_numbers("--forecast", "y", "--ahead", "6h")


if __name__ == "__main__":
    main()
