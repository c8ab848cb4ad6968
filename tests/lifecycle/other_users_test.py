#!/usr/bin/python3
"""On loopback, another user of the machine gets neither the page nor a model; with real processes.

    tests/lifecycle/other_users_test.py build/dev"""

import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from lifecycle_test import copy_programs
from processes import BaseFleet, Daemon, free_ports, wait_for
from retraining_test import JOB, REFUSED, rows

ROOT, OWNER, STRANGER, NOBODY = 0, 61001, 61002, 65534
FETCH = """import http.client, sys, urllib.parse
link = urllib.parse.urlsplit(sys.argv[1])
connection = http.client.HTTPConnection(link.netloc)
connection.request("GET", f"{link.path}?{link.query}")
print(connection.getresponse().status)"""


def as_user(user: int) -> list[str]:
    # A change of the user clears the signal with which a Daemon ends.
    return ["setpriv", f"--reuid={user}", f"--regid={user}", "--clear-groups", "--pdeathsig", "KILL"]


def has_ipv6() -> bool:
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return False
    return True


class OtherUsers(unittest.TestCase):
    programs = Path()

    def serve(self, host: str, *options: str, user: int = OWNER, users_seen: str = "") -> None:
        """With `users_seen`, the coordinator has a user namespace with that map, as under PrivateUsers=yes."""
        self.fleet = BaseFleet(tempfile.mkdtemp(dir=self.programs), {})
        self.addCleanup(self.fleet.kill)
        self.fleet.folder.chmod(0o777)
        port = free_ports()
        self.address, self.page = f"tcp://{host}:{port}", f"http://127.0.0.1:{port + 1}"
        waits = ["unshare", "--user", "sh", "-c", 'until grep -q . /proc/self/uid_map; do sleep 0.02; done; exec "$@"',
                 "-"] if users_seen else []
        self.coordinator = self.fleet.start("coordinator", *as_user(user), *waits, self.programs / "signet-coordinator",
                                            "serve", "--listen", self.address, "--page", self.page, *options)
        if users_seen:
            process = Path(f"/proc/{self.coordinator.pid}")
            wait_for("the namespace", lambda: not (process / "uid_map").read_text())
            for name in "gid_map", "uid_map":
                (process / name).write_text(users_seen)
        self.fleet.wait_for(lambda: self.signet("page").returncode == 0, "the coordinator")

    def signet(self, *words: str) -> "subprocess.CompletedProcess[str]":
        return self.fleet.execute(self.programs / "signet", *words, "--control", "serve.signet.control")

    def agent(self, user: int) -> Daemon:
        (self.fleet.folder / "log.csv").write_text(rows(600, 1))
        return self.fleet.start(f"u{user}", *as_user(user), self.programs / "signet-agent", "serve", "--name",
                                f"u{user}", "--coordinator", self.address, "--data", "log.csv")

    def status_for(self, user: int, link: str) -> int:
        return int(self.fleet.execute(*as_user(user), sys.executable, "-c", FETCH, link).stdout)

    def check_fleet(self) -> None:
        self.agent(OWNER)
        self.agent(ROOT)
        job = {**JOB, "round.agents": "2"}
        (self.fleet.folder / "job.toml").write_text("".join(f"{key} = {value}\n" for key, value in job.items()))
        self.assertIn(f"in use on 'u0', 'u{OWNER}'", self.signet("start", "job.toml", "--wait").stdout)

        stranger = self.agent(STRANGER)
        self.assertEqual(stranger.wait(self.fleet.limit_s), REFUSED)
        self.assertIn('set encryption = "on"', stranger.text())
        self.assertIn("a connection was refused", self.coordinator.text())
        self.assertEqual(list(self.fleet.folder.glob(f"u{STRANGER}*.safetensors")), [])
        self.assertNotIn(str(STRANGER), self.signet("models").stdout + self.signet("agents").stdout)

        link = json.loads(self.signet("page", "--json").stdout)["links"][0]
        self.assertEqual([self.status_for(user, link) for user in (OWNER, STRANGER)], [200, 303])
        for path in "/?", "/data/fleet?", "/data/model?id=1&", "/metrics?":
            self.assertEqual([self.status_for(user, self.page + path) for user in (OWNER, ROOT, STRANGER)],
                             [200, 200, 401])
        self.assertEqual(self.status_for(STRANGER, link.replace("/?", "/data/model?id=1&")), 200)

    def test_only_the_owner_and_root_need_no_key(self) -> None:
        self.serve("127.0.0.1")
        self.check_fleet()

    @unittest.skipUnless(has_ipv6(), "this machine has no IPv6")
    def test_the_same_holds_for_a_port_with_ipv6(self) -> None:
        self.serve("[::1]")
        self.check_fleet()

    def test_the_same_holds_with_the_users_that_the_service_sees(self) -> None:
        self.serve("localhost", users_seen=f"0 0 1\n{OWNER} {OWNER} 1\n")
        self.check_fleet()

    def test_a_coordinator_that_looks_like_all_other_users_requires_keys(self) -> None:
        self.serve("127.0.0.1", user=NOBODY, users_seen=f"0 0 1\n{NOBODY} {NOBODY} 1\n")
        self.assertIn("agents need keys", self.coordinator.text())
        self.assertEqual(self.signet("token", "--address", self.address).returncode, 0)
        self.assertEqual(self.status_for(STRANGER, self.page + "/metrics"), 401)

    def test_without_encryption_every_agent_is_admitted(self) -> None:
        self.serve("127.0.0.1", "--encryption", "off")
        self.agent(STRANGER)
        self.fleet.wait_for(lambda: str(STRANGER) in self.signet("models").stdout, "the other user's agent")
        self.assertEqual(self.status_for(STRANGER, self.page + "/metrics"), 401)


def main() -> int:
    if os.getuid() != 0 or subprocess.run([*as_user(OWNER), "unshare", "--user", "true"], check=False).returncode != 0:
        print("skipped: only root can be other users, and give them namespaces")
        return 4
    OtherUsers.programs = folder = Path(tempfile.mkdtemp(prefix="signet-users-"))
    try:
        folder.chmod(0o755)
        os.umask(0o022)
        copy_programs(sys.argv.pop(1), str(folder))
        return 0 if unittest.main(exit=False).result.wasSuccessful() else 1
    finally:
        shutil.rmtree(folder)


if __name__ == "__main__":
    sys.exit(main())
