"""Real programs in the background, for all test scripts and studies."""
from __future__ import annotations

import os
import signal
import subprocess
from collections.abc import Callable, Mapping, Sequence
from pathlib import Path
from typing import TypeVar

from waiting import LONG_S, wait_for

T = TypeVar("T")


def clean_environment(home: str | Path, **more: str) -> dict[str, str]:
    """Without the variables of a service that may have started this test."""
    kept = {key: value for key, value in os.environ.items() if key.endswith("SAN_OPTIONS") or key in ("PATH", "TZ")}
    return {**kept, "HOME": str(home), **more}


class Daemon(subprocess.Popen):
    """A program that dies with the thread that started it. Its output is appended to the file `log`."""

    def __init__(self, command: Sequence[str | Path], folder: str | Path, log: str | Path, /, **variables: str) -> None:
        self.log = Path(log)
        with self.log.open("ab") as file:
            self._log_start = file.tell()
            super().__init__(["setpriv", "--pdeathsig", "KILL", *command], cwd=folder, stdin=subprocess.DEVNULL,
                             env=clean_environment(folder, **variables), stdout=file, stderr=file)

    def text(self) -> str:
        """The log since this program started."""
        return self.log.read_bytes()[self._log_start:].decode(errors="replace")

    def runs(self) -> bool:
        return self.poll() is None

    def stop(self, how: signal.Signals = signal.SIGTERM, limit_s: float = LONG_S) -> int:
        """Returns the exit code."""
        self.send_signal(how)
        return self.wait(limit_s)

    def crash(self) -> None:
        self.stop(signal.SIGKILL)

    def end(self, how: signal.Signals | None = None) -> None:
        """Sends a signal, if one is given, and requires a clean end unless that is SIGKILL."""
        code = self.wait(LONG_S) if how is None else self.stop(how)
        assert code == 0 or how == signal.SIGKILL, f"{self.log.name} ended with {code}"

    def freeze(self) -> None:
        """Afterwards its files are as a crash would leave them."""
        self.send_signal(signal.SIGSTOP)
        if self.returncode is None:
            os.waitid(os.P_PID, self.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def thaw(self) -> None:
        self.send_signal(signal.SIGCONT)


class BaseFleet:
    """The programs of one test, which share a folder and an environment. Each command and wait has `limit_s`."""

    def __init__(self, folder: str | Path, environment: Mapping[str, str], limit_s: float = LONG_S) -> None:
        self.folder, self.environment, self.limit_s = Path(folder), dict(environment), limit_s
        self.daemons: list[Daemon] = []

    def path(self, *parts: str) -> str:
        return os.path.join(self.folder, *parts)

    def start(self, name: str, /, *command: str | Path, **variables: str) -> Daemon:
        """Starts a program with these further environment variables. Its output goes to NAME.log."""
        return self.start_in(self.folder, name, *command, **variables)

    def start_in(self, folder: str | Path, name: str, /, *command: str | Path, **variables: str) -> Daemon:
        self.daemons.append(Daemon(command, folder, self.path(f"{name}.log"), **self.environment | variables))
        return self.daemons[-1]

    def execute(self, *command: str | Path) -> subprocess.CompletedProcess[str]:
        return subprocess.run(command, cwd=self.folder, env=clean_environment(self.folder) | self.environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=self.limit_s,
                              check=False)

    def wait_for(self, condition: Callable[[], T | None], what: str) -> T:
        return wait_for(condition, what, self.limit_s, pause_s=0.05, story=self.story)

    def story(self) -> str:
        """The end of the newest logs, for the message of a failure."""
        return "".join(f"--- {daemon.log.name}\n{daemon.text()[-3000:]}" for daemon in self.daemons[-8:])

    def kill(self) -> None:
        for daemon in self.daemons:
            daemon.crash()
