"""The events of a life cycle. Before and after each one, the coordinator and all boards run."""

import csv
import math
import os
import shutil
import signal
from dataclasses import replace

import plan
import rules
from fleet import Board, Fleet
from model_files import SUFFIX, models_in, read_model
from processes import require, wait_for
from served import Served


def append(fleet: Fleet) -> None:
    """Rows of another season, or one row of a new class."""
    logger = fleet.dice.choice(fleet.boards).logger
    if fleet.dice.random() < 0.5:
        logger.append(1, state="even")
    else:
        logger.append(fleet.dice.choice([1, 40, 200]), shift=0.3)


def rotate(fleet: Fleet) -> None:
    """The new file may be missing or small, and may lack the header."""
    board = fleet.dice.choice(fleet.boards)
    logger = board.logger
    logger.rotate(is_old=fleet.dice.random() < 0.7)
    count, with_header = fleet.dice.choice([0, 2, 200, 200]), fleet.dice.random() < 0.7
    if count > 0:
        logger.append(count, with_header=with_header)
    old = [logger.path(name) for name, written in logger.files.items() if written.is_old and written.rows > 0]
    has_one_job = all(model.job == fleet.job.name for model in models_in(board.folder).values())
    if 0 < board.plan.keep < count and logger.wrote_all_headers and has_one_job:
        wait_for(f"{board.name} to delete {old}", lambda: not any(map(os.path.exists, old)))


def stop_coordinator(fleet: Fleet, how: signal.Signals) -> None:
    fleet.end_coordinator(how)
    if how == signal.SIGKILL:
        rules.check(fleet)
    else:
        rules.check_stopped_coordinator(fleet)


def stop_board(fleet: Fleet, board: Board, how: signal.Signals) -> None:
    board.agent.end(how)
    if how != signal.SIGKILL:
        rules.check_stopped_board(fleet, board)
    rules.check_files(fleet)


def interrupt_coordinator(fleet: Fleet) -> None:
    stop_coordinator(fleet, signal.SIGINT)
    fleet.start_coordinator()


def kill_coordinator(fleet: Fleet) -> None:
    stop_coordinator(fleet, signal.SIGKILL)
    fleet.start_coordinator()


def interrupt_board(fleet: Fleet) -> None:
    stop_board(fleet, fleet.dice.choice(fleet.boards), signal.SIGINT)
    fleet.start_boards()


def kill_board(fleet: Fleet) -> None:
    stop_board(fleet, fleet.dice.choice(fleet.boards), signal.SIGKILL)
    fleet.start_boards()


def restart_all(fleet: Fleet) -> None:
    stop_coordinator(fleet, signal.SIGTERM)
    for board in fleet.boards:
        stop_board(fleet, board, signal.SIGTERM)
    fleet.start_coordinator()
    fleet.start_boards()


def await_end(fleet: Fleet) -> None:
    fleet.end_coordinator()
    fleet.run = fleet.report()["run"]
    rules.check_stopped_coordinator(fleet)
    for board in fleet.boards:
        board.run = fleet.run
        board.agent.end()
        rules.check_stopped_board(fleet, board)
    rules.check_files(fleet)


def finish(fleet: Fleet) -> int:
    """Lets the run reach its last round, whose number it returns. Afterwards nothing runs."""
    stop_coordinator(fleet, signal.SIGTERM)
    rounds = fleet.report()["rounds"] + fleet.dice.randint(3, 6)
    fleet.start_coordinator("--rounds", str(rounds))
    await_end(fleet)
    return rounds


def start_finished_run(fleet: Fleet) -> None:
    """Without its boards, as a service does at boot. Then the run is prolonged."""
    rounds = finish(fleet)
    job, before, report = fleet.job, models_in(fleet.home), fleet.report()
    fleet.job = replace(job, rejoin_s=0.05)
    fleet.start_coordinator("--rounds", str(rounds))
    fleet.end_coordinator()
    require(models_in(fleet.home) == before, "the models of a finished run have changed")
    require(fleet.report()["test_loss"] == report["test_loss"], "the report of a finished run has changed")
    fleet.job = job
    fleet.start_coordinator()
    fleet.start_boards()


def change_run(fleet: Fleet, job: plan.Job) -> None:
    """The boards keep running, and have to store the model of the run that they leave."""
    stop_coordinator(fleet, fleet.dice.choice([signal.SIGINT, signal.SIGKILL]))
    run, boards = fleet.run, [board for board in fleet.boards if rules.has_model(fleet, board)]
    fleet.job = job
    fleet.start_coordinator("--fresh")
    fleet.await_votes()
    for board in boards:
        rules.model_of(board, run)


def second_job(fleet: Fleet) -> None:
    change_run(fleet, replace(plan.draw_job(fleet.dice), name="second" if fleet.job.name == "first" else "first"))


def fresh_run(fleet: Fleet) -> None:
    change_run(fleet, fleet.job)


def predictions(fleet: Fleet) -> list[list[dict[str, str]]]:
    """Of each model of the current run."""
    paths = [rules.model_of(board, fleet.run).path for board in fleet.boards if rules.has_model(fleet, board)]
    if not fleet.job.local:
        paths.append(os.path.join(fleet.home, fleet.job.name + SUFFIX))
    options = ["--probabilities"] if fleet.job.loss == "softmax_cross_entropy" else []
    outputs = [fleet.signet("predict", path, fleet.test_table, *options) for path in paths]
    return [list(csv.DictReader(text.splitlines())) for text in outputs]


def continue_model(fleet: Fleet) -> None:
    """On other data, and with another order of columns and classes, a step of length 0 changes no prediction."""
    finish(fleet)
    before = predictions(fleet)
    if not fleet.job.local:  # The boards may have an earlier, better model.
        before = before[-1:] * len(before)
    start = f"starts/{len(fleet.daemons)}{SUFFIX}"
    shutil.copy(os.path.join(fleet.home, fleet.job.name + SUFFIX), os.path.join(fleet.home, start))
    fleet.boards[0].logger.append(100, shift=0.5)
    fleet.boards[0].logger.append(2, state="even")
    job = replace(fleet.job, start=start, swaps_features=not fleet.job.swaps_features)
    if not job.local:  # local layers only continue with the same order of outputs
        job = replace(job, swaps_outputs=not job.swaps_outputs)
    fleet.job = replace(job, endless=False, rate=1e-12)
    fleet.start_coordinator("--fresh", "--rounds", "1")
    if fleet.dice.random() < 0.5:  # before the run has begun
        fleet.end_coordinator(signal.SIGKILL)
        fleet.start_coordinator("--rounds", "1")
    fleet.start_boards()
    await_end(fleet)
    for old, new in zip(sum(before, []), sum(predictions(fleet), []), strict=True):
        for key in ("p_high", "p_low", "p", "q", "score"):
            # Other rows may decide differently whether a target rests at 0.
            if key in old and max(float(old[key]), float(new[key])) == 0:
                continue
            require(key not in old or math.isclose(float(old[key]), float(new[key]), rel_tol=1e-4, abs_tol=1e-5),
                    f"model.start has changed a prediction from {old} to {new}")
    fleet.job = job
    fleet.start_coordinator("--fresh")
    fleet.start_boards()


def diverge(fleet: Fleet) -> None:
    """A run of the same name with an absurd rate replaces no model."""
    finish(fleet)
    job, folders = fleet.job, [fleet.home, *(board.folder for board in fleet.boards)]
    before = [models_in(folder) for folder in folders]
    fleet.job = replace(job, endless=False, rate=1000, linear_layers=6, start="", evaluation="none")
    fleet.start_coordinator("--fresh", "--rounds", "1")
    fleet.start_boards()
    require(fleet.coordinator.wait(fleet.limit_s) != 0, "the coordinator of a diverged run reports success")
    for board in fleet.boards:
        board.agent.end()
    for folder, models in zip(folders, before):
        now = models_in(folder)
        for name, model in models.items():
            require(".diverged" in name or now.get(name) == model, f"a diverged model has replaced {model.path}")
    fleet.job = job
    fleet.start_coordinator("--fresh")
    fleet.start_boards()


def serve(fleet: Fleet) -> None:
    """The fleet moves to `serve`, trains two jobs there, and moves back."""
    stop_coordinator(fleet, signal.SIGTERM)
    served, hows = Served(fleet), [signal.SIGKILL, signal.SIGTERM]
    served.begin()
    first = served.start(fleet.job)
    run = served.await_rounds()["run"]
    served.restart(fleet.dice.choice(hows))
    require(served.await_rounds()["run"] == run, "another run goes on after a restart")
    served.ask("stop")
    served.restart(fleet.dice.choice(hows))
    served.await_idle("stopped")

    second = served.start(replace(plan.draw_job(fleet.dice), name="third"))
    served.await_rounds()
    served.finish()
    served.ask("resume", first)
    require(served.await_rounds()["run"] == run, "another run was resumed")
    served.finish()
    for listed in served.ask("runs", first, second)["runs"]:
        model = read_model(listed["model"])
        require((model.run, model.round) == (listed["run"], listed["round"]), f"{model.path} is not the last model")
        for board in fleet.boards:
            if not board.plan.pauses:
                rules.model_of(board, listed["run"])
    fleet.end_coordinator(signal.SIGTERM)
    fleet.start_coordinator("--fresh")
    fleet.start_boards()
