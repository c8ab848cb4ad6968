#!/usr/bin/python3
"""Thirty boards are each off one night in ten, and one dies. Their models stay new, and the owner is told.

    tests/lifecycle/flaky_fleet_test.py build/dev [--nights 40] [--seed 2]

With --stalls, all boards are on instead, and each link stalls for 3 to 15 s about every five minutes."""

import argparse
import os
import random
import re
import sys
import tempfile
import threading
import time

from lifecycle_test import become_ordinary_user, copy_programs
from nights_referee import FOUND
from nights_world import HEADER, recalls_of, rows
from processes import Proxy, require
from retrained_fleet import RetrainedFleet, write

BOARDS = [f"pump{number:02}" for number in range(30)]
DYING, DEATH_NIGHT, BEHIND_MAX = BOARDS[7], 2, 8
QUICK = "round.wait_s = 6\nround.silence_s = 6\nround.deadline_min_s = 30\nstop.rounds = 150\n"


def begin(fleet, keys=QUICK):
    os.mkdir(fleet.path("boards"))
    for number, board in enumerate(BOARDS):
        log = HEADER + rows(400, board, "normal", "clog" if board == DYING else ("bearing", "dry")[number % 2])
        for path in fleet.log(board), fleet.path("boards", board + ".csv"):
            write(path, log)
    job = fleet.signet("init", "boards", "--name", "j", "--label", "y").stdout
    write(fleet.path("job.toml"), keys + re.sub(r"stop.rounds.*\n", "", job))
    fleet.serve()


def check_faults(fleet, board, has_clog):
    """Only one board has seen a clog, so only the models of runs with that board can find it."""
    recalls = recalls_of(fleet, fleet.model(board))
    require(all(recalls[fault] >= FOUND for fault in ["bearing", "dry"] + ["clog"] * has_clog),
            f"the model of {board} misses a fault: {recalls}")


def keep_stalling(link, dice, stalls):
    while True:
        time.sleep(dice.expovariate(1 / 300))
        link.is_up.clear()
        stalls.append(link)
        time.sleep(dice.uniform(3, 15))
        link.is_up.set()


def play_stalls(fleet, nights, dice):
    begin(fleet, "stop.rounds = 200\n")
    fleet.limit_s, stalls = 600, []
    for board in BOARDS:
        fleet.links.append(Proxy(fleet.port, delay_s=0.05))
        fleet.switch_on(board, options=("--coordinator", fleet.links[-1].address))
    for link in fleet.links:
        threading.Thread(target=keep_stalling, args=(link, random.Random(dice.random()), stalls), daemon=True).start()
    for _ in range(nights):
        done = fleet.signet("start", "job.toml", "--wait")
        require(done.returncode == 0 and "missed" not in done.stdout, done.stdout + done.stderr)
    print(f"{nights} models despite {len(stalls)} stalls")


def play(fleet, nights, dice):
    begin(fleet)
    last_with_dying, offers = "", 0
    for night in range(nights):
        off = {board for board in BOARDS if night > 0 and dice.random() < 0.1}
        off |= {DYING} if night >= DEATH_NIGHT else set()
        for board in BOARDS:
            if (board in fleet.agents) == (board in off):
                fleet.switch_off(board) if board in off else fleet.switch_on(board)
        fleet.await_boards()
        done = fleet.signet("start", "job.toml", "--wait")
        require(done.returncode in (0, 12), done.stdout + done.stderr)
        offers += done.returncode == 0
        if done.returncode == 0 and DYING not in off:
            last_with_dying = str(night + 1)
        require(not off or f"the run lacked '{min(off)}'" in done.stdout, f"the absence is not named: {done.stdout}")
        models = fleet.decisions()
        for board, model in models.items():
            # A board may keep a model that is better than the offered one.
            behind = night + 1 - int(model["offered" if model["state"] == "declined" else "id"])
            require(behind <= BEHIND_MAX, f"in night {night}, the model of {board} is {behind} nights behind")
            if done.returncode == 0:
                check_faults(fleet, board, int(model["id"]) <= int(last_with_dying))
        if done.returncode == 0:
            lacking = [name for one in fleet.health()["problems"] if one["problem"] == "not_in_model"
                       for name in one["boards"]]
            require(off <= set(lacking), f"in night {night}, the health line names only {lacking}")
        fleet.calendar.pass_days(1)
    kept = [run["id"] for run in fleet.ask("runs")["runs"]]
    require(last_with_dying in kept and len(kept) < nights - 2, f"the runs {kept} are kept")
    print(f"{offers} models in {nights} nights")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs")
    parser.add_argument("--nights", type=int, default=BEHIND_MAX + 2)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--stalls", action="store_true")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="signet-flaky-") as folder:
        copy_programs(options.programs, folder)
        become_ordinary_user(folder)
        fleet = RetrainedFleet(folder, os.path.join(folder, "fleet"), "keep_runs = 2", command=("serve",),
                               moves_date=True)
        try:
            (play_stalls if options.stalls else play)(fleet, options.nights, random.Random(options.seed))
        finally:
            fleet.close()


if __name__ == "__main__":
    sys.exit(main())
