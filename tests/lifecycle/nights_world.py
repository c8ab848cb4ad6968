"""The pumps of nights_test.py: their logs, their troubles, and what their models know."""

import dataclasses
import os
import random
import re
import shutil
import time
from pathlib import Path

from processes import require, wait_for
from retrained_fleet import content, labels, write

# Each board is alone in having seen one fault of its pump.
CENTRES = {"bearing": (6, 0, 0), "dry": (0, 6, 0), "clog": (0, 0, 6), "leak": (-6, 0, 0), "belt": (0, -6, 0)}
# A board can have one trouble of each group at a time. The rows of a "lost" log cannot be put back.
POWER, PACE, LOG = ("off", "dead"), ("paused", "hot", "slowed", "warm"), ("shrunken", "lost", "missing", "no path")
HEADER, LATER_ROWS = "u,v,w,y\n", 30


def rows(count, seed, *states, named=False):
    """Unless they are `named`, all faults have one label, so that no guard of classes protects them."""
    dice = random.Random(seed)
    return "".join(",".join(f"{dice.gauss(10 + centre, 1):.2f}" for centre in CENTRES.get(state, (0, 0, 0)))
                   + f",{state if named or state == 'normal' else 'fault'}\n"
                   for state in dice.choices(states, k=count))


def set_sensors(root, celsius, has_low_voltage=False):
    """As on a Raspberry Pi. Returns the folder for --board-root."""
    for name, value in {"thermal/thermal_zone0/type": "cpu-thermal", "thermal/thermal_zone0/temp": 1000 * celsius,
                        "hwmon/hwmon0/name": "rpi_volt", "hwmon/hwmon0/in0_lcrit_alarm": int(has_low_voltage)}.items():
        path = Path(root, "sys/class", name)
        path.parent.mkdir(parents=True, exist_ok=True)
        write(str(path), f"{value}\n")
    return root


def recalls_of(fleet, model, named=False):
    """For each fault, the share of its later rows that the model finds."""
    write(fleet.path("later.csv"), HEADER + "".join(rows(LATER_ROWS, fault, fault) for fault in CENTRES))
    done = fleet.signet("predict", model, "later.csv")
    require(done.returncode == 0, done.stderr)
    header, *lines = (line.split(",") for line in done.stdout.splitlines())
    answers = [line[header.index("class")] for line in lines]
    return {fault: answers[LATER_ROWS * at:][:LATER_ROWS].count(fault if named else "fault") / LATER_ROWS
            for at, fault in enumerate(CENTRES)}


@dataclasses.dataclass(eq=False)
class Board:
    folder: str
    name: str
    fault: str
    troubles: dict = dataclasses.field(default_factory=dict)  # and the night in which each ends
    booted_with: set = dataclasses.field(default_factory=set)

    def __repr__(self):
        return self.name + (f" ({', '.join(self.troubles)})" if self.troubles else "")

    def has(self, *troubles):
        return any(trouble in self.troubles for trouble in troubles)

    def settings(self):
        """The troubles that begin and end with a restart of its agent."""
        return set(self.troubles) - {"shrunken", "lost"}

    def is_ready(self):
        return not self.has(*POWER, "missing", "no path")

    def votes(self):
        return self.is_ready() and not self.has("paused", "hot")

    def has_small_log(self):
        return self.has("shrunken", "lost")


class Pumps:
    """The job "j" reads data.paths.j. The second job, "k", reads data.path, and also has a board of its own."""

    def __init__(self, fleet, seed, count, named):
        self.fleet, self.seed, self.named = fleet, seed, named
        self.boards = [Board(name, name, fault) for name, fault in zip("abcde"[:count], CENTRES)]
        os.mkdir(fleet.path("pumps"))

    def log(self, board):
        return self.fleet.path("pumps", board.folder + ".csv")

    def write_meter_log(self, folder):
        write(self.fleet.log(folder), "p,q,r,z\n" + rows(60, folder, "normal", "dry"))

    def write_log(self, board, night):
        count, states = (24, ["normal"]) if board.has_small_log() else (500, ["normal", board.fault])
        if board.has("missing"):
            Path(self.log(board)).unlink(missing_ok=True)
        else:
            seed = f"{self.seed} {board.fault} {night}"
            write(self.log(board), HEADER + rows(count, seed, *states, named=self.named))

    def boot(self, board):
        """A larger batch stands for the slower processor of a slowed board."""
        board.booted_with = board.settings()
        self.write_meter_log(board.folder)
        file = Path(self.fleet.path(board.folder, "agent.toml"))
        if not file.exists():
            self.fleet.enrol(board.folder, board.name)
        hour = (time.localtime(time.time() + 86400 * self.fleet.calendar.days).tm_hour + 12) % 24
        lines = re.findall(r"(?m)^(?:coordinator|server_key|key_file) = .*", file.read_text())
        lines += [f'data.path = "{self.fleet.log(board.folder)}"', "training.threads = 1"]
        lines += [f'data.paths.j = "{self.log(board)}"'] * (not board.has("no path"))
        lines += [f'guest.hours = "{hour:02}:00-{hour:02}:30"'] * board.has("paused")
        lines += ["training.batch = 1024"] * board.has("slowed", "warm")
        file.write_text("\n".join(lines) + "\n")
        celsius = 85 if board.has("hot") else 77 if board.has("warm") else 50
        root = set_sensors(self.fleet.path(board.folder, "root"), celsius, board.has("slowed"))
        self.fleet.switch_on(board.folder, options=("--board-root", root), waits=False)

    def boot_before_disks(self):
        """After a power cut, all agents start without their logs. None may replace a model that it took with data."""
        models = {}
        for board in self.boards:
            self.switch_off(board)
            self.await_connection_closed(board)
            Path(self.log(board)).unlink(missing_ok=True)
            path = self.fleet.model(board.folder)
            if os.path.exists(path) and int(labels(path).get("board_samples", 0)) > 0:
                models[path] = content(path)
            if not board.has(*POWER):
                self.boot(board)
        self.settle()
        for path, model in models.items():
            require(content(path) == model, f"{path} was replaced without a comparison")

    def switch_off(self, board):
        """A board that leaves an open run may count as connected for longer than the run waits."""
        if board.folder in self.fleet.agents:
            self.fleet.switch_off(board.folder, waits=False)

    def replace_card(self, board):
        """As docs/operations.md says. The board joins again when it boots."""
        self.switch_off(board)
        shutil.rmtree(self.fleet.path(board.folder))
        self.fleet.ask("revoke", board.name)

    def apply_troubles(self, night):
        for board in self.boards:
            self.write_log(board, night)
            if board.settings() != board.booted_with and board.folder in self.fleet.agents:
                self.switch_off(board)
                self.await_connection_closed(board)
            if board.folder not in self.fleet.agents and not board.has(*POWER):
                self.boot(board)

    def await_connection_closed(self, board):
        wait_for(f"{board} to leave", lambda: not any(one["name"] == board.name and one["connected"]
                                                      for one in self.fleet.ask("models")["boards"]), 0.1)

    def settle(self):
        """Waits until each board that is on has connected, and has answered its offers."""
        def is_settled():
            quiet = {one["name"] for one in self.fleet.ask("models")["boards"]
                     if one["connected"] and all(model["state"] != "pending" for model in one["models"])}
            return all(board.name in quiet for board in self.boards if not board.has(*POWER))

        wait_for(f"the boards {self.boards} to connect and answer", is_settled, 0.2)

    def recalls(self, model):
        return recalls_of(self.fleet, model, self.named)
