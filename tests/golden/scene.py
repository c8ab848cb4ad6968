"""A run with real programs in a scratch folder, for the writer of golden runs and for their test."""
from __future__ import annotations

import json
import os
import shutil
import socket
import struct
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from daemons import BaseFleet, Daemon  # noqa: E402
from ports import free_ports  # noqa: E402
from waiting import wait_for  # noqa: E402

BOARDS = ("attic", "cellar", "garage")
WAIT_S = 90

# The trainer protocol, as docs/trainer.md defines it.
HEADER = struct.Struct("<4sHHQQQQdQQ")
HELLO, WELCOME, REFUSED, TRAIN, PART, LAST, ABSTAIN = range(1, 8)


class Programs(NamedTuple):
    """Absolute paths."""

    agent: str
    coordinator: str
    cli: str


def type_of(message: bytes) -> int:
    return int(HEADER.unpack_from(message)[2])


def round_of(message: bytes) -> int:
    return int(HEADER.unpack_from(message)[3])


def read_message(stream: Any) -> bytes:
    """The next message of the trainer protocol; nothing at the end of the stream."""
    try:
        header = stream.read(HEADER.size)
        return bytes(header + stream.read(HEADER.unpack(header)[-1])) if header else b""
    except ConnectionResetError:
        return b""


def read_answer(stream: Any) -> bytes:
    """All messages with which a trainer answers one request."""
    answer = last = read_message(stream)
    while last and type_of(last) == PART:
        last = read_message(stream)
        answer += last
    return answer


def header_of(data: bytes) -> tuple[dict[str, Any], int]:
    """The header of a safetensors file, and the offset of its values."""
    start = 8 + int.from_bytes(data[:8], "little")
    return json.loads(data[8:start]), start


def metadata_of(path: Path) -> dict[str, str]:
    return dict(header_of(path.read_bytes())[0]["__metadata__"])


def tensors_of(path: Path) -> dict[str, tuple[float, ...]]:
    """The values of a safetensors file."""
    data = path.read_bytes()
    header, start = header_of(data)
    del header["__metadata__"]
    places = {name: tensor["data_offsets"] for name, tensor in header.items()}
    return {name: struct.unpack_from(f"<{(end - begin) // 4}f", data, start + begin)
            for name, (begin, end) in places.items()}


class Scene(BaseFleet):
    """A scratch folder with the files of `sources`. After an exception, it prints the logs of its programs."""

    def __init__(self, programs: Programs, *sources: Path, folder: Path | None = None) -> None:
        self.programs = programs
        folder = folder or Path(tempfile.mkdtemp(prefix="signet-golden-"))
        super().__init__(folder, {**os.environ, "XDG_CACHE_HOME": str(folder / "cache")}, WAIT_S)
        for source in sources:
            for file in filter(Path.is_file, source.iterdir()):
                shutil.copy(file, self.folder)
        self.address = f"tcp://127.0.0.1:{free_ports()}"
        (self.folder / "coordinator.toml").write_text('page = ""\n')

    def __enter__(self) -> Scene:
        return self

    def __exit__(self, error: object, *_: object) -> None:
        self.kill()
        if error:
            print(self.story())
        shutil.rmtree(self.folder)

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text()

    def start_coordinator(self, *options: str) -> Daemon:
        return self.start("coordinator", self.programs.coordinator, "run", "job.toml", "--config", "coordinator.toml",
                          "--listen", self.address, "--state", "run.signet", *options)

    def serve(self) -> Daemon:
        """Starts `signet-coordinator serve`, and waits until it answers."""
        coordinator = self.start("coordinator", self.programs.coordinator, "serve", "--config", "coordinator.toml",
                                 "--listen", self.address)
        wait_for(lambda: self.run("status", "--control", "serve.signet.control").returncode == 0, "the coordinator")
        return coordinator

    def start_agent(self, board: str, *options: str) -> Daemon:
        (self.folder / f"{board}.toml").write_text(
            f'model.file = "{board}.safetensors"\ntrainer.socket = "{self.folder}/{board}.sock"\n'
            f'privacy.ledger = "{board}.ledger"\nguest.too_hot_c = 150\n')
        return self.start(board, self.programs.agent, "run", "--config", f"{board}.toml", "--name", board,
                          "--coordinator", self.address, *options)

    def start_agents(self, tables: Path | None = None) -> list[Daemon]:
        """With the tables in this folder, or else for trainers."""
        return [self.start_agent(board, *(["--data", str(tables / f"{board}.csv")] if tables else []))
                for board in BOARDS]

    def connect_trainer(self, board: str) -> socket.socket:
        link = socket.socket(socket.AF_UNIX)
        wait_for(lambda: link.connect_ex(f"{self.folder}/{board}.sock") == 0, f"the socket of {board}")
        link.settimeout(WAIT_S)
        return link

    def finish(self) -> None:
        """Waits for all programs, which must succeed."""
        codes = [process.wait(WAIT_S) for process in self.daemons]
        assert not any(codes), f"exit codes {codes}"

    def run(self, *command: str) -> subprocess.CompletedProcess[str]:
        return self.execute(self.programs.cli, *command)

    def signet(self, *command: str) -> str:
        """The output of a command of `signet`, which must succeed."""
        done = self.run(*command)
        assert done.returncode in (0, 9, 10, 11), done.stderr  # The last three are states of a saved run.
        return done.stdout

    def ask(self, *command: str) -> list[Any]:
        """The JSON documents that a command of `signet` prints."""
        documents, rest = [], self.signet(*command, "--json").strip()
        while rest:
            document, end = json.JSONDecoder().raw_decode(rest)
            documents.append(document)
            rest = rest[end:].lstrip()
        return documents

    def saved_run(self, state: str = "run.signet") -> dict[str, Any]:
        """All that `signet` reads in the state file."""
        return {question: self.ask(question, "--state", state) for question in ("status", "agents", "rounds")}
