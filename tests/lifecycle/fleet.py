"""A coordinator and its boards, each in a folder of its own."""

import json
import os
import random
import re
import signal
import time
from typing import Any

import tables
from model_files import write_foreign_model
from plan import HIDDEN, BoardPlan, Plan
from processes import BaseFleet, Daemon, Proxy, output_of, require, wait_for


def write_text(path: str, text: str) -> None:
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)


class Board:
    agent: Daemon

    def __init__(self, plan: BoardPlan, folder: str, dice: random.Random) -> None:
        self.plan, self.name, self.folder = plan, plan.name, folder
        columns = tables.COLUMNS[::-1] if plan.swaps_columns else tables.COLUMNS
        self.logger = tables.Logger(os.path.join(folder, "logs"), columns, dice)
        self.logger.add_other_files(with_table=plan.keep > 0)
        self.logger.append(160)
        self.run = ""  # the last one that it has taken part in
        # The name of the file with the newest model, whatever its job.
        self.newest = {"service": "model", "file": "mine"}.get(plan.models)
        text = f'data.path = "{"logs" if plan.reads == "folder" else "logs/log.csv"}"\ntraining.threads = 1\n'
        if plan.keep:
            text += f'data.keep = {plan.keep}\ndata.delete_old = "yes"\n'
        if plan.models == "file":
            text += 'model.file = "mine.safetensors"\n'
        if plan.pauses:
            hour = time.localtime().tm_hour
            text += f'guest.hours = "{(hour + 6) % 24:02}:00-{(hour + 7) % 24:02}:00"\n'
        write_text(os.path.join(folder, "agent.toml"), text)


class Fleet(BaseFleet):
    coordinator: Daemon

    def __init__(self, plan: Plan, folder: str, programs: str) -> None:
        super().__init__(folder, {})
        self.programs, self.job = programs, plan.job
        self.dice = random.Random(f"events {plan.seed}")
        self.boards = [Board(board, os.path.join(folder, board.name), self.dice) for board in plan.boards]
        self.home = os.path.join(folder, "coordinator")
        os.makedirs(os.path.join(self.home, "test"))
        self.test_table = os.path.join(self.home, "test", "test.csv")
        write_text(self.test_table, tables.header(tables.COLUMNS) + tables.rows(self.dice, 60, tables.COLUMNS))
        starts = os.path.join(self.home, "starts")
        os.mkdir(starts)
        write_foreign_model(os.path.join(starts, "foreign.safetensors"), [(HIDDEN, 2), (HIDDEN, 6)], self.dice)
        # One address for all coordinators. With the delay, a run needs little processor time while the test waits.
        self.link = Proxy(delay_s=0.03)
        self.run = ""
        # What rules.py has seen: the best evaluation of each run, and its last round in each folder.
        self.best: dict[str, tuple[float, int]] = {}
        self.stored: dict[tuple[str, str, str], int] = {}

    def __enter__(self) -> "Fleet":
        return self

    def __exit__(self, *_: object) -> None:
        self.link.close()
        self.kill()

    def signet(self, *words: str) -> str:
        return output_of([os.path.join(self.programs, "signet"), *words], self.home)

    def ask(self, question: str) -> Any:
        return json.loads(self.signet(question, "--json", "--state", self.job.name + ".signet", "--timeout-s", "60"))

    def launch(self, role: str, folder: str, command: list[str], **variables: str) -> Daemon:
        program = os.path.join(self.programs, command[0])
        return self.start_in(folder, f"{len(self.daemons)}-{role}", program, *command[1:], **variables)

    def start_coordinator(self, *options: str) -> None:
        if "--fresh" in options:
            self.run = ""
        write_text(os.path.join(self.home, "job.toml"), self.job.text(len(self.boards)))
        if self.job.evaluation == "test data":
            options += ("--data", "test")
        self.start_daemon("run", "job.toml", "--json", "report.json", *options)

    def start_daemon(self, *words: str) -> None:
        self.coordinator = daemon = self.launch("coordinator", self.home, [
            "signet-coordinator", *words, "--listen", "tcp://127.0.0.1:0", "--encryption", "on", "--page", "",
            "--progress", "none"])

        def port() -> int | None:
            runs, found = daemon.runs(), re.search(r"may join at tcp://127.0.0.1:(\d+)\n", daemon.text())
            require(runs or found, "the coordinator did not start")
            return int(found[1]) if found else None
        self.link.port = wait_for("the coordinator's port", port)

    def end_coordinator(self, how: signal.Signals | None = None) -> None:
        if how is not None:
            self.link.port = None
        self.coordinator.end(how)
        self.link.port = None

    def start_board(self, board: Board) -> None:
        variables = {"STATE_DIRECTORY": board.folder} if board.plan.models == "service" else {}
        board.agent = self.launch(board.name, board.folder, [
            "signet-agent", "run", "--config", "agent.toml", "--coordinator", self.link.address], **variables)

    def start_boards(self) -> None:
        for board in self.boards:
            if not board.agent.runs():
                self.start_board(board)

    def enrol_boards(self, control: str) -> None:
        for board in self.boards:
            token = self.signet("token", "--control", control, "--timeout-s", "60").strip()
            output_of([os.path.join(self.programs, "signet-agent"), "join", token, "--config", "agent.toml",
                       "--name", board.name, "--no-start"], board.folder)
            self.start_board(board)

    def begin(self) -> None:
        self.start_coordinator()
        self.enrol_boards(self.job.name + ".signet.control")
        self.await_votes()

    def await_votes(self, count: int = 7) -> None:
        """Each board answers so many more rounds: with a vote, unless it pauses."""
        def answers() -> dict[str, int]:
            require(self.coordinator.runs(), "the coordinator has ended")
            for board in self.boards:
                require(board.agent.runs(), f"{board.name} has ended with {board.agent.returncode}")
            known = {agent["name"]: agent for agent in self.ask("agents")["agents"]}
            return {board.name: known.get(board.name, {}).get("abstentions" if board.plan.pauses else "votes") or 0
                    for board in self.boards}
        before = answers()
        time.sleep(0.4)  # each question costs a process
        wait_for("votes of all boards",
                 lambda: all(now >= before[name] + count for name, now in answers().items()), 0.2)
        self.run = self.run or self.ask("status")["run"]
        for board in self.boards:
            board.run = self.run

    def report(self) -> dict[str, Any]:
        with open(os.path.join(self.home, "report.json"), encoding="utf-8") as file:
            return json.load(file)
