"""The network between boards and their coordinator."""
from __future__ import annotations

import contextlib
import socket
import threading
import time


class Proxy:
    """Passes connections on to a port of this machine, counts their bytes, and delays the answers by `delay_s`.

    Connections wait while `port` is None, and data wait while `is_up` is cleared, as when Wi-Fi stalls.
    Unless it `is_tunnel`, it stands for the board's own network: it has the coordinator's small segments, so that a
    board counts as near however late the answers come."""

    def __init__(self, port: int | None = None, delay_s: float = 0, is_tunnel: bool = False) -> None:
        self.port, self.delay_s = port, delay_s
        self.bytes = {"up": 0, "down": 0}
        self.sent: bytearray | None = None  # If a test sets it, it gets all that the boards send.
        self.is_up = threading.Event()
        self.is_up.set()
        self._closed = threading.Event()
        self._lock = threading.Lock()
        self._listener = socket.create_server(("127.0.0.1", 0))
        if not is_tunnel:
            self._listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1200)
        self.address = f"tcp://127.0.0.1:{self._listener.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        self._closed.set()
        self._listener.shutdown(socket.SHUT_RDWR)
        self._listener.close()

    def _accept(self) -> None:
        with contextlib.suppress(OSError):  # after close()
            while True:
                threading.Thread(target=self._serve, args=(self._listener.accept()[0],), daemon=True).start()

    def _serve(self, board: socket.socket) -> None:
        with board, contextlib.suppress(OSError):  # The board connects again.
            while (port := self.port) is None:
                if self._closed.wait(0.03):
                    return
            with socket.create_connection(("127.0.0.1", port)) as coordinator:
                upward = threading.Thread(target=self._copy, args=(board, coordinator, "up"), daemon=True)
                upward.start()
                self._copy(coordinator, board, "down")
                upward.join()

    def _copy(self, source: socket.socket, target: socket.socket, way: str) -> None:
        with contextlib.suppress(OSError):  # One side has ended.
            target.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 16):
                self.is_up.wait()
                if way == "down" and self.delay_s:
                    time.sleep(self.delay_s)
                with self._lock:
                    self.bytes[way] += len(data)
                    if way == "up" and self.sent is not None:
                        self.sent += data
                target.sendall(data)
        with contextlib.suppress(OSError):
            target.shutdown(socket.SHUT_WR)
