#!/usr/bin/python3
"""`signet upgrade` and `signet set` with real daemons. The test plays root's installer; `./dev upgrade-test` has the
real one.

    tests/lifecycle/upkeep_test.py build/dev"""

import gzip
import hashlib
import os
import random
import signal
import sys
from pathlib import Path

from processes import wait_for
from retrained_fleet import Service, content, write
from retraining_test import REFUSED, FleetCase, main, rows

KEY, OLD, NEW = "A1" * 20, "0.14.1", "0.14.2"
PACKAGE = random.Random(1).randbytes(300_000)


def put(path, data):
    Path(path).parent.mkdir(parents=True, exist_ok=True)
    Path(path).write_bytes(data if isinstance(data, bytes) else data.encode())


def armored(key):
    return f"-----BEGIN PGP PUBLIC KEY BLOCK-----\nComment: {key}\n\n"


class UpkeepCase(FleetCase):
    command = ("serve",)

    def at(self, board, path):
        return self.fleet.path(board, "root", path)

    def inbox(self, board, name):
        return self.at(board, "var/lib/signet-agent/upgrade/" + name)

    def boot(self, board, version=OLD, configuration=""):
        """As the service of a package."""
        if board in self.fleet.agents:
            self.fleet.agents.pop(board).stop(signal.SIGKILL)
        put(self.at(board, "var/lib/signet-upgrade/installed"), version + " arm64\n")
        put(self.at(board, "usr/share/keyrings/signet.asc"), armored(KEY))
        for folder in ("run/systemd/system", "var/lib/signet-agent"):
            os.makedirs(self.at(board, folder), exist_ok=True)
        write(self.fleet.log(board), rows(1500, board))
        command = [*self.fleet.agent_command(board, configuration), "--board-root", self.fleet.path(board, "root")]
        logs = self.fleet.path("logs", f"{board}-{len(os.listdir(self.fleet.path('logs')))}")
        self.fleet.agents[board] = Service(command, self.fleet.path(board), logs,
                                           STATE_DIRECTORY=self.at(board, "var/lib/signet-agent"))

    def repository(self, version=NEW, key=KEY):
        listed = (f"Package: signet-agent\nVersion: {version}\nFilename: pool/agent.deb\n"
                  f"SHA256: {hashlib.sha256(PACKAGE).hexdigest()}\n").encode()
        packed = gzip.compress(listed, mtime=0)
        for name, data in {"signet.asc": armored(key), "pool/agent.deb": PACKAGE,
                           "dists/stable/main/binary-arm64/Packages": listed,
                           "dists/stable/main/binary-arm64/Packages.gz": packed,
                           "dists/stable/InRelease": "\n".join(hashlib.sha256(one).hexdigest()
                                                               for one in (listed, packed))}.items():
            put(self.fleet.path("packages", name), data)
        return "packages"

    def upgrades(self, key="state"):
        return {board["name"]: board[key] for board in self.fleet.ask("upgrade")["boards"]}

    def await_upgrades(self, key="state", **wanted):
        wait_for(f"the {key}s {wanted}", lambda: self.upgrades(key) == wanted, 0.05)

    def asking(self):
        return [board for board in self.fleet.agents if os.path.exists(self.inbox(board, "install"))]

    def begin_installation(self):
        board, = wait_for("a request for the installer", self.asking, 0.05)
        self.assertEqual(content(self.inbox(board, "signet-agent.deb")), PACKAGE)
        put(self.at(board, "var/lib/signet-upgrade/previous.deb"), "")
        put(self.at(board, "var/lib/signet-upgrade/step"), content(self.inbox(board, "install")) + b" contact\n")
        os.remove(self.inbox(board, "install"))
        return board

    def install(self):
        board = self.begin_installation()
        self.boot(board, NEW)
        heard = self.inbox(board, "heard")
        wait_for("the contact", lambda: os.path.exists(heard) and content(heard) == NEW.encode())
        self.assertEqual(os.listdir(self.at(board, "var/lib/signet-agent")), self.files_before[board])
        os.remove(self.at(board, "var/lib/signet-upgrade/previous.deb"))
        return board


class Upgrades(UpkeepCase):
    def test_one_board_goes_first_a_failure_stops_the_rest_and_a_new_order_needs_no_download(self):
        self.open(keys=True)
        for board in "ab":
            self.boot(board)
        self.await_upgrades("version", a=OLD, b=OLD)
        done = self.fleet.signet("upgrade", self.repository())
        self.assertRegex(done.stdout, rf"\na +{OLD} +{NEW} +32\d(\.\d)? kB\n", done.stderr)

        first = self.begin_installation()
        other, = set("ab") - {first}
        self.await_upgrades(**{first: "installing", other: "waiting"})
        self.assertFalse(os.path.exists(self.inbox(other, "signet-agent.deb")))
        os.remove(self.at(first, "var/lib/signet-upgrade/previous.deb"))
        self.boot(first)
        self.await_upgrades(**{first: "failed", other: "waiting"})
        self.fleet.coordinator.stop()
        self.fleet.serve()
        self.assertIn("did not reach the coordinator", self.upgrades("text")[first])
        self.assertIn("the upgrade has stopped at", self.fleet.signet("status").stdout)

        written = os.stat(self.inbox(first, "signet-agent.deb")).st_mtime_ns
        planned = {one["name"]: one["bytes"] for one in self.fleet.ask("upgrade", "packages")["boards"]}
        self.assertEqual(planned[first], 0)
        wait_for("the next attempt", self.asking)
        self.assertEqual(os.stat(self.inbox(first, "signet-agent.deb")).st_mtime_ns, written)
        self.files_before = {board: os.listdir(self.at(board, "var/lib/signet-agent")) for board in "ab"}
        self.assertEqual([self.install(), self.install()], [first, other])
        self.await_upgrades(a="done", b="done")
        self.assertNotIn("upgrade", self.fleet.signet("status").stdout)
        wait_for("the deletion of the package", lambda: not os.path.exists(self.inbox(other, "signet-agent.deb")))
        self.train({"round.agents": "2"})

    def test_nothing_is_sent_with_another_key_to_a_later_version_or_to_a_board_that_cannot_take_it(self):
        self.open("plain")
        self.boot("a")
        self.boot("off", configuration='upgrades = "off"')
        self.boot("private", configuration="privacy.epsilon_max = 2")
        self.await_upgrades(a="idle", off="unable", plain="unable", private="unable")
        for words, complaint in ((("0.14.2", "B2" * 20), "signed with another key"), (("0.14.0",), "is older")):
            done = self.fleet.signet("upgrade", self.repository(*words))
            self.assertEqual(done.returncode, REFUSED, done.stderr)
            self.assertIn(complaint, done.stderr)
        self.assertEqual(self.fleet.signet("upgrade", self.repository(), "off", "plain", "private").returncode, REFUSED)
        put(self.fleet.path("packages", "pool/agent.deb"), PACKAGE[1:])
        self.assertIn("is not the file that the repository lists", self.fleet.signet("upgrade", "packages").stderr)
        self.assertFalse(os.path.exists(self.fleet.path("signet.packages")))

        self.fleet.ask("upgrade", self.repository())
        self.assertEqual(self.begin_installation(), "a")
        for board in ("off", "private"):
            self.assertFalse(os.path.exists(self.inbox(board, "")))


class Settings(UpkeepCase):
    def settings(self, board):
        return {one["key"]: one["state"] for one in self.fleet.ask("set", board)["settings"]}

    def test_the_owner_learns_of_a_lacking_column_and_renames_it_from_the_laptop(self):
        self.open("a", agent="training.batch = 32")
        self.add("b", text=rows(1500, "b").replace("u,level", "u,height", 1))
        self.write_job({"data.features": '["u", "level"]', "round.agents": "2"})
        self.fleet.ask("start", "job.toml")
        wait_for("the cause", lambda: "'level'" in self.fleet.signet("agents").stdout, 0.05)
        self.assertNotIn("height", self.fleet.coordinator.text())
        self.fleet.ask("stop")

        self.fleet.ask("set", "b", "data.rename.height", "level")
        self.fleet.ask("set", "a", "training.batch", "8")
        self.fleet.ask("set", "a", "data.paths.j", "/etc")
        wait_for("the answers", lambda: self.settings("b") == {"data.rename.height": "applied"}
                 and self.settings("a") == {"training.batch": "refused", "data.paths.j": "refused"}, 0.05)
        for key in ("data.path", "privacy.epsilon_max", "guest.hours", "share_readings", "upgrades"):
            self.assertEqual(self.fleet.signet("set", "a", key, "1").returncode, 2, key)
        self.fleet.agents["b"].kill()
        self.train({"data.features": '["u", "level"]', "round.agents": "2"})
        self.assertEqual(set(self.fleet.decisions()), {"a", "b"})

        self.fleet.ask("set", "b", "data.rename.height", "--clear")
        wait_for("the clearing", lambda: self.settings("b") == {}, 0.05)


if __name__ == "__main__":
    sys.exit(main())
