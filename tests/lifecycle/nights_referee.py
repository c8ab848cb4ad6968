"""Judges the runs of nights_test.py by docs/rules.md, from its own record of the boards' troubles."""

import dataclasses
import os
from pathlib import Path

from nights_world import POWER
from processes import require
from retrained_fleet import content, labels

OFFERED, FAILED, NOT_OFFERED = 0, 8, 12
FOUND, FORGOTTEN = 0.7, 0.25  # shares of a fault's later rows
WEEK_DAYS = 6.5  # The timer is up to two hours late.
CAUSES = {"absent", "paused", "shrunken_log", "unfit_data", "too_slow", "no_trainer", "no_new_data", "shared_key"}


@dataclasses.dataclass
class Run:
    """The truth about a run, as sets of boards."""

    ready: set
    voters: set
    small: set  # ready, with a log that lacks the board's fault
    shrunken: set  # the same, unless that size is accepted
    data_version: int
    number: str = ""

    def took_part(self):
        return self.voters - self.shrunken

    def teachers(self):
        return self.voters - self.small


class Referee:
    def __init__(self, pumps, needs_all):
        self.pumps, self.needs_all = pumps, needs_all
        self.members, self.former = set(), set()
        self.helpers, self.teachers = set(), set()  # of the model that was last offered to all
        self.large = set()  # boards whose log is known to have been large
        self.data_version = 0  # of that model's job
        self.withheld_since = None
        self.given_up = set()  # faults whose loss the owner has accepted, or was told of
        self.may_lack = {}  # the same, when each run was offered
        self.models = {}  # of each board: the file's content, and the faults that it has found

    def expect_run(self, data_version):
        ready = {board for board in self.pumps.boards if board.is_ready()}
        small = {board for board in ready if board.has_small_log()}
        return Run(ready, {board for board in ready if board.votes()}, small,
                   small & self.large if data_version == self.data_version else set(), data_version)

    def accept_loss(self, boards):
        self.given_up |= {board.fault for board in boards}

    def let_go(self, board):
        """After `signet forget` or `signet revoke`."""
        self.accept_loss([board])
        self.former |= self.members & {board}
        for boards in self.members, self.helpers, self.teachers, self.large:
            boards.discard(board)

    def note_offer(self, run):
        if run.data_version != self.data_version:
            self.accept_loss(run.small)
            self.large = run.ready - run.small
        self.large |= run.teachers()
        self.members |= run.ready
        self.former -= run.ready
        self.helpers, self.teachers = run.took_part(), run.teachers()
        self.given_up -= {board.fault for board in self.teachers}
        self.may_lack[run.number] = set(self.given_up)
        self.data_version, self.withheld_since = run.data_version, None

    def note_deployment(self, run, is_declined):
        """A declined run is no reference, but the boards that found its model good use it."""
        if is_declined:
            self.members |= run.ready - self.former
            self.may_lack[run.number] = set(self.given_up)
        else:
            self.large -= run.shrunken
            self.note_offer(run)

    def check_verdict(self, run, code, is_withheld):
        """Rule 2: a run is withheld for what would be lost, for nothing else, and for a week."""
        today = self.pumps.fleet.calendar.days
        if code != FAILED:
            self.members |= self.former & run.ready
            self.former -= run.ready
        lacking = self.helpers - run.took_part()
        is_overdue = self.withheld_since is not None and today - self.withheld_since >= WEEK_DAYS
        has_half = 2 * len(run.took_part() & self.members) >= len(self.members)
        must_wait = self.needs_all and lacking and not (is_overdue and has_half)
        if code == OFFERED:
            require(not must_wait, f"the run is offered without {lacking}")
            self.accept_loss(lacking)  # check_health() requires that the owner is told.
            self.note_offer(run)
        elif is_withheld:
            # Faults without names of their own share one class.
            loses_class = self.teachers - run.teachers() if self.pumps.named else not run.teachers()
            require(must_wait or loses_class, "nothing would be lost")
            if must_wait and self.withheld_since is None:
                self.withheld_since = today
        else:
            has_too_few = code == FAILED and 2 * len(run.ready) < len(self.members)
            # Boards that return only for the last rounds show that the model misses their faults.
            may_be_useless = not run.teachers() or (code == NOT_OFFERED and lacking)
            require(code in (FAILED, NOT_OFFERED) and (has_too_few or may_be_useless),
                    f"the run ends with {code} without a cause")

    def check_models(self):
        """Rule 1: no board loses a fault that it knew, unless the owner was told or has accepted it."""
        for board in self.pumps.boards:
            path = self.pumps.fleet.model(board.folder)
            earlier, known = self.models.get(board, (b"", set()))
            if not os.path.exists(path) or (model := content(path)) == earlier:
                continue
            copy = Path(self.pumps.fleet.path("judged.safetensors"))  # The board may replace its file meanwhile.
            copy.write_bytes(model)
            run, recalls = labels(copy).get("run_name"), self.pumps.recalls(copy)
            lost = {fault for fault in known if recalls[fault] < FORGOTTEN}
            require(lost <= self.may_lack.get(run, set()), f"with run {run}, {board} forgets in silence: {recalls}")
            found = {one.fault for one in self.pumps.boards if recalls[one.fault] >= FOUND}
            self.models[board] = model, (known - lost | found) if run else set()

    def check_health(self, health):
        """The line tells of each loss. Rule 4: a job that needs attention has a remedy."""
        lacking = {board.name for board in self.members - self.helpers if self.needs_all}
        named = {name for one in health["problems"] if one["problem"] == "not_in_model" for name in one["boards"]
                 if one["text"] in health["text"]}
        require(named == lacking, f"the model lacks {lacking}, but the line is: {health['text']}")
        require(health["healthy"] or any(one["remedy"] for one in health["problems"]), f"no remedy: {health['text']}")

    def check_causes(self, run, health, result, is_whole):
        """Rule 3: the named cause is the true one. A run that failed or was interrupted need not know it."""
        for board in self.members:
            true = ({"absent"} if board.has(*POWER) else {"unfit_data"} if board not in run.ready else
                    {"shrunken_log"} if board in run.shrunken else {"paused"} if board not in run.voters else set())
            named = {one["problem"]: one["remedy"] for one in health["problems"]
                     if one["problem"] in CAUSES and board.name in one["boards"]}
            require(set(named) == true or not (named or is_whole), f"{board} is misjudged: {health['text']}")
            if remedy := named.get("paused"):
                require(("training.threads" if board.has("hot") else "guest.hours") in remedy, f"{board}: {remedy}")
        for board in self.members | self.former if is_whole else ():
            lines = "".join(line for line in result.splitlines() if f"'{board.name}'" in line)
            if board.has("no path") and not board.has(*POWER):
                require("data.paths" in lines, f"the result does not name {board} and its key")
            if board.has("slowed", "warm") and board in run.voters:
                require("slowed" in lines, f"the result does not name {board}")
