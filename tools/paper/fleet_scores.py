"""How well the boards of a fleet name the faults that only other boards have had."""

from collections.abc import Callable

import numpy as np

from fleet_nights import NORMAL

ROWS_MIN = 3  # of a fault on a board, for a recall
Answers = dict[str, np.ndarray]  # for the test rows of each board
Figures = tuple[float, float]  # recall, and false alarms in 1,000
Share = Callable[[np.ndarray, np.ndarray], float]  # from the rows that have a fault, and those that are given its name


def share_of_rows(has_fault: np.ndarray, is_named: np.ndarray) -> float:
    return float(np.mean(is_named[has_fault]))


def share_of_episodes(has_fault: np.ndarray, is_named: np.ndarray) -> float:
    """An episode is a run of successive rows with the fault. One row with its name is enough."""
    episode = np.cumsum(has_fault & ~np.append(False, has_fault[:-1]))
    return len(set(episode[has_fault & is_named])) / int(episode[-1])


def after_waiting(said: np.ndarray, rows: int) -> np.ndarray:
    """The alerts of an owner who waits until so many successive rows have one name."""
    holds = np.arange(len(said)) >= rows - 1
    for back in range(1, rows):
        holds[back:] &= said[back:] == said[:-back]
    return np.where(holds, said, NORMAL)


def score(truth: Answers, taught: dict[str, set[str]], answers: Answers, share: Share) -> Figures | None:
    """The recall is a mean over the boards that never had a fault, and then over the faults. None if the test rows of
    these boards have no such fault. Rows whose truth is no text are not scored."""
    recalls = []
    for fault in sorted(set().union(*taught.values()) - {NORMAL}):
        rows = {board: labels == fault for board, labels in truth.items()}
        learners = [board for board in rows if fault not in taught[board] and rows[board].sum() >= ROWS_MIN]
        if learners:
            recalls.append(np.mean([share(rows[board], answers[board] == fault) for board in learners]))
    if not recalls:
        return None
    normal = [answers[board][labels == NORMAL] for board, labels in truth.items()]
    return float(np.mean(recalls)), float(np.mean([1000 * np.mean(said != NORMAL) for said in normal if len(said)]))
