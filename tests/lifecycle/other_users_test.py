#!/usr/bin/python3
"""On loopback, another user of the machine gets neither the page, a model nor a vote; with real processes.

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
FORWARD = """import asyncio, sys
async def pass_on(source, sink):
    while part := await source.read(4096):
        sink.write(part)
    sink.close()
async def join(asking, answered):
    answering, asked = await asyncio.open_connection("127.0.0.1", int(sys.argv[2]))
    await asyncio.gather(pass_on(asking, asked), pass_on(answering, answered))
async def serve():
    server = await asyncio.start_server(join, "127.0.0.1", int(sys.argv[1]))
    print("listening", flush=True)
    await server.serve_forever()
asyncio.run(serve())"""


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
        self.port = free_ports()
        self.address, self.page = f"tcp://{host}:{self.port}", f"http://127.0.0.1:{self.port + 1}"
        self.start_coordinator(*options, user=user, users_seen=users_seen)

    def start_coordinator(self, *options: str, user: int, users_seen: str = "") -> None:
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

    def agent(self, user: int, *options: str) -> Daemon:
        (self.fleet.folder / "log.csv").write_text(rows(600, 1))
        return self.fleet.start(f"u{user}", *as_user(user), self.programs / "signet-agent", "serve", "--name",
                                f"u{user}", "--coordinator", self.address, "--data", "log.csv", *options)

    def forward(self, port: int, user: int) -> int:
        """Returns the port at which this user forwards connections to `port`."""
        own = free_ports()
        forward = self.fleet.start(f"forward-{own}", *as_user(user), sys.executable, "-c", FORWARD, str(own), str(port))
        self.fleet.wait_for(lambda: "listening" in forward.text(), "the forward")
        return own

    def assert_refused(self, agent: Daemon, why: str) -> None:
        self.assertEqual(agent.wait(self.fleet.limit_s), REFUSED)
        self.assertRegex(agent.text(), why + '.*set encryption = "on"')

    def status_for(self, user: int, link: str) -> int:
        return int(self.fleet.execute(*as_user(user), sys.executable, "-c", FETCH, link).stdout)

    def check_fleet(self) -> None:
        self.agent(OWNER)
        (self.fleet.folder / "job.toml").write_text("".join(f"{key} = {value}\n" for key, value in JOB.items()))
        self.assertIn(f"in use on 'u{OWNER}'", self.signet("start", "job.toml", "--wait").stdout)

        for stranger in [self.agent(user, "--encryption", "off") for user in (STRANGER, ROOT)]:
            self.assert_refused(stranger, "admits only agents of its own user")
        self.assertIn("a connection was refused", self.coordinator.text())
        self.assertEqual(list(self.fleet.folder.glob(f"u{STRANGER}*.safetensors")), [])
        self.assertNotIn(str(STRANGER), self.signet("models").stdout + self.signet("agents").stdout)

        link = json.loads(self.signet("page", "--json").stdout)["links"][0]
        self.assertEqual([self.status_for(user, link) for user in (OWNER, STRANGER)], [200, 303])
        for path in "/?", "/data/fleet?", "/data/model?id=1&", "/metrics?":
            self.assertEqual([self.status_for(user, self.page + path) for user in (OWNER, ROOT, STRANGER)],
                             [200, 401, 401])
        self.assertEqual(self.status_for(STRANGER, link.replace("/?", "/data/model?id=1&")), 200)

    def test_only_the_owner_needs_no_key(self) -> None:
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

    def test_a_forward_of_root_needs_the_key(self) -> None:
        self.serve("127.0.0.1")
        key = json.loads(self.signet("page", "--json").stdout)["links"][0].partition("?")[2]
        link = f"http://127.0.0.1:{self.forward(self.port + 1, ROOT)}/data/fleet?"
        self.assertEqual([self.status_for(STRANGER, link + query) for query in ("", key)], [401, 200])

    def test_a_forward_of_root_brings_no_agent_in_but_the_owners_tunnel_does(self) -> None:
        self.serve("127.0.0.1")
        self.address = f"tcp://127.0.0.1:{self.forward(self.port, ROOT)}"
        self.assert_refused(self.agent(STRANGER, "--encryption", "off"), "admits only agents of its own user")
        self.address = f"tcp://127.0.0.1:{self.forward(self.port, OWNER)}"
        self.agent(OWNER)
        self.fleet.wait_for(lambda: str(OWNER) in self.signet("models").stdout, "the owner's agent")

    def test_an_agent_says_nothing_to_another_users_coordinator(self) -> None:
        for host, user, users in ("127.0.0.1", STRANGER, (OWNER, ROOT)), ("localhost", ROOT, (OWNER,)):
            self.serve(host, "--encryption", "off", user=user)
            for agent in [self.agent(one) for one in users]:
                self.assert_refused(agent, "only for a coordinator of its own user")
            self.assertEqual(json.loads(self.signet("agents", "--json").stdout)["agents"], [])

    def test_an_agent_checks_again_when_another_user_takes_over_the_port(self) -> None:
        self.serve("127.0.0.1")
        agent = self.agent(OWNER)
        self.fleet.wait_for(lambda: str(OWNER) in self.signet("models").stdout, "the owner's agent")
        self.coordinator.terminate()
        self.coordinator.wait()
        for file in self.fleet.folder.glob("s*.*"):
            os.chown(file, STRANGER, STRANGER)
        self.start_coordinator("--encryption", "off", user=STRANGER)
        self.assert_refused(agent, "only for a coordinator of its own user")
        self.assertEqual(json.loads(self.signet("agents", "--json").stdout)["agents"], [])

    def test_without_encryption_every_agent_is_admitted(self) -> None:
        self.serve("127.0.0.1", "--encryption", "off")
        self.agent(STRANGER, "--encryption", "off")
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
