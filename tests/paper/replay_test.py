"""./dev paper replay on a made-up history, whose best possible error is known.

    tests/paper/replay_test.py build/dev"""

import argparse
import math
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "tools" / "paper"))
try:
    import numpy as np
    import pandas as pd
except ImportError:
    print("skipped: python3-pandas is not installed")
    sys.exit(4)

import replay  # noqa: E402

NOISE = 0.5


def write_boards(folder):
    folder.mkdir(parents=True)
    dice = np.random.default_rng(1)
    for board in "abc":
        wind = dice.normal(size=1700)
        pd.DataFrame({"time": pd.date_range("2025-01-01", periods=len(wind), freq="60min"), "wind": wind,
                      "NO2": 20 + 5 * wind + dice.normal(0, NOISE, len(wind))}).to_csv(folder / f"{board}.csv",
                                                                                       index=False)


def night(spoil, *errors):
    return {"night": replay.SPOILED_NIGHT, "spoil": spoil, "healthy": True,
            "boards": [{"error": error, "is_fresh": error < 2, "is_held": False} for error in errors]}


class Replay(unittest.TestCase):
    def test_the_models_in_use_are_scored_on_the_following_rows(self):
        replay.ROUNDS_MAX = 200
        with tempfile.TemporaryDirectory() as folder:
            write_boards(Path(folder, "site-no2", "boards"))
            options = argparse.Namespace(folder=folder, out=folder)
            figures = replay.figures_of([replay.play(Path(sys.argv[1]).resolve(), "site-no2", 1, options)])
        self.assertAlmostEqual(figures["error"] / (NOISE * math.sqrt(2 / math.pi)), 1.1, delta=0.15)
        self.assertEqual([figures[key] for key in ("fresh", "held", "clean", "spoiled", "disasters")],
                         [1, 0, 7, 6, 0])

    def test_a_spoiled_board_is_not_hidden_by_the_others(self):
        figures = replay.figures_of([[night("", 0, 1, 3), night("stuck", 2, 1, 3), night("tenfold", 0, 1, 6),
                                      night("all shuffled", 1, 1, 3)]])
        self.assertEqual([figures[key] for key in ("worse", "disasters", "fresh")], [2, 1, 2 / 3])


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
