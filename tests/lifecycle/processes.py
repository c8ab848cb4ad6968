"""Runs commands, waits for conditions, and gives the scripts of this folder the modules of tests/support."""

import os
import subprocess
import sys
from typing import Callable, TypeVar

sys.path.insert(0, os.path.join(os.path.dirname(__file__), "..", "support"))
import waiting  # noqa: E402
from daemons import BaseFleet, Daemon, clean_environment  # noqa: E402, F401
from ports import free_ports  # noqa: E402, F401
from proxy import Proxy  # noqa: E402, F401

T = TypeVar("T")
LONG_S = waiting.LONG_S


def require(condition: object, complaint: str) -> None:
    if not condition:
        raise AssertionError(complaint)


def wait_for(what: str, condition: Callable[[], T | None], pause_s: float = 0.01, growth: float = 1.3) -> T:
    """The pauses grow, because most conditions start a process."""
    return waiting.wait_for(condition, what, pause_s=pause_s, growth=growth)


def output_of(command: list[str], folder: str) -> str:
    done = subprocess.run(command, cwd=folder, env=clean_environment(folder), stdin=subprocess.DEVNULL,
                          capture_output=True, text=True, timeout=LONG_S, check=False)
    require(done.returncode == 0, f"{' '.join(command)} ended with {done.returncode}: {done.stderr}")
    return done.stdout
