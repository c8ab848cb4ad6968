#!/usr/bin/python3
"""Measures one coordinator with thousands of boards, over encrypted connections on loopback.

The boards run in a few processes (fleet_boards.cpp). Each has the session of a real agent, with its own key, connection
and replica, and votes at random without computing a gradient. The job has the default settings. For each fleet:

1. The boards join, and train for --seconds. The coordinator's processor time includes all threads, the kernel, and
   the heartbeats in that time. Then the commands of an operator and the page are timed.
2. The boards only send heartbeats, which gives the cost of one.
3. They send 512 more each. The queues of a connection then have the size that they reach in a long run.
4. The coordinator is killed and started again, and ends the run. All replicas must be equal.
"""
import argparse
import contextlib
import json
import os
import queue
import resource
import shutil
import sqlite3
import subprocess
import sys
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator
from typing import Any

import fleet_plot
import rounds

OUTPUTS = 100  # of the one dense layer
BOARDS_PER_PROCESS = 2500
FILES_PER_BOARD = 5  # in its process: the connection, and libzmq's sockets for it
WAIT_MAX = 1200  # seconds for one step
ROUNDS_MIN = 4  # measured

JOB = """
name = "fleet"
data = {{ format = "idx", classes = {outputs}, normalise = "none" }}
model = {{ input = [{inputs}], layers = [{{ type = "dense", units = {outputs} }}] }}
round = {{ agents = {agents}{timeouts} }}
stop = {{ rounds = {rounds} }}
"""
CARRY = 'vote = { feedback = "carry" }\n'
CARRY_FROM = 7  # the rounds before it search for the units


def wait_until(what: str, condition: Callable[[], bool]) -> None:
    begin = time.monotonic()
    while not condition():
        waited = time.monotonic() - begin
        if waited > WAIT_MAX:
            sys.exit(f"{what}: not within {WAIT_MAX} s")
        time.sleep(0.1 + waited / 50)


def seconds_of(action: Callable[[], object]) -> float:
    begin = time.monotonic()
    action()
    return time.monotonic() - begin


class Coordinator:
    def __init__(self, options: argparse.Namespace, folder: str, agents: int) -> None:
        self.options, self.folder, self.agents = options, folder, agents
        self.address = f"tcp://127.0.0.1:{rounds.free_ports()}"
        self.page = f"http://127.0.0.1:{rounds.free_ports()}"

    def path(self, name: str) -> str:
        return os.path.join(self.folder, name)

    def start(self, last_round: int = 1_000_000) -> None:
        beat = self.options.heartbeat
        timeouts = f", heartbeat_s = {beat}, silence_s = {10 * beat}, rejoin_s = {10 * beat}" if beat else ""
        with open(self.path("job.toml"), "w") as job:
            job.write(JOB.format(outputs=OUTPUTS, inputs=self.options.dimension // OUTPUTS - 1, agents=self.agents,
                                 timeouts=timeouts, rounds=last_round) + (CARRY if self.options.carry else ""))
        with open(self.path("log"), "a") as log:
            self.process = subprocess.Popen(
                [f"{self.options.build}/coordinator/signet-coordinator", "run", "job.toml", "--progress", "none",
                 "--listen", self.address, "--page", self.page, "--encryption", "on", "--state", "state", "--fleet",
                 "fleet", "--json", "report.json"], cwd=self.folder, stdout=log, stderr=log)

    def kill(self) -> None:
        self.process.kill()
        self.process.wait()
        with contextlib.suppress(FileNotFoundError):
            os.remove(self.path("state.control"))

    def ask(self, command: str) -> dict[str, Any]:
        """The answer of the running coordinator; empty if it gives none."""
        if self.process.poll() is not None:
            with open(self.path("log")) as log:
                sys.exit("the coordinator has ended:\n" + "".join(log.readlines()[-20:]))
        if not os.path.exists(self.path("state.control")):
            return {}  # signet would lock the state file, which the coordinator is about to open
        asked = subprocess.run([f"{self.options.build}/cli/signet", command, "--json", "--control", "state.control"],
                               cwd=self.folder, capture_output=True, text=True)
        return dict(json.loads(asked.stdout)) if asked.returncode == 0 else {}

    def answer_seconds(self, command: str) -> float:
        return seconds_of(lambda: self.ask(command) or sys.exit(f"signet {command} got no answer"))

    def page_seconds(self, route: str) -> float:
        direct = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        return seconds_of(lambda: direct.open(self.page + route, timeout=WAIT_MAX).read())

    def wait_for_all(self) -> None:
        wait_until("all boards join", lambda: self.ask("status").get("agents_ready") == self.agents)

    def processor_seconds(self) -> float:
        clock = (~self.process.pid << 3) | 2  # as clock_getcpuclockid(3) computes it on Linux
        return time.clock_gettime(clock)

    def peak_mb(self) -> float:
        with open(f"/proc/{self.process.pid}/status") as status:
            return next(int(line.split()[1]) for line in status if line.startswith("VmHWM")) * 1024 / 1e6

    def enrol(self) -> list[str]:
        """Writes new keys directly into the fleet file. Returns a line for each board."""
        keys = subprocess.check_output([f"{self.options.build}/tests/bench/bench_fleet", str(self.agents)], text=True)
        boards = [f"board-{number:05} {pair}" for number, pair in enumerate(keys.splitlines())]
        wait_until("the coordinator starts", lambda: bool(self.ask("status")))
        self.kill()
        with contextlib.closing(sqlite3.connect(self.path("fleet"))) as fleet, fleet:
            fleet.executemany("INSERT INTO keys (name, key, revoked) VALUES (?, ?, 0)",
                              (board.split()[:2] for board in boards))
        return boards


class Boards:
    """The processes of the boards."""

    def __init__(self, coordinator: Coordinator, boards: list[str]) -> None:
        self.coordinator = coordinator
        self.answers: queue.Queue[int] = queue.Queue()
        self.rounds: list[tuple[int, float, float]] = []  # round, time, processor time of the coordinator
        self.processes: list[subprocess.Popen[bytes]] = []
        files = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
        count = max(2, -(-len(boards) // min(BOARDS_PER_PROCESS, files // FILES_PER_BOARD)))
        for number in range(count):
            with open(coordinator.path(f"boards-{number}"), "w") as file:
                file.write("\n".join(boards[number::count]))
            self.processes.append(subprocess.Popen(
                [f"{coordinator.options.build}/tests/bench/bench_fleet", coordinator.address,
                 coordinator.path("fleet.key"), file.name], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0))
            threading.Thread(target=self.listen, args=(number,), daemon=True).start()

    def listen(self, number: int) -> None:
        for line in self.processes[number].stdout or []:
            word, value = line.split()
            if word == b"done":
                self.answers.put(int(value))
            elif number == 0:
                with contextlib.suppress(OSError):  # the coordinator has ended
                    self.rounds.append((int(value), time.monotonic(), self.coordinator.processor_seconds()))

    def order(self, letter: bytes) -> int:
        """Returns the number of messages that all boards have sent."""
        for process in self.processes:
            assert process.stdin is not None
            process.stdin.write(letter)
        return sum(self.answers.get(timeout=WAIT_MAX) for _ in self.processes)

    def after(self, first_round: int, seconds: float) -> tuple[int, float, float]:
        """The first entry of `rounds` that is from `first_round` on, and at least `seconds` from now."""
        end = time.monotonic() + seconds
        wait_until(f"round {first_round}", lambda: bool(self.rounds) and self.rounds[-1][0] >= first_round
                   and self.rounds[-1][1] >= end)
        return self.rounds[-1]

    def kill(self) -> None:
        for process in self.processes:
            process.kill()
            process.wait()


@contextlib.contextmanager
def fleet_of(options: argparse.Namespace, agents: int) -> Iterator[tuple[Coordinator, Boards]]:
    with contextlib.ExitStack() as cleanup:
        # In the build folder, because /tmp may be in memory, where saving a round costs nothing.
        coordinator = Coordinator(options, tempfile.mkdtemp(prefix="fleet-", dir=options.build), agents)
        cleanup.callback(shutil.rmtree, coordinator.folder)
        if options.log:
            cleanup.callback(shutil.copy, coordinator.path("log"), options.log)
        coordinator.start()
        cleanup.callback(coordinator.kill)
        enrolled = coordinator.enrol()
        coordinator.start()
        boards = Boards(coordinator, enrolled)
        cleanup.callback(boards.kill)
        yield coordinator, boards


def heartbeat_us(coordinator: Coordinator, boards: Boards, round_s: float) -> float:
    time.sleep(2 + 3 * round_s)  # until the open round is closed, and all boards have its update
    sent, begin = boards.order(b"c"), coordinator.processor_seconds()
    time.sleep(max(5, coordinator.options.heartbeat))
    return (coordinator.processor_seconds() - begin) / (boards.order(b"c") - sent) * 1e6


def votes_between(coordinator: Coordinator, first: int, end: int) -> int:
    with contextlib.closing(sqlite3.connect(coordinator.path("state"))) as state:
        return int(state.execute("SELECT sum(voters) FROM rounds WHERE round >= ? AND round < ?",
                                 (first, end)).fetchone()[0])


def check_end(coordinator: Coordinator) -> None:
    coordinator.process.wait(WAIT_MAX)
    with open(coordinator.path("report.json")) as file:
        report = json.load(file)
    if coordinator.process.returncode != 0 or not report["replicas_equal"]:
        sys.exit(f"the run did not end with equal replicas: {report}")


def measure(options: argparse.Namespace, agents: int) -> dict[str, float]:
    print(f"measuring {agents} boards", file=sys.stderr)
    row: dict[str, float] = {"agents": agents}
    with fleet_of(options, agents) as (coordinator, boards):
        row["join_s"] = seconds_of(coordinator.wait_for_all)
        first, began, used = boards.after(CARRY_FROM if options.carry else 2, 1)
        end, ended, total = boards.after(first + ROUNDS_MIN, options.seconds)
        row["round_s"] = (ended - began) / (end - first)
        row["status_s"] = max(coordinator.answer_seconds("status") for _ in range(10))
        row["agents_s"] = coordinator.answer_seconds("agents")
        row["page_s"] = coordinator.page_seconds("/data/run")
        row["metrics_s"] = coordinator.page_seconds("/metrics")
        row["early_mb"] = coordinator.peak_mb()
        boards.order(b"h")
        row["heartbeat_us"] = heartbeat_us(coordinator, boards, row["round_s"])
        if not options.quick:
            boards.order(b"a")
        boards.order(b"v")
        reached = boards.after(boards.rounds[-1][0] + 1, 0)[0]
        if not options.quick:
            row["memory_mb"] = coordinator.peak_mb()
        coordinator.kill()
        coordinator.start(last_round=reached + 3 + int(3 / row["round_s"]))
        row["restart_s"] = seconds_of(coordinator.wait_for_all)
        row["restart_processor_s"] = coordinator.processor_seconds()
        check_end(coordinator)
        votes = votes_between(coordinator, first, end)
        row["vote_us"] = (total - used) / votes * 1e6
        row["voted_percent"] = 100 * votes / agents / (end - first)
        with open(coordinator.path("log")) as log:
            row["log_lines"] = len(log.readlines())
    return row


FIGURES = [
    ("agents", "boards", ".0f"), ("vote_us", "processor time per vote, us", ".0f"),
    ("heartbeat_us", "processor time per heartbeat, us", ".0f"), ("round_s", "round, s", ".3f"),
    ("voted_percent", "votes in time, %", ".1f"), ("early_mb", "memory in the first rounds, MB", ".0f"),
    ("memory_mb", "memory in a long run, MB", ".0f"), ("join_s", "all boards have joined, s", ".1f"),
    ("restart_s", "all are back after a restart, s", ".1f"), ("restart_processor_s", "  processor time, s", ".1f"),
    ("status_s", "signet status (slowest of 10), s", ".2f"), ("agents_s", "signet agents, s", ".2f"),
    ("page_s", "data of the page, s", ".2f"), ("metrics_s", "metrics, s", ".2f"),
    ("log_lines", "lines in the log", ".0f")]


def main() -> None:
    parser = argparse.ArgumentParser(prog="./dev bench fleet", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", required=True, help="build folder (./dev fills it in)")
    parser.add_argument("--json", metavar="FILE", help="write the figures as JSON")
    parser.add_argument("--plot", metavar="FILE", help="plot the figures as SVG and PNG")
    parser.add_argument("--log", metavar="FILE", help="keep the coordinator's log of the last fleet")
    parser.add_argument("--agents", default="100,1000,10000", help="sizes of the fleets; 10,000 boards need 8 GB")
    parser.add_argument("--dimension", type=int, default=100_000, help="number of parameters")
    parser.add_argument("--seconds", type=float, default=10, help="time in which votes are measured")
    parser.add_argument("--carry", action="store_true", help="votes with a carry, as for boards whose data differ")
    parser.add_argument("--heartbeat", type=float, default=0, metavar="S",
                        help="seconds between heartbeats, with timeouts to match, for a slow or busy machine")
    parser.add_argument("--quick", action="store_true", help="leave out step 3, which takes the longest")
    options = parser.parse_args()
    options.build = os.path.abspath(options.build)
    rows = [measure(options, int(agents)) for agents in options.agents.split(",")]
    for key, label, form in FIGURES:
        if key in rows[0]:
            print(f"{label:<34}" + "".join(f"{row[key]:>10{form}}" for row in rows))
    if options.json:
        with open(options.json, "w") as file:
            json.dump(rows, file, indent=2)
    if options.plot:
        fleet_plot.draw(rows, options.plot)


if __name__ == "__main__":
    main()
