"""A test with its own network and host name. A hosts file stands in for mDNS, and its name server never answers."""

import os
import socket
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path

from waiting import wait_for

UNSHARE = ["unshare", "--map-root-user", "--net", "--mount", "--uts"]
WAIT_S = 25  # A look-up at the name server takes a minute.


class OwnNetwork(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(dir="/tmp")  # The path of a socket must be short.
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        os.environ["XDG_CACHE_HOME"] = folder.name
        for name, text in {"nsswitch.conf": "passwd: files\ngroup: files\nhosts: files dns\n", "hosts": "",
                           "resolv.conf": "nameserver 127.0.0.1\noptions timeout:30 attempts:2\n"}.items():
            (self.folder / name).write_text(text)
            self.output("mount", "--bind", name, f"/etc/{name}")
            self.addCleanup(self.output, "umount", f"/etc/{name}")
        socket.sethostname("desk.lab.example")
        self.output("ip", "link", "add", "radio", "type", "veth", "peer", "name", "router")
        self.addCleanup(self.output, "ip", "link", "delete", "radio")
        for device in "lo", "radio", "router":
            self.output("ip", "link", "set", device, "up")
        name_server = socket.socket(type=socket.SOCK_DGRAM)
        self.addCleanup(name_server.close)
        name_server.bind(("127.0.0.1", 53))
        (self.folder / "rows.csv").write_text("level,state\n3,low\n8,high\n")

    def output(self, *command: str) -> str:
        return subprocess.check_output(command, cwd=self.folder, text=True, timeout=WAIT_S)

    def start(self, *command: str) -> "subprocess.Popen[bytes]":
        process = subprocess.Popen(command, cwd=self.folder)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def wait_for(self, condition: Callable[[], bool], what: str) -> None:
        wait_for(condition, what, WAIT_S, pause_s=0.2)

    def serve_at(self, addresses: list[str], page: str = "") -> "subprocess.Popen[bytes]":
        self.output("ip", "address", "flush", "dev", "radio")
        for address in addresses:
            self.output("ip", "address", "add", f"{address}/24", "dev", "radio")
        (self.folder / "hosts").write_text(f"{addresses[0]} desk.local\n")
        self.wait_for(lambda: "state UP" in self.output("ip", "link", "show", "radio"), "no carrier")
        coordinator = self.start("signet-coordinator", "serve", "--listen", "tcp://0.0.0.0:7300", "--page", page)
        self.wait_for(lambda: not subprocess.run(["signet", "status"], cwd=self.folder, capture_output=True).returncode,
                      "the coordinator does not answer")
        return coordinator


def main() -> None:
    """Runs the tests of the calling script, whose arguments are the folders of the three programs."""
    if sys.argv[1] == "--inside":
        unittest.main(argv=sys.argv[:1])
    folders = [os.path.abspath(folder) for folder in sys.argv[1:]]
    os.environ["PATH"] = os.pathsep.join([*folders, os.environ["PATH"], "/usr/sbin"])
    if subprocess.run(["sh", "-c", "command -v ip"], capture_output=True).returncode:
        print("skipped: iproute2 is not installed")
        sys.exit(4)
    if subprocess.run([*UNSHARE, "ip", "link", "add", "type", "veth"]).returncode:
        print("skipped: this user may not create a network of its own")
        sys.exit(4)
    os.execvp(UNSHARE[0], [*UNSHARE, sys.executable, "-B", sys.argv[0], "--inside"])
