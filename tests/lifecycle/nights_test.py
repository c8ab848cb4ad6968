#!/usr/bin/python3
"""Real processes with keys live through nights on a calendar that moves, and an owner follows the printed commands.

Each seed draws its own mix of troubles, which last and overlap. Five rules must hold:

1. No board loses a fault that it knew, unless the owner was told or has accepted it.
2. Each wait ends, except those that docs/rules.md#a-board-was-absent lets last.
3. The named cause is the true one. A run that has failed or was interrupted may name none.
4. A job that needs attention has a remedy, whose command works.
5. After the troubles end, the job is healthy within three nights.

    tests/lifecycle/nights_test.py build/dev                    the seeds of ctest
    tests/lifecycle/nights_test.py build/dev --fresh 200        draws so many seeds, and prints them
    tests/lifecycle/nights_test.py build/dev --seeds 17 --keep  keeps the folder of a failed seed"""

import argparse
import collections
import random
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

from lifecycle_test import become_ordinary_user, copy_programs, seed_range
from nights_referee import FAILED, NOT_OFFERED, OFFERED, Referee
from nights_world import LOG, PACE, POWER, Pumps
from processes import LONG_S, require, wait_for
from retrained_fleet import RetrainedFleet, write

USUAL_SEEDS = range(8)
TROUBLES = (*POWER, *PACE, *LOG)
EVENTS = ("new card", "rename", "restart", "kill", "resume", "changed job", "changed data", "second job", "all pause",
          "late data", "stall")
STALL_S = 10  # longer than round.silence_s
TIMES = 'round.silence_s = 8\nround.heartbeat_s = 1\nround.deadline_min_s = 30\nstate.durability = "snapshot"\n'
SECOND_JOB = """name = "k"
stop.rounds = 20
round.agents = 1
data = { format = "csv", label = "z", classes = ["normal", "fault"] }
model = { input = [3], layers = [{ type = "dense", units = 2 }] }
"""


class History:
    def __init__(self, programs, seed):
        self.dice = dice = random.Random(seed)
        drawn = dice.sample(TROUBLES, dice.randint(3, 5)) + dice.sample(EVENTS, dice.randint(2, 4))
        self.rates = {what: dice.choice((0.1, 0.2, 0.35)) for what in drawn}
        self.days_apart, self.diligence = dice.choice((1, 1, 7)), dice.choice((0, 0.3, 1))
        self.fleet = RetrainedFleet(programs, tempfile.mkdtemp(prefix=f"seed-{seed}-", dir=programs), "keep_runs = 2",
                                    keys=True, command=("serve",), moves_date=True)
        self.pumps = Pumps(self.fleet, seed, dice.randint(3, 5), named=dice.random() < 0.3)
        self.referee = Referee(self.pumps, needs_all=dice.random() < 0.9)
        self.job, self.rounds, self.data_version = "", 100, 0
        self.night, self.last_run = 0, None
        self.counts = collections.Counter()
        self.story = [f"every {self.days_apart} days; named: {self.pumps.named}; all: {self.referee.needs_all}"]

    def note(self, what, details=""):
        self.counts[what] += 1
        self.story.append(f"night {self.night}: {what} {details}".rstrip().replace("\n", "\n      "))

    def play(self):
        self.begin()
        for _ in range(10 if self.days_apart == 1 else 6):
            events = [what for what, rate in self.rates.items() if self.dice.random() < rate]
            self.morning(has_late_data="late data" in events)
            has_acted = self.dice.random() < self.diligence and self.follow_remedy()
            if "resume" in events and not has_acted:
                self.train_further()
            for event in events:
                self.cause(event)
            self.train(events)
        for _ in range(3):
            self.morning(mends_all=True)
            self.follow_remedy()
            if self.train() == OFFERED and self.fleet.health()["healthy"]:
                return
        require(False, "the job does not recover")

    def begin(self):
        self.fleet.serve()
        if {"second job", "all pause"} & set(self.rates):
            self.pumps.write_meter_log("meter")
            self.fleet.switch_on("meter")
        self.pumps.apply_troubles(0)
        job = self.fleet.signet("init", "pumps", "--name", "j", "--label", "y",
                                "--agents", str(len(self.pumps.boards))).stdout
        self.job = re.sub(r"stop.rounds.*\n", "", job if self.referee.needs_all else job.replace('"all"', "0.5"))
        self.train()
        for board, (_, known) in self.referee.models.items():
            require(len(known) > 1, f"{board} has learned no fault of another board")

    # --- the day ---

    def morning(self, mends_all=False, has_late_data=False):
        self.night += 1
        date = self.night * self.days_apart + self.dice.random() / 12
        self.fleet.calendar.pass_days(date - self.fleet.calendar.days)
        for board in self.pumps.boards:
            board.troubles = {trouble: end for trouble, end in board.troubles.items()
                              if trouble == "dead" or (end > self.night and not mends_all)}
        if has_late_data:
            self.note("late data")
            self.pumps.boot_before_disks()
        self.pumps.apply_troubles(self.night)
        self.pumps.settle()

    def afflict(self, board, trouble, nights):
        if not board.has(*next(group for group in (POWER, PACE, LOG) if trouble in group)):
            board.troubles[trouble] = self.night + nights
            self.note(trouble, board.name)

    def cause(self, event):
        living = [board for board in self.pumps.boards if not board.has("dead")]
        board, nights = self.dice.choice(living), self.dice.choice((1, 1, 2, 4, 10))
        if event in TROUBLES and (event != "dead" or len(living) > 2):
            self.afflict(board, event, nights)
        elif event == "all pause":
            for board in living:
                self.afflict(board, "paused", 1)
        elif event == "new card" and board.folder in self.fleet.agents and len(self.referee.members) > 1:
            self.note(event, board.name)
            self.pumps.replace_card(board)
            self.referee.let_go(board)
            self.referee.models.pop(board, None)
            if self.dice.random() < 0.5:
                self.afflict(board, "no path", nights)
        elif event == "rename" and board.folder in self.fleet.agents:
            self.note(event, board.name)
            self.fleet.ask("rename", board.name, f"{board.folder}{self.night}")
            board.name = f"{board.folder}{self.night}"
        elif event == "restart":
            self.note(event)
            self.kill_coordinator()
        elif event in ("changed job", "changed data"):
            self.note(event)
            self.rounds += event == "changed job"
            self.data_version ^= event == "changed data"

    def kill_coordinator(self):
        starts = len(self.fleet.coordinator.starts)
        self.fleet.coordinator.kill()
        wait_for("the restart", lambda: len(self.fleet.coordinator.starts) > starts, 0.1)
        self.fleet.await_coordinator()

    # --- the night ---

    def all_vote(self):
        return all(board.votes() for board in self.pumps.boards)

    def write_jobs(self):
        """The wait for boards is short only if it has to run out."""
        wait_s = 60 if self.all_vote() else 6
        times = f"{TIMES}round.wait_s = {wait_s}\n"
        job = self.job.replace('"u", "v"', '"v", "u"') if self.data_version else self.job
        write(self.fleet.path("job.toml"), f"{times}stop.rounds = {self.rounds}\n{job}")
        write(self.fleet.path("second.toml"), times + SECOND_JOB)

    def train(self, events=()):
        self.pumps.apply_troubles(self.night)
        self.pumps.settle()
        self.write_jobs()
        self.counts["overlapping nights"] += sum(len(board.troubles) for board in self.pumps.boards) > 1
        if "second job" in events:
            self.train_second_job()
        all_pause = not any(board.votes() for board in self.pumps.boards)
        is_interrupted = all_pause or "kill" in events
        stalls = "stall" in events and self.referee.needs_all and self.all_vote()
        beginnings = self.count_beginnings()
        command = self.fleet.begin("start", "job.toml", "--wait", "--seed", str(self.night))
        try:
            if is_interrupted or stalls:
                wait_for("the run", lambda: command.poll() is not None or self.count_beginnings() != beginnings,
                         growth=1)
                if stalls:
                    self.stall()
                if is_interrupted and command.poll() is None:
                    self.end_one_pause() if all_pause else self.kill_in_run()
            result = "".join(command.communicate(timeout=2 * LONG_S))
        finally:
            command.kill()
        run = self.referee.expect_run(self.data_version)
        self.note(f"exit {command.returncode}", f"{self.pumps.boards}\n{result}")
        require(number := re.search(r"run (\d+) (is done|has failed)", result), "the run has no result")
        run.number = number[1]
        health = self.judge(run, command.returncode, "its model is withheld" in result)
        self.referee.check_causes(run, health, result, not (command.returncode == FAILED or is_interrupted))
        return command.returncode

    def count_beginnings(self):
        return self.fleet.coordinator.starts[-1].text().count("the run begins")

    def train_second_job(self):
        done = self.fleet.signet("start", "second.toml", "--wait")
        self.note("second job")
        require(done.returncode == OFFERED, f"the second job ends with {done.returncode}: {done.stdout}{done.stderr}")

    def end_one_pause(self):
        """Until then, the run must give way to the second job."""
        self.note("all pause")
        if "meter" in self.fleet.agents:
            self.train_second_job()
        board = next(board for board in self.pumps.boards if board.is_ready())
        board.troubles = {trouble: end for trouble, end in board.troubles.items() if trouble not in PACE}
        self.pumps.switch_off(board)
        self.pumps.boot(board)

    def stall(self):
        """The referee is not told, because the run must wait for the board."""
        board = self.dice.choice(self.pumps.boards)
        self.note("stall", board.name)
        agent = self.fleet.agents[board.folder].starts[-1]
        agent.freeze()
        time.sleep(STALL_S)
        agent.thaw()

    def kill_in_run(self):
        time.sleep(self.dice.uniform(0, 0.3))
        self.note("kill")
        self.kill_coordinator()

    def judge(self, run, code, is_withheld):
        self.last_run = run
        self.referee.check_verdict(run, code, is_withheld)
        return self.look_at_fleet()

    def look_at_fleet(self):
        self.pumps.settle()
        self.referee.check_models()
        health = self.fleet.health()
        self.referee.check_health(health)
        self.counts["told of a loss"] += "the model lacks" in health["text"]
        return health

    # --- the owner ---

    def run_command(self, *words):
        done = self.fleet.signet(*words)
        self.note(f"signet {words[0]}", f"{' '.join(words[1:])}\n{done.stdout}{done.stderr}")
        require(done.returncode == 0, "the command fails")

    def listed(self, run):
        return self.fleet.ask("runs", run.number)["runs"][0]

    def resume(self, run, *options):
        self.run_command("resume", run.number, *options)
        wait_for("the end of the run", lambda: self.fleet.ask("status")["state"] in ("done", "failed"), 0.3)
        ended = self.listed(run)
        self.story.append(f"      {ended['state']} {ended['withheld']}")
        self.judge(run, OFFERED if ended["good"] else FAILED if ended["state"] == "failed" else NOT_OFFERED,
                   bool(ended["withheld"]))

    def train_further(self):
        """A few more rounds with the boards that are back must not make up for their absence."""
        if (last := self.listed(self.last_run))["withheld"]:
            self.resume(self.last_run, "--rounds", str(last["round"] + 5))

    def follow_remedy(self):
        """Runs the first printed command whose condition holds. The owner accepts only the losses that it names."""
        for problem in self.fleet.health()["problems"]:
            words = shlex.split(problem["command"])[1:] or [""]
            named = {board for board in self.pumps.boards if board.name in problem["boards"]
                     or re.search(f"'({board.name}|{board.fault})'", problem["remedy"])}
            if words[0] == "forget" and (dead := [board for board in named if board.has("dead")]):
                self.run_command("forget", *(board.name for board in dead))
                for board in dead:
                    self.referee.let_go(board)
            elif words == ["deploy", self.last_run.number] and not any(board.has("shrunken") for board in named):
                self.run_command(*words)
                self.referee.accept_loss(named)
                self.pumps.settle()
                self.referee.note_deployment(self.last_run, self.listed(self.last_run)["standing"] == "declined")
            elif words == ["resume", self.last_run.number] and any(board.votes() for board in self.pumps.boards):
                run = self.referee.expect_run(self.data_version)
                run.number = words[1]
                self.resume(run)
            else:
                continue
            self.look_at_fleet()
            return True
        return False


def play(programs, seed):
    history = History(programs, seed)
    try:
        history.play()
    except (AssertionError, subprocess.TimeoutExpired) as error:
        history.counts["failed seeds"] = 1
        print("\n  ".join([f"seed {seed} fails in night {history.night}: {error}", *history.story]), flush=True)
    finally:
        history.fleet.close()
    if not history.counts["failed seeds"]:
        print(f"seed {seed}: {history.night + 1} nights passed", flush=True)
        shutil.rmtree(history.fleet.folder)
    return history.counts


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs")
    parser.add_argument("--seeds", type=seed_range, nargs="+", default=[USUAL_SEEDS], help="N or FIRST-LAST")
    parser.add_argument("--fresh", type=int, metavar="COUNT", help="draw so many seeds instead")
    parser.add_argument("--jobs", type=int, default=8, help="seeds at a time; they mostly wait")
    parser.add_argument("--keep", action="store_true")
    options = parser.parse_args()
    seeds = [seed for some in options.seeds for seed in some]
    if options.fresh:
        first = random.randrange(10 ** 9)
        seeds = range(first, first + options.fresh)
        print(f"--seeds {first}-{seeds[-1]}", flush=True)
    folder = tempfile.mkdtemp(prefix="signet-nights-")
    try:
        copy_programs(options.programs, folder)
        become_ordinary_user(folder)
        with ThreadPoolExecutor(options.jobs) as pool:
            counts = sum(pool.map(lambda seed: play(folder, seed), seeds), collections.Counter())
    finally:
        if options.keep:
            print(f"the folders of failed seeds, if any, are in {folder}")
        else:
            shutil.rmtree(folder)
    print(f"{len(seeds)} histories; " + ", ".join(f"{what}: {count}" for what, count in sorted(counts.items())))
    return 1 if counts["failed seeds"] else 0


if __name__ == "__main__":
    sys.exit(main())
