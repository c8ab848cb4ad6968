#!/usr/bin/python3
"""Retrains a fleet of real processes every week, with seeded faults, and checks that no board's predictions get worse.

    tests/lifecycle/year_test.py build/dev                          the short form, and that it can fail
    tests/lifecycle/year_test.py build/dev --seeds 1-20 --weeks 52  a year for each seed"""

import argparse
import collections
import os
import random
import re
import shutil
import signal
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor

from lifecycle_test import become_ordinary_user, copy_programs, seed_range
from processes import Daemon, require, wait_for
from retrained_fleet import RetrainedFleet, content, labels, write
from year_world import FILES_KEPT, KINDS, World, write_log, write_logs

EVENTS = ("broken week", "broken logs", "liars", "stop", "kills", "away", "new board")
NO_COORDINATOR, FAILED, STOPPED, USELESS = 6, 8, 10, 12
BOARDS_MAX = 5
# An error is clearly above another one by this factor, plus this much: 3 % of wrong classes, or a fifth of the noise.
FACTOR, MARGIN = 1.25, 0.03
# Broken labels blur the comparison, as long as the board's logs have them.
FACTOR_WITH_BROKEN_LABELS = 1.5
WORSE = "has got worse"


class Year:
    def __init__(self, programs, seed, weeks, compares):
        self.dice = random.Random(seed)
        self.world = World(KINDS[seed % len(KINDS)], seed)
        self.fleet = RetrainedFleet(programs, tempfile.mkdtemp(prefix=f"seed-{seed}-", dir=programs), "keep_runs = 3",
                                    command=("serve",))
        self.weeks, self.compares = weeks, compares
        self.history = {}  # the rows of each board, by week
        self.in_use = {}  # the content of each board's model after the last week
        self.broken_until = collections.Counter()  # the last week in which its logs have broken labels
        self.counts = collections.Counter()
        self.worst_ratio = 0.0
        self.run_s = 1.0
        self.week = 0

    def plan(self):
        """Each event occurs. The weeks after the lasting change are quiet, so that its model must come into use."""
        quiet = FILES_KEPT + 2
        count = self.weeks - quiet - 1
        events = list(EVENTS) + [self.dice.choice(EVENTS + ("",) * 5) for _ in range(count - len(EVENTS))]
        self.dice.shuffle(events)
        at = self.dice.randrange(count // 2, count + 1)
        return [""] + events[:at] + ["change"] + [""] * (quiet - 2) + ["settled"] + events[at:]

    def play(self):
        self.fleet.serve()
        write(self.fleet.path("job.toml"), self.world.job())
        for board in "abc":
            self.history[board] = [self.world.rows(board, week) for week in range(FILES_KEPT)]
        before_change = {}
        for self.week, event in enumerate(self.plan(), FILES_KEPT):
            if event == "change":
                before_change = {board: self.error(board, self.fleet.model(board)) for board in self.fleet.agents}
            self.world.drift(event == "change")
            self.prepare(event)
            self.train(event)
            self.check_models(event)
            for board, earlier in before_change.items() if event == "settled" else ():
                error = self.error(board, self.fleet.model(board))
                require(error < 1.5 * earlier + MARGIN, f"{board} has not followed the change: {error} after {earlier}")
        require(len(self.fleet.ask("runs")["runs"]) <= 3 + 2 + BOARDS_MAX, "old runs were not deleted")

    def prepare(self, event):
        if event == "new board" and len(self.history) < BOARDS_MAX:
            board = f"new{len(self.history)}"
            self.history[board] = [self.world.rows(board, week) for week in range(self.week - 2, self.week)]
        boards = sorted(self.history)
        broken = self.dice.sample(boards, len(boards) - 1)
        for board, weeks in self.history.items():
            weeks.append(self.world.rows(board, self.week, broken=event == "broken week" and board in broken))
            del weeks[:-FILES_KEPT]
            if event == "broken week" and board in broken:
                self.broken_until[board] = self.week + FILES_KEPT - 1
            if event == "broken logs" and board in broken:  # They are repaired a week later.
                weeks = [self.world.rows(board, self.week - back, broken=True) for back in range(len(weeks))][::-1]
            write_logs(self.fleet.log(board), weeks, 1 + self.week % 2)
        away = self.dice.choice(boards) if event == "away" else ""
        for board in boards:
            if board == away and board in self.fleet.agents:
                self.fleet.switch_off(board)
            elif board != away and board not in self.fleet.agents:
                self.fleet.switch_on(board)
        self.fleet.await_boards()

    def train(self, event):
        begun = time.monotonic()
        liars = self.start_liars() if event == "liars" else []
        job = "complete.toml" if liars else "job.toml"
        options = ["--agents", str(len(self.fleet.agents) + len(liars))] if liars else []
        if event == "stop":
            options = ["--rounds", "100000000"]
        with self.fleet.begin("start", job, "--wait", "--timeout-s", "10", "--seed", str(self.week), *options) as run:
            if event == "stop":
                wait_for("rounds", lambda: self.fleet.ask("status")["state"] == "collecting", 0.02)
                self.fleet.ask("stop")
            if event == "kills":
                self.kill_at_random()
            _, errors = run.communicate(timeout=300)
        for liar in liars:
            liar.end(signal.SIGKILL)
        allowed = {"stop": [STOPPED], "kills": [0, NO_COORDINATOR]}.get(event, [0, USELESS, FAILED])
        require(run.returncode in allowed + [USELESS], f"the run ended with {run.returncode}: {errors}")
        self.fleet.await_coordinator()
        wait_for("the end", lambda: self.fleet.ask("status")["state"] in ("done", "failed", "stopped"), 0.05)
        self.counts["good runs" if run.returncode == 0 else "other runs"] += 1
        if not event:
            self.run_s = time.monotonic() - begun
        if run.returncode == 0 and not self.compares:
            self.fleet.ask("deploy", self.fleet.ask("status")["id"], "--force")
        if event == "stop":  # The agents of a stopped run do not end, and are not idle before their next hello.
            for agent in self.fleet.agents.values():
                agent.kill()

    def start_liars(self):
        """Up to one fewer than the honest boards. They need a job without open sizes."""
        last = [run["id"] for run in self.fleet.ask("runs")["runs"] if run["round"] > 0][-1]
        job = self.fleet.signet("runs", last, "--job").stdout
        write(self.fleet.path("complete.toml"), re.sub(r"stop.rounds = \d+", "stop.rounds = 200", job))
        return [Daemon([self.fleet.program("lying_agent"), "reverse", f"liar{number}", self.fleet.address,
                        self.fleet.log("a"), "0/1"], self.fleet.path("logs"),
                       self.fleet.path("logs", f"liar{number}.log"))
                for number in range(self.dice.randrange(1, len(self.fleet.agents)))]

    def kill_at_random(self):
        """Until after the run's usual end, so that some kills hit the offer and the swap."""
        services = [self.fleet.coordinator, *self.fleet.agents.values()]
        timers = [threading.Timer(self.dice.uniform(0, 1.2) * self.run_s, self.dice.choice(services).kill)
                  for _ in range(3)]
        for timer in timers:
            timer.start()
        for timer in timers:
            timer.join()

    def error(self, board, model):
        """On the rows that follow, which no model has seen."""
        rows = self.fleet.path("next.csv")
        write_log(rows, self.world.rows(board, self.week + 1, weeks=4))
        result = self.fleet.ask("evaluate", model, rows)
        return 1 - result["accuracy"] if self.world.kind == "classifier" else result["mean_error"]

    def check_models(self, event):
        self.fleet.await_boards()
        for board, decision in self.fleet.decisions().items():
            require(decision["state"] in ("current", "declined"), f"{board}: {decision}")
            model, replaced = self.fleet.model(board), self.fleet.path("replaced.safetensors")
            require(labels(model)["run"] == decision["run"], f"{board} reports another model than it has")
            require(content(self.fleet.path(board, "model.safetensors")) == content(model), f"{board} has two models")
            earlier, self.in_use[board] = self.in_use.get(board), content(model)
            self.counts["kept" if earlier == self.in_use[board] else "replaced"] += 1
            if earlier == self.in_use[board]:
                continue
            error = self.error(board, model)  # It also shows that the file is whole.
            if earlier is None:
                continue
            with open(replaced, "wb") as file:
                file.write(earlier)
            before = self.error(board, replaced)
            self.worst_ratio = max(self.worst_ratio, (error - MARGIN) / max(before, 1e-9))
            factor = FACTOR if self.week > self.broken_until[board] else FACTOR_WITH_BROKEN_LABELS
            require(error <= factor * before + MARGIN,
                    f"{board} {WORSE} in a week of '{event}': its error is {error:.3f} after {before:.3f}")


def play(programs, seed, weeks, compares):
    """Returns the complaint, or "" if the seed passes."""
    year = Year(programs, seed, weeks, compares)
    complaint = ""
    try:
        year.play()
    except AssertionError as error:
        complaint = f"week {year.week - FILES_KEPT + 1}: {error}"
    finally:
        year.fleet.close()
    counts = ", ".join(f"{count} {what}" for what, count in sorted(year.counts.items()))
    print(f"seed {seed}, {year.world.kind}{'' if compares else ', without the comparison'}: {counts}; "
          f"worst ratio {year.worst_ratio:.2f}; {complaint or 'passed'}", flush=True)
    if not complaint:
        shutil.rmtree(year.fleet.folder)
    return complaint


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs")
    parser.add_argument("--seeds", type=seed_range, help="N or FIRST-LAST")
    parser.add_argument("--weeks", type=int, default=14, help="at least 14")
    parser.add_argument("--without-comparison", action="store_true", help="force each good run's model on the boards")
    parser.add_argument("--jobs", type=int, default=4, help="seeds at a time")
    parser.add_argument("--keep", action="store_true", help="keep the folders of failed seeds")
    options = parser.parse_args()
    cases = [(seed, not options.without_comparison) for seed in options.seeds or (1, 2, 3)]
    must_fail = [] if options.seeds else [(1, False)]
    folder = tempfile.mkdtemp(prefix="signet-year-")
    try:
        copy_programs(options.programs, folder)
        os.chmod(shutil.copy(os.path.join(options.programs, "tests", "faults", "lying_agent"), folder), 0o755)
        become_ordinary_user(folder)
        with ThreadPoolExecutor(options.jobs) as pool:
            complaints = list(pool.map(lambda case: play(folder, case[0], options.weeks, case[1]), cases + must_fail))
    finally:
        if options.keep:
            print(f"the folders of failed seeds are in {folder}")
        else:
            shutil.rmtree(folder)
    return 0 if not any(complaints[:len(cases)]) and all(WORSE in one for one in complaints[len(cases):]) else 1


if __name__ == "__main__":
    sys.exit(main())
