"""Ports for the programs that tests and benchmarks start. CONTRIBUTING.md explains how they are reserved."""

import contextlib
import random
import socket

_reservations: list[socket.socket] = []


def _listen(port: int) -> socket.socket:
    return socket.create_server(("127.0.0.1", port))


def free_ports() -> int:
    """The first of three consecutive free ports, which no other test gets while this process runs."""
    for port in random.SystemRandom().sample(range(20_000, 32_000, 4), 1000):
        with contextlib.suppress(OSError), _listen(port + 3) as reservation:
            with _listen(port), _listen(port + 1), _listen(port + 2):
                _reservations.append(reservation.dup())
                return port
    raise OSError("no free ports between 20000 and 32000")
