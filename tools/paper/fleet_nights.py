"""What nightly runs do to a job for faults, with a real coordinator and an agent for each board.

The first run trains on boards/, whose faults become periods. The first half of each board's test rows then arrives
without labels, in equal shares before each night. The model in use is scored on the second half."""

import io
import tempfile
from dataclasses import dataclass
from pathlib import Path

import numpy as np

from served_fleet import serving
from shuttle import Table, command

LABEL, NORMAL = "state", "normal"
OWNERS = ("asleep", "answers", "dismisses")
ANSWERS_MAX = 5  # a night, in the whole fleet


@dataclass
class Alarm:
    board: "Board"
    rows: range
    truth: str  # the label of most of its rows; "" if none has one


def runs_of(values: np.ndarray) -> list[range]:
    """The ranges of successive equal values."""
    edges = [0, *(np.flatnonzero(values[1:] != values[:-1]) + 1), len(values)]
    return [range(first, end) for first, end in zip(edges, edges[1:])]


class Board:
    """All rows of a board in the order of time. Its log has the first `logged` of them."""

    def __init__(self, name: str, training: Table, test: Table, work: Path) -> None:
        import pandas

        early, late = pandas.to_datetime(training["time"]), pandas.to_datetime(test["time"])
        if late.min() <= early.max():  # The test rows come from other files.
            late += (early.max() - late.min()).ceil("D") + pandas.Timedelta(days=1)
        self.rows = pandas.concat([training.assign(time=early), test.assign(time=late)], ignore_index=True)
        self.truth: np.ndarray = self.rows.pop(LABEL).fillna("").to_numpy()
        self.name, self.first_rows, self.logged = name, len(training), 0
        self.log, self.all_rows = work / "logs" / f"{name}.csv", work / f"{name}.all.csv"
        self.rows.to_csv(self.all_rows, index=False)
        self.periods: list[str] = []
        self.is_marked = np.zeros(len(self.rows), dtype=bool)
        self.answers = np.full(len(self.rows), NORMAL, dtype=object)
        self.log_until(self.first_rows)
        for rows in runs_of(self.truth[:self.first_rows]):
            if self.truth[rows[0]] != NORMAL:
                self.mark(rows, self.truth[rows[0]])

    def log_until(self, end: int) -> None:
        self.rows[self.logged:end].to_csv(self.log, mode="a", header=self.logged == 0, index=False)
        self.logged = end

    def mark(self, rows: range, label: str) -> None:
        times = self.rows["time"]
        self.periods.append(f"{times[rows[0]]},{times[rows[-1]] + times.diff().min()},{label}\n")
        self.log.with_suffix(".labels").write_text("from,to,label\n" + "".join(self.periods))
        self.is_marked[rows] = True

    def predict(self, signet: Path, model: Path) -> None:
        """A row without an answer raises no alarm."""
        import pandas

        said = pandas.read_csv(io.StringIO(command(signet, "predict", model, self.all_rows)), dtype={"class": str})
        if "line" in said:
            said.index = said["line"] - 2
        self.answers = said["class"].reindex(self.rows.index).fillna(NORMAL).to_numpy()

    def unanswered(self) -> list[Alarm]:
        steps = self.rows["time"].diff()
        series = (steps > 3 * steps.median()).cumsum().astype(str).to_numpy()
        named = np.where(self.is_marked, NORMAL, self.answers)
        alarms = []
        for rows in runs_of((named + "/" + series)[:self.logged]):
            if named[rows[0]] != NORMAL:
                known = [label for label in self.truth[rows] if label]
                alarms.append(Alarm(self, rows, max(sorted(set(known)), key=known.count, default="")))
        return alarms


def arriving_rows(test: dict[str, Table]) -> dict[str, int]:
    """Half of the test rows. If that left no fault to score, the logs grow up to the middle of the faults."""
    halves = {board: len(rows) // 2 for board, rows in test.items()}
    faults = {board: np.flatnonzero(rows[LABEL].fillna(NORMAL) != NORMAL) for board, rows in test.items()}
    if any((faults[board] >= half).any() for board, half in halves.items()):
        return halves
    return dict.fromkeys(test, int(np.median(np.concatenate(list(faults.values())))) - 1)


def answer(owner: str, boards: list[Board]) -> None:
    """The owner knows the truth, and begins with the longest alarms."""
    if owner == "asleep":
        return
    alarms = [alarm for board in boards for alarm in board.unanswered() if owner == "answers" or alarm.truth == NORMAL]
    for alarm in sorted(alarms, key=lambda alarm: -len(alarm.rows))[:ANSWERS_MAX]:
        alarm.board.mark(alarm.rows, alarm.truth)


def play(binaries: Path, training: dict[str, Table], test: dict[str, Table], owner: str, nights: int,
         seed: int) -> list[dict[str, np.ndarray]]:
    """For the first run and each night, the answers of each board for its test rows that never arrive."""
    signet, arriving, answers = binaries / "cli/signet", arriving_rows(test), []
    with tempfile.TemporaryDirectory(prefix="signet-") as name:
        work = Path(name)
        (work / "logs").mkdir()
        boards = [Board(board, training[board], test[board], work) for board in training]
        (work / "job.toml").write_text(command(signet, "init", work / "logs", "--boards", "--faults"))
        with serving(binaries, {board.name: board.log for board in boards}, work) as fleet:
            for night in range(nights + 1):
                if night > 0:
                    for board in boards:
                        board.log_until(board.first_rows + arriving[board.name] * night // nights)
                    answer(owner, boards)
                fleet.train(work / "job.toml", "--seed", str(seed))
                for board in boards:
                    board.predict(signet, fleet.model_of(board.name))
                answers.append({one.name: one.answers[one.first_rows + arriving[one.name]:] for one in boards})
    return answers
