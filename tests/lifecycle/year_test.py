#!/usr/bin/python3
"""Retrains a fleet of real processes every week, with seeded faults, and checks the boards' models.

Each model must be as good as a new one of all boards' rows, unless the health line says why not, and no board may lose
what it has learned. Seeds 0 to 8 play each kind of job as `init` writes it,
9 to 17 as version 0.4 wrote it, and so on.

A quiet week must have a good run and a healthy job. The limits in year_score.py come from the differences between two
new models, which --scatter prints. Knowledge without a class name need only outlast an absence. --without-comparison
forces every model on the boards, which must make the test fail.

The limits that the manual states are left out, alike for all seeds:

- A board with a wrong unit or a new SD card is not judged until its log is sound again.
- In a job of 0.4, a model is not judged if its run has reported that a board missed many rounds.
- The model of a week with liars need not be as good as a new one.

    tests/lifecycle/year_test.py build/dev                          the short form, and that it can fail
    tests/lifecycle/year_test.py build/dev --seeds 1-20 --weeks 52  a year for each seed"""

import argparse
import collections
import glob
import os
import random
import re
import shutil
import signal
import struct
import sys
import tempfile
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from lifecycle_test import become_ordinary_user, copy_programs, seed_range
from processes import Daemon, require, wait_for
from retrained_fleet import RetrainedFleet, content, labels, write
from year_score import WORSE, Scorer
from year_world import (KINDS, OPTIONS, WEEKS_KEPT, World, changed, in_wrong_unit, job_of, short_times, write_log,
                        write_logs, write_start)

PYTHON = Path(__file__).resolve().parents[2] / "python"
EVENTS = ("stall", "new card", "new log", "wrong unit", "liars", "stop", "kills", "new board",
          "repaired unit", "changed job")
# Events in which a connected board takes no part, and the problem that the job's health must name. nights_test.py
# plays the other absences.
CONNECTED = {"slow": "too_slow", "early crash": "no_trainer", "late crash": "no_trainer"}
NO_COORDINATOR, FAILED, STOPPED, USELESS = 6, 8, 10, 12
SHORT_FORM = (0, 3, 5, 6, 9)  # classes, forecast, external, anomalies, and classes of 0.4; ./dev nights plays all
NEW_MODEL_EVERY = 3  # weeks
PRIVATE_REPEATS = 5
FIRST_WEEK = max(WEEKS_KEPT.values())


class Year:
    def __init__(self, programs, seed, weeks, compares):
        self.dice = random.Random(seed)
        self.kind = KINDS[seed % len(KINDS)]
        self.is_older = seed // len(KINDS) % 2 == 1
        self.world = World(self.kind, seed)
        trainer = ("--trainer", f"OPENBLAS_NUM_THREADS=1 {sys.executable} {programs}/own_parameter.py")
        self.fleet = RetrainedFleet(programs, tempfile.mkdtemp(prefix=f"seed-{seed}-", dir=programs), "keep_runs = 3",
                                    command=("serve", *trainer) if self.kind == "external" else ("serve",))
        self.scorer = Scorer(self.fleet, self.world)
        self.events = [one for one in (*EVENTS, *CONNECTED) if self.kind == "external" or not one.endswith("crash")]
        self.weeks, self.compares = max(weeks, len(self.events) + 3), compares
        self.job = ""
        self.history = {}  # the rows of each board, by week
        self.in_use = {}  # the content of each board's model after the last week
        self.errors = {}  # and its error
        self.parameters = {}  # or, of an external model, the parameters that it knows
        # No rule catches a wrong unit in a board's own log, and a new card has lost the board's own model. Such a
        # board is judged again after the next quiet week with a good run, once its log has three weeks.
        self.excused = set()
        self.have_held = set()
        # Boards whose model has an old unit, or comes from a run that reported a board's missed rounds. They are
        # judged again with their next model, and at the latest after a quiet week.
        self.unjudged = set()
        self.counts = collections.Counter()
        self.complaints = []
        self.run_s = 1.0
        self.week = 0

    def plan(self):
        """Each event occurs. A whole year also has a lasting change, and then quiet weeks until the logs are new."""
        change = ["change"] + [""] * FIRST_WEEK + ["settled"] if self.weeks >= 30 else []
        count = self.weeks - len(change) - 3
        events = self.events + [self.dice.choice(self.events + [""] * 12) for _ in range(count - len(self.events))]
        self.dice.shuffle(events)
        at = self.dice.randrange(count // 2, count + 1)
        return [""] + events[:at] + change + events[at:] + ["", ""]

    def write_job(self):
        os.mkdir(self.fleet.path("boards"))
        for board, weeks in self.history.items():
            write_log(self.fleet.path("boards", board + ".csv"), [row for rows in weeks for row in rows])
        written = self.fleet.signet("init", "boards", "--name", "j", *OPTIONS.get(self.kind, ["--target", "y"]))
        require(written.returncode == 0, written.stderr)
        self.job = short_times(self.kind) + job_of(self.kind, written.stdout, self.is_older)
        write(self.fleet.path("job.toml"), self.job)
        write_start(self.fleet.path("start.safetensors"))

    def rows(self, board, week, is_first):
        """A board's first anomaly model needs normal rows."""
        return self.world.rows(board, week, faults=self.kind != "anomalies" or not is_first)

    def begin_logs(self):
        for board in "large", "medium", "small":
            kept = self.world.weeks_kept(board)
            self.history[board] = [self.rows(board, week, True) for week in range(FIRST_WEEK - kept, FIRST_WEEK)]
        self.write_job()

    def play(self):
        self.fleet.serve()
        self.begin_logs()
        first_errors = {}
        for self.week, event in enumerate(self.plan(), FIRST_WEEK):
            self.world.drift(event == "change")
            self.prepare(event)
            offered = self.train(event)
            if event == "change" and self.kind == "anomalies":
                self.accept_new_normal()
            self.check_models(event, offered)
            if event == "slow":
                self.fleet.restart("medium")
            first_errors = first_errors or dict(self.errors)
            for board, first in first_errors.items() if event == "settled" else ():
                require(self.errors[board] < 2 * first + 0.08,
                        f"{board} has not followed the change: {self.errors[board]} after {first}")
        require(len(self.fleet.ask("runs")["runs"]) <= 3 + 2 + len(WEEKS_KEPT), "old runs were not deleted")
        require(bool(self.counts["continued"]) == (self.is_older and self.kind != "private"),
                "model.retrain has not acted")
        require(self.counts["replaced"] >= self.weeks, "the boards hardly take new models")

    def problems(self):
        return {one["problem"]: one for one in self.fleet.health()["problems"]}

    def accept_new_normal(self):
        """As the manual says: with logs that have no faults."""
        self.fleet.decisions()
        require("lasting_anomaly" in self.problems(), "the lasting change is not reported")
        for board, weeks in self.history.items():
            del weeks[:-1]
            write_logs(self.fleet.log(board), weeks, 1)
        self.fleet.ask("deploy", self.fleet.ask("status")["jobs"][0]["good_run"], "--new-normal")

    def prepare(self, event):
        if event == "new board" and "late" not in self.history:
            self.history["late"] = [self.rows("late", self.week - back, True) for back in (2, 1)]
        # Only this board has seen frost.
        struck = "medium" if event in CONNECTED else self.dice.choice(sorted(self.history))
        # A slow board needs time to connect, and a stalled or killed one to return.
        job = re.sub(r"wait_s = \d+", "wait_s = 30", self.job) if event in ("slow", "stall", "kills") else self.job
        write(self.fleet.path("job.toml"), changed(job) if event == "changed job" else job)
        if event == "new card" and struck in self.fleet.agents:
            self.fleet.switch_off(struck)
        if event == "new card":
            for path in glob.glob(self.fleet.path(struck, "model.*")):
                os.remove(path)
            self.in_use.pop(struck, None)
        if event in ("new card", "wrong unit"):
            self.excused.add(struck)
        for board, weeks in self.history.items():
            weeks.append(self.rows(board, self.week, board not in self.in_use or event == "change"))
            del weeks[:-self.world.weeks_kept(board)]
            if board == struck and event in ("new card", "new log"):
                weeks[:] = [weeks[-1][-len(weeks[-1]) * 3 // 7:]]
            if board == struck and event == "wrong unit":  # The log is repaired a week later.
                weeks = weeks[:-1] + [in_wrong_unit(weeks[-1])]
            if event == "repaired unit" and self.kind not in ("anomalies", "private"):  # These have fixed ranges.
                weeks = [in_wrong_unit(rows, sensor=True) for rows in weeks]
            write_logs(self.fleet.log(board), weeks, 1 + self.week % 2)
            crash = event.split()[0] if board == struck and event.endswith("crash") else ""
            write(self.fleet.path(board, "trainer.txt"), f"{list(WEEKS_KEPT).index(board)} {crash}")
            if board not in self.fleet.agents:
                self.fleet.switch_on(board)
        if event == "slow":
            self.fleet.restart(struck, delay_s=0.4)
        self.fleet.await_boards()

    def train(self, event):
        """Returns the content of the offered model, if there is one."""
        begun = time.monotonic()
        liars = self.start_liars() if event == "liars" and self.kind not in ("private", "external") else []
        job = "complete.toml" if liars else "job.toml"
        options = ["--agents", str(len(self.fleet.agents) + len(liars))] if liars else []
        if event == "stop":
            options = ["--rounds", "100000"]
        with self.fleet.begin("start", job, "--wait", "--timeout-s", "10", "--seed", str(self.week), *options) as run:
            if event in ("stop", "stall"):
                wait_for("rounds", lambda: run.poll() is not None or self.fleet.ask("status")["state"] == "collecting",
                         0.02)
                self.fleet.ask("stop") if event == "stop" else self.stall()
            if event == "kills":
                self.kill_at_random()
            said, errors = run.communicate(timeout=300)
        for liar in liars:
            liar.end(signal.SIGKILL)
        allowed = {"stop": [STOPPED], "kills": [0, USELESS, NO_COORDINATOR], "": [0]}.get(event, [0, USELESS, FAILED])
        require(run.returncode in allowed, f"the run ended with {run.returncode}: {said}{errors}")
        self.fleet.await_coordinator()
        wait_for("the end", lambda: self.fleet.ask("status")["state"] in ("done", "failed", "stopped"), 0.05)
        self.counts["good runs" if run.returncode == 0 else "other runs"] += 1
        if not event:
            self.run_s = time.monotonic() - begun
        status = self.fleet.ask("status")
        number = status["id"]
        self.counts["continued"] += bool(status.get("continued"))
        if run.returncode in (0, USELESS) and not self.compares:
            self.fleet.ask("deploy", number, "--force")
        elif event in ("new log", "new card") and self.problems().get("shrunken_log", {}).get("command"):
            if "the class" not in status["withheld"]:  # which returns with the next week's rows
                self.fleet.ask("deploy", number)  # The rows are gone for good.
        for index in range(len(liars)):
            self.fleet.signet("forget", f"liar{index}")
        offered = self.fleet.path("runs", number, "offered")
        return content(offered) if os.path.exists(offered) else None

    def stall(self):
        agent = self.fleet.agents[self.dice.choice(sorted(self.fleet.agents))].starts[-1]
        time.sleep(self.dice.uniform(0, 0.3) * self.run_s)
        agent.freeze()
        time.sleep(self.dice.uniform(0.4, 3))
        agent.thaw()

    def start_liars(self):
        """Up to one fewer than the honest boards. They need a job without open sizes."""
        last = [run["id"] for run in self.fleet.ask("runs")["runs"] if run["round"] > 0][-1]
        job = self.fleet.signet("runs", last, "--job").stdout
        job = re.sub(r"model.start = .*\n", "", job)
        write(self.fleet.path("complete.toml"), re.sub(r"stop.rounds = \d+", "stop.rounds = 400", job))
        return [Daemon([self.fleet.program("lying_agent"), "reverse", f"liar{number}", self.fleet.address,
                        self.fleet.log("large"), "0/1"], self.fleet.path("logs"),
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

    def check_models(self, event, offered):
        self.fleet.await_boards()
        if offered and not event:
            self.unjudged.clear()
            self.excused = {board for board in self.excused
                            if len(self.history[board]) < min(3, self.world.weeks_kept(board))}
        decisions = self.fleet.decisions()
        health, problems = self.fleet.health(), self.problems()
        if self.kind == "anomalies":  # Each week has a fault, which nobody marks.
            problems.pop("unanswered_alarms", None)
        self.have_held.update(problems.get("worse_night", {}).get("boards", []))
        # Only the owner ends the problem of a board that has lost its model during a hold.
        if self.have_held.issuperset(problems.get("lost_hold", {}).get("boards", [])):
            problems.pop("lost_hold", None)
        if not event and any(one["needs_action"] for one in problems.values()):
            self.complain(event, "a quiet week is not healthy: " + health["text"])
        cause = CONNECTED.get(event)
        is_named = "medium" in problems.get(cause, {}).get("boards", [])
        if event == "slow" and self.kind == "external" and not is_named:  # So few rounds can all wait for it.
            is_named = "'medium' set the pace" in "".join(self.fleet.ask("status")["slow_boards"])
        if cause and self.compares and not is_named:
            self.complain(event, f"the cause is not named: {health['text']}")
        # A board may keep a better model for weeks. The comparison with a new one shows whether it does.
        is_healthy = set(problems) <= {"declined"}
        is_due = self.week % NEW_MODEL_EVERY == 0 or self.week == FIRST_WEEK + self.weeks - 1 or problems
        # A stopped run is the operator's choice, liars may cost accuracy, and a repaired unit is not in the history.
        compares = is_due and is_healthy and self.kind != "external" and event not in ("stop", "liars", "repaired unit")
        # Private noise has no seed, and the short form must give the same result each time.
        compares = compares and (self.kind != "private" or self.weeks >= 30)
        # With the run's own seed, the two models differ by what the fleet did, and less by chance. The noise of a
        # private job remains, so several new models are averaged.
        repeats = PRIVATE_REPEATS if self.kind == "private" else 1
        new = [self.scorer.new_models(self.history, self.week) for _ in range(repeats if compares else 0)]
        # Only the rounds of older jobs do not wait for each board.
        has_missed_rounds = self.is_older and event in ("stall", "kills") and self.compares and any(
            re.search(r"missed \d+ of", remark) for remark in self.fleet.ask("status")["slow_boards"])
        for board, decision in decisions.items():
            model = self.fleet.model(board)
            if board in self.excused and not os.path.exists(model):
                continue
            require(self.kind == "private" or labels(model)["run"] == decision["run"],
                    f"{board} reports another model than it has")
            require(content(self.fleet.path(board, "model.safetensors")) == content(model), f"{board} has two models")
            earlier, self.in_use[board] = self.in_use.get(board), content(model)
            self.counts["kept" if earlier == self.in_use[board] else "replaced"] += 1
            if earlier != self.in_use[board]:
                self.unjudged -= {board}
                self.unjudged |= {board} if event == "repaired unit" or has_missed_rounds else set()
            if self.kind == "external":  # Signet cannot predict with it.
                require(not offered or earlier != self.in_use[board], f"{board} has not taken the model")
                self.check_parameters(board, event)
            elif board not in self.unjudged:
                self.judge(board, event, decision, [models[board] for models in new])

    def check_parameters(self, board, event):
        """A board keeps each parameter that it has learned, unless the job accepts runs without a board."""
        known = {index for index, value in enumerate(struct.unpack("<4f", self.in_use[board][-16:])) if value > 0.8}
        require(len(known) >= 3 or self.is_older, f"{board} knows only the parameters {known}")
        if known < self.parameters.get(board, set()) and not self.is_older:
            self.complain(event, f"{board} {WORSE} before: it has lost a parameter")
        self.parameters[board] = known

    def judge(self, board, event, decision, new):
        self.scorer.look_at(board, self.week, self.in_use[board])
        self.errors[board] = self.scorer.error
        if board in self.excused:
            self.counts["excused"] += 1
            return
        # With round.retrain_share = 0.5, the run only says what it risks.
        may_lose = self.is_older and event in (*CONNECTED, "stall", "kills")
        # Knowledge without a name goes with its rows, as it does for a new model. It must outlast an absence.
        if self.kind in ("faults", "frost") and event not in CONNECTED:
            self.scorer.best.pop(board, None)
        self.counts["compared"] += bool(new)
        for complaint in (new and self.scorer.against_new(board, new),
                          not may_lose and self.scorer.against_earlier(board, self.in_use[board])):
            if complaint:
                self.complain(event, f"{complaint}; {decision['state']}, {decision['reason']}")

    def complain(self, event, text):
        self.complaints.append(f"week {self.week - FIRST_WEEK + 1} ({event or 'quiet'}): {text}")


def play(programs, seed, weeks, compares):
    """Returns the complaints, or "" if the seed passes."""
    year = Year(programs, seed, weeks, compares)
    try:
        year.play()
    except AssertionError as error:
        year.complaints.append(f"week {year.week - FIRST_WEEK + 1}: {error}")
    finally:
        year.fleet.close()
    complaint = "".join("\n  " + line for line in year.complaints)
    counts = ", ".join(f"{count} {what}" for what, count in sorted(year.counts.items()))
    about = f"{year.kind}{' of 0.4' if year.is_older else ''}{'' if compares else ', without the comparison'}"
    print(f"seed {seed}, {about}: {counts}; worst against a new model {year.scorer.worst:.3f}; {complaint or 'passed'}",
          flush=True)
    if not complaint:
        shutil.rmtree(year.fleet.folder)
    return complaint


def print_scatter(programs, seed, weeks):
    """Without a fleet: the largest difference between two new models of the same rows."""
    year = Year(programs, seed, weeks, True)
    year.begin_logs()
    for week in range(FIRST_WEEK, FIRST_WEEK + year.weeks if year.kind != "external" else 0):
        year.world.drift(False)
        for board, history in year.history.items():
            history[:] = history[1:] + [year.rows(board, week, False)]
        if week % NEW_MODEL_EVERY == 0:
            pair = [year.scorer.new_models(year.history, one) for one in (0, week)]
            for board in year.history:
                for one, other in pair, reversed(pair):
                    year.scorer.look_at(board, week, one[board])
                    year.scorer.against_new(board, [other[board]])
    print(f"seed {seed}, {year.kind}: {year.scorer.worst:.3f}", flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("programs")
    parser.add_argument("--seeds", type=seed_range, help="N or FIRST-LAST")
    parser.add_argument("--weeks", type=int, default=0, help="default: one for each event, and three quiet ones")
    parser.add_argument("--without-comparison", action="store_true", help="force each run's model on the boards")
    parser.add_argument("--scatter", action="store_true", help="only compare new models with each other")
    parser.add_argument("--jobs", type=int, default=4, help="seeds at a time")
    parser.add_argument("--keep", action="store_true", help="keep the folders of failed seeds")
    options = parser.parse_args()
    cases = [(seed, not options.without_comparison) for seed in options.seeds or SHORT_FORM]
    must_fail = [] if options.seeds else [(0, False)]
    folder = tempfile.mkdtemp(prefix="signet-year-")
    try:
        copy_programs(options.programs, folder)
        os.chmod(shutil.copy(os.path.join(options.programs, "tests", "faults", "lying_agent"), folder), 0o755)
        for path in PYTHON / "signet.py", Path(__file__).with_name("own_parameter.py"):
            shutil.copy(path, folder)
        become_ordinary_user(folder)
        with ThreadPoolExecutor(options.jobs) as pool:
            if options.scatter:
                list(pool.map(lambda case: print_scatter(folder, case[0], options.weeks), cases))
                return 0
            complaints = list(pool.map(lambda case: play(folder, case[0], options.weeks, case[1]), cases + must_fail))
    finally:
        if options.keep:
            print(f"the folders of failed seeds are in {folder}")
        else:
            shutil.rmtree(folder)
    return 0 if not any(complaints[:len(cases)]) and all(WORSE in one for one in complaints[len(cases):]) else 1


if __name__ == "__main__":
    sys.exit(main())
