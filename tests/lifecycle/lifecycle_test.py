#!/usr/bin/python3
"""Life cycles of a fleet with real processes, which run as an ordinary user with keys.

A seed draws a job, one or two boards and a sequence of events (plan.py, events.py). After each event the test checks
that no file of the user and no model was lost (rules.py), and that each board votes again.

    tests/lifecycle/lifecycle_test.py build/dev                        the seeds of ctest
    tests/lifecycle/lifecycle_test.py build/dev --seeds 0-499 --jobs 8
    tests/lifecycle/lifecycle_test.py build/dev --seeds 17 --keep      keeps the folder of a failed seed

The first argument is a build folder, or a folder with the three programs. A seed fixes the data and the events, but
not the rounds in which they occur."""

import argparse
import os
import shutil
import sys
import tempfile
import traceback
import unittest
from concurrent.futures import ThreadPoolExecutor

import events
import plan
import rules
from fleet import Fleet

USUAL_SEEDS = range(32)
PROGRAMS = {"signet": "cli", "signet-agent": "agent", "signet-coordinator": "coordinator"}
NOBODY = 65534


def play(seed: int, folder: str) -> None:
    drawn = plan.draw(seed)
    with Fleet(drawn, os.path.join(folder, str(seed)), folder) as fleet:
        done = ["begin"]
        try:
            fleet.begin()
            for event in drawn.events:
                done.append(event)
                getattr(events, event)(fleet)
                fleet.await_votes()
                rules.check(fleet)
            done.append("finish")
            events.finish(fleet)
        except Exception as error:
            where = "" if isinstance(error, AssertionError) else traceback.format_exc()
            story = f"{where}after {', '.join(done)}\n{drawn}\n{fleet.story()}"
            raise AssertionError(f"seed {seed}: {error}\n{story}") from None
    shutil.rmtree(fleet.folder)


class LifeCycle(unittest.TestCase):
    options: argparse.Namespace
    folder: str

    def test_no_event_loses_a_file_or_stops_a_board(self) -> None:
        with ThreadPoolExecutor(self.options.jobs) as pool:
            for seed, played in [(seed, pool.submit(play, seed, self.folder)) for seed in self.options.seeds]:
                with self.subTest(seed=seed):
                    if error := played.exception():
                        self.fail(str(error))

    def test_the_usual_seeds_draw_every_event_and_every_choice(self) -> None:
        plans = [plan.draw(seed) for seed in USUAL_SEEDS]
        self.assertEqual({event for drawn in plans for event in drawn.events}, set(plan.EVENTS))
        for key, values in plan.JOB_CHOICES.items():
            self.assertEqual({getattr(drawn.job, key) for drawn in plans}, set(values), key)
        for key, values in plan.BOARD_CHOICES.items():
            self.assertEqual({getattr(board, key) for drawn in plans for board in drawn.boards}, set(values), key)


def seed_range(text: str) -> range:
    first, _, last = text.partition("-")
    return range(int(first), int(last or first) + 1)


def copy_programs(source: str, folder: str) -> None:
    """The ordinary user may have no access to the build folder."""
    for name, part in PROGRAMS.items():
        found = shutil.which(name, path=os.pathsep.join([os.path.join(source, part), source]))
        if found is None:
            sys.exit(f"{source} has no {name}: build it, or name another folder")
        os.chmod(shutil.copy(found, folder), 0o755)


def become_ordinary_user(folder: str) -> None:
    if os.getuid() == 0:
        os.chown(folder, NOBODY, NOBODY)
        os.setgroups([])
        os.setgid(NOBODY)
        os.setuid(NOBODY)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs")
    parser.add_argument("--seeds", type=seed_range, default=USUAL_SEEDS, help="N or FIRST-LAST")
    parser.add_argument("--jobs", type=int, default=8, help="seeds at a time; they mostly wait")
    parser.add_argument("--keep", action="store_true")
    LifeCycle.options = options = parser.parse_args()
    LifeCycle.folder = folder = tempfile.mkdtemp(prefix="signet-life-")
    try:
        copy_programs(options.programs, folder)
        become_ordinary_user(folder)
        return 0 if unittest.main(argv=sys.argv[:1], exit=False).result.wasSuccessful() else 1
    finally:
        if options.keep:
            print(f"the folders of failed seeds, if any, are in {folder}")
        else:
            shutil.rmtree(folder)


if __name__ == "__main__":
    sys.exit(main())
