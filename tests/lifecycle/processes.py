"""Starts the programs, and waits for conditions."""

import os
import signal
import subprocess
import sys
from typing import Callable, TypeVar

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "support"))
import waiting  # noqa: E402

T = TypeVar("T")
LONG_S = waiting.LONG_S


def require(condition: object, complaint: str) -> None:
    if not condition:
        raise AssertionError(complaint)


def wait_for(what: str, condition: Callable[[], T | None], pause_s: float = 0.01, growth: float = 1.3) -> T:
    """The pauses grow, because most conditions start a process."""
    return waiting.wait_for(condition, what, pause_s=pause_s, growth=growth)


def environment(folder: str, **more: str) -> dict[str, str]:
    """Without the variables of a service that may have started this test."""
    kept = {key: value for key, value in os.environ.items() if key.endswith("SAN_OPTIONS") or key in ("PATH", "TZ")}
    return {**kept, "HOME": folder, **more}


def output_of(command: list[str], folder: str) -> str:
    done = subprocess.run(command, cwd=folder, env=environment(folder), stdin=subprocess.DEVNULL, capture_output=True,
                          text=True, timeout=LONG_S, check=False)
    require(done.returncode == 0, f"{' '.join(command)} ended with {done.returncode}: {done.stderr}")
    return done.stdout


class Daemon:
    """A program in the background, which dies with the thread that started it."""

    def __init__(self, command: list[str], folder: str, log: str, **variables: str) -> None:
        self.log = log
        with open(log, "wb") as file:
            self.process = subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], cwd=folder,
                                            env=environment(folder, **variables), stdin=subprocess.DEVNULL,
                                            stdout=file, stderr=subprocess.STDOUT)

    def text(self) -> str:
        with open(self.log, encoding="utf-8", errors="replace") as file:
            return file.read()

    def runs(self) -> bool:
        return self.process.poll() is None

    def wait(self) -> int:
        wait_for(f"the end of {os.path.basename(self.log)}", lambda: not self.runs(), 0.003)
        return self.process.returncode

    def end(self, how: signal.Signals | None = None) -> None:
        """Sends a signal, if one is given, and requires a clean end unless that is SIGKILL."""
        if how is not None:
            self.process.send_signal(how)
        code = self.wait()
        require(code == 0 or how == signal.SIGKILL, f"{os.path.basename(self.log)} ended with {code}")

    def freeze(self) -> None:
        """Afterwards its files are as a crash would leave them."""
        if self.runs():
            self.process.send_signal(signal.SIGSTOP)
            if self.process.returncode is None:
                os.waitid(os.P_PID, self.process.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)

    def thaw(self) -> None:
        self.process.send_signal(signal.SIGCONT)
