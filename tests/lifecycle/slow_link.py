"""The network between the boards and their coordinator."""

import contextlib
import socket
import threading
import time

DELAY_S = 0.03


class SlowLink:
    """Gives boards one address for all coordinators, which choose their own ports. It delays their answers, so that
    a run needs little processor time while the test waits."""

    def __init__(self, delay_s: float = DELAY_S) -> None:
        self.delay_s = delay_s
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"tcp://127.0.0.1:{self.listener.getsockname()[1]}"
        self.port: int | None = None  # of the coordinator; connections wait while there is none
        self.closed = False
        threading.Thread(target=self.accept, daemon=True).start()

    def close(self) -> None:
        self.closed = True
        self.listener.shutdown(socket.SHUT_RDWR)
        self.listener.close()

    def accept(self) -> None:
        with contextlib.suppress(OSError):  # after close()
            while True:
                threading.Thread(target=self.serve, args=(self.listener.accept()[0],), daemon=True).start()

    def serve(self, board: socket.socket) -> None:
        with board, contextlib.suppress(OSError):  # the board connects again
            while (port := self.port) is None:
                if self.closed:
                    return
                time.sleep(DELAY_S)
            with socket.socket() as coordinator:
                coordinator.connect(("127.0.0.1", port))
                upward = threading.Thread(target=carry, args=(board, coordinator, 0), daemon=True)
                upward.start()
                carry(coordinator, board, self.delay_s)
                upward.join()


def carry(source: socket.socket, sink: socket.socket, delay_s: float) -> None:
    with contextlib.suppress(OSError):  # one side has ended
        sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        while data := source.recv(1 << 16):
            time.sleep(delay_s)
            sink.sendall(data)
    with contextlib.suppress(OSError):
        sink.shutdown(socket.SHUT_WR)
