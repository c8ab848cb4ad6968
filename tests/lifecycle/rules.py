"""What has to hold after every event."""

import os
import re
import sys
from collections import Counter
from collections.abc import Iterable

from fleet import Board, Fleet
from model_files import Model, models_in, score_of
from processes import require

REPLACED_MAX = 5


def check(fleet: Fleet) -> None:
    if fleet.job.evaluation != "none":
        note_evaluations(fleet)
    check_files(fleet)


def check_files(fleet: Fleet) -> None:
    daemons = [daemon for daemon in fleet.daemons if daemon.runs()]
    for daemon in daemons:
        daemon.freeze()
    check_best_models(fleet)
    for folder in [fleet.home, *(board.folder for board in fleet.boards)]:
        check_no_run_is_lost(fleet, folder)
    for board in fleet.boards:
        check_data_files(board)
    for daemon in daemons:
        daemon.thaw()


def note_evaluations(fleet: Fleet) -> None:
    for row in fleet.ask("rounds"):
        score = score_of(row["test_accuracy"], row["test_loss"])
        if score is not None and (fleet.run not in fleet.best or score > fleet.best[fleet.run][0]):
            fleet.best[fleet.run] = (score, row["round"])


def check_best_models(fleet: Fleet) -> None:
    models = models_in(fleet.home)
    for run, (score, when) in fleet.best.items():
        kept = {name: model.score for name, model in models.items() if model.run == run}
        require(any(value is not None and value >= score - 1e-5 * abs(score) for value in kept.values()),
                f"the best model of run {run} is lost: {score} in round {when}, but the files have {kept}")
    for name, model in models.items():
        beside = models.get(name.removesuffix(".best"), model)
        require(beside.run == model.run, f"{model.path} belongs to another run than {beside.path}")


def keeps_no_more(names: Iterable[str], job: str) -> bool:
    """Whether a board has as many replaced, or unused, models of this job as it keeps."""
    dated = (re.fullmatch(rf"(.*\.{job}(\.training)?)\.\d{{4}}-[-\d]+", name) for name in names)
    return REPLACED_MAX in Counter(match[1] for match in dated if match).values()


def check_no_run_is_lost(fleet: Fleet, folder: str) -> None:
    """Each run that had a model in this folder still has one, of the same or a later round, or its best one."""
    models = models_in(folder)
    rounds: dict[tuple[str, str, str], int] = {}
    for model in models.values():
        key = (folder, model.job, model.run)
        rounds[key] = max(sys.maxsize if model.is_offered else model.round, rounds.get(key, 0))
    for (place, job, run), before in list(fleet.stored.items()):
        if place == folder and rounds.get((place, job, run), -1) < before:
            require(folder != fleet.home and keeps_no_more(models, job),
                    f"{folder} has lost the model of round {before} of run {run}")
            del fleet.stored[place, job, run]
    fleet.stored |= {key: 0 if last == sys.maxsize else last for key, last in rounds.items()}


def check_data_files(board: Board) -> None:
    """Only old tables of the job are deleted, if newer ones have all samples that the board keeps."""
    logger, newer_rows = board.logger, 0
    for name, written in reversed(logger.files.items()):
        if os.path.exists(logger.path(name)):
            with open(logger.path(name), encoding="utf-8") as file:
                require(file.read() == written.text, f"{board.name} has changed {name}")
            newer_rows += written.rows
        else:
            require(written.rows > 0, f"{board.name} has deleted {name}, which is no training data")
            require(written.is_old, f"{board.name} has deleted {name}, which was written today")
            require(0 < board.plan.keep <= newer_rows, f"{board.name} has deleted {name}, whose rows it needs")


def has_model(fleet: Fleet, board: Board) -> bool:
    return not (fleet.job.local and board.plan.pauses)


def model_of(board: Board, run: str) -> Model:
    models = [model for model in models_in(board.folder).values() if model.run == run]
    require(models, f"{board.name} has no model of run {run}")
    return max(models, key=lambda model: model.round)


def check_stopped_board(fleet: Fleet, board: Board) -> None:
    """It has a usable model of its run, and each model in use has a copy under the name that programs know."""
    if not has_model(fleet, board):
        return
    model = model_of(board, board.run)
    require(len(fleet.signet("predict", model.path, fleet.test_table).splitlines()) > 50, f"{model.path} is of no use")
    models = models_in(board.folder)
    if board.newest and any(other.is_offered for other in models.values()):
        newest = models[board.newest]
        require(any(other.content == newest.content for name, other in models.items() if name != board.newest),
                f"{newest.path} is not the copy of a job's model")


def check_stopped_coordinator(fleet: Fleet) -> None:
    """It has the last model, and names a better one."""
    check(fleet)
    models, report = models_in(fleet.home), fleet.report()
    last, best = models[fleet.job.name], models.get(fleet.job.name + ".best")
    require((last.run, last.round) == (report["run"], report["rounds"]), f"{last.path} is not the last model")
    # A finished run may prefer its last model, for example because it knows more classes.
    if best and (report["quality"]["is_earlier"] or report["quality"]["evaluated_round"] != report["rounds"]):
        require(best.path in fleet.coordinator.text(), "the final table does not name the best model")
