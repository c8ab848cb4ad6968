#!/usr/bin/python3
"""A board's system as on Raspberry Pi OS: closed home folders, a root in RAM, limits of memory.

    tests/lifecycle/board_system_test.py build/dev

The test runs in a mount namespace of its own, which needs root."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest

from lifecycle_test import copy_programs
from processes import Daemon, clean_environment, wait_for
from retrained_fleet import RetrainedFleet, content, write
from retraining_test import JOB, rows

AGENT, PI, OTHER = 64001, 64002, 64003
LOG = "/home/pi/log.csv"


def run(*command: str) -> None:
    subprocess.run(command, check=True)


def as_user(user: int, group: int = 0) -> list[str]:
    return ["setpriv", f"--reuid={user}", f"--regid={group or user}", "--clear-groups"]


class BoardSystem(unittest.TestCase):
    programs = ""

    def setUp(self) -> None:
        self.folder = tempfile.mkdtemp(dir=self.programs)
        os.chmod(self.folder, 0o777)
        self.agent = os.path.join(self.programs, "signet-agent")

    def mount(self, place: str, *arguments: str) -> str:
        place = os.path.join(self.folder, place)
        if not os.path.exists(place):
            os.makedirs(place)
        run("mount", "--no-mtab", *arguments, place)
        self.addCleanup(run, "umount", "--no-mtab", "--lazy", place)
        return place

    def output(self, *command: str, code: int | None = None) -> str:
        done = subprocess.run(command, cwd=self.folder, env=clean_environment(self.folder), text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        if code is not None:
            self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def make_home(self) -> None:
        """A log in a closed home, a model for it, and the user of the services."""
        self.mount("/home", "-t", "tmpfs", "-o", "mode=755", "home")
        os.mkdir("/home/pi", 0o700)
        os.chown("/home/pi", PI, PI)
        write(LOG, rows(300, 1))
        write(f"{self.folder}/job.toml", "".join(f"{key} = {value}\n" for key, value in JOB.items()))
        os.mkdir(f"{self.folder}/boards")
        shutil.copy(LOG, f"{self.folder}/boards")
        self.output(f"{self.programs}/signet", "simulate", "job.toml", "--boards", "boards",
                    "--export", "m.safetensors")
        self.mount("/run", "-t", "tmpfs", "run")
        etc = self.mount("etc", "-t", "tmpfs", "-o", "mode=755", "etc")
        os.makedirs(f"{etc}/systemd/system")
        shutil.copy("/etc/ld.so.cache", etc)
        write(f"{etc}/passwd", f"signet-agent:x:{AGENT}:{AGENT}::/:/bin/false\n")
        self.mount("/etc", "--bind", etc)

    def follow(self, path: str) -> Daemon:
        daemon = Daemon([*as_user(AGENT), self.agent, "predict", "m.safetensors", "--follow", path, "--json"],
                        self.folder, tempfile.mktemp(dir=self.folder))
        self.addCleanup(daemon.wait)
        self.addCleanup(daemon.kill)
        return daemon

    def test_no_command_says_that_a_file_in_a_closed_folder_is_missing(self) -> None:
        self.make_home()
        signet, coordinator = f"{self.programs}/signet", f"{self.programs}/signet-coordinator"
        commands = [[signet, "status", "--state", "/home/pi/j.signet"],
                    [signet, "runs", "--state", "/home/pi/j.signet"],
                    [signet, "predict", "/home/pi/m.safetensors", "boards/log.csv"],
                    [signet, "export", "m.safetensors", "--to", "/home/pi/models/m.onnx"],
                    [signet, "simulate", "job.toml", "--boards", "/home/pi/boards"],
                    [coordinator, "run", "job.toml", "--check", "--state", "/home/pi/runs/j.signet"],
                    [self.agent, "run", "--config", "/home/pi/agent.toml"],
                    [self.agent, "join", "--boot-folder", "/home/pi", "--config", "new.toml"]]
        for path in (LOG, "/home/pi/*.csv", "/home/*/log.csv", "/home/pi/logs"):
            config = tempfile.mktemp(dir=self.folder)
            write(config, f'coordinator = "{self.unused()}"\ndata.path = "{path}"\n')
            commands += [[signet, "init", path, "--label", "state"], [signet, "simulate", "job.toml", "--data", path],
                         [signet, "predict", "m.safetensors", path], [signet, "evaluate", "m.safetensors", path],
                         [self.agent, "doctor", "--config", config]]
            commands += [[self.agent, "run", "--config", config, "--check"]] if path.startswith("/home/pi") else []
            follower = self.follow(path)
            wait_for("a warning", lambda: "warning" in follower.text())
            self.assertRegex(follower.text(), "(?i)permission denied.*signet-agent allow")
        for command in commands:
            with self.subTest(" ".join(command)):
                text = self.output(*as_user(AGENT), *command)
                self.assertRegex(text, "(?i)permission denied")
                self.assertNotRegex(text, "does not exist|there is no|no file matches|not found")

    def unused(self) -> str:
        return RetrainedFleet(self.programs, tempfile.mkdtemp(dir=self.folder)).address

    def test_allow_opens_a_home_for_the_services_only_and_outlasts_a_rotation(self) -> None:
        self.make_home()
        self.assertIn("with sudo", self.output(*as_user(PI), self.agent, "allow", LOG, code=1))
        self.assertIn("/home/typo: cannot be accessed", self.output(self.agent, "allow", "/home/typo/log.csv", code=1))
        self.assertIn("may now read /home/pi\n", self.output(self.agent, "allow", LOG, code=0))
        self.assertNotIn("may now", self.output(self.agent, "allow", LOG, code=0))
        for unit in ("signet-agent", "signet-predict@"):
            self.assertIn(b"ProtectHome=read-only", content(f"/etc/systemd/system/{unit}.service.d/home.conf"))
        self.output(*as_user(OTHER, PI), "cat", LOG, code=1)
        self.output(*as_user(OTHER, AGENT), "cat", LOG, code=0)  # The trainer is in the agent's group.
        self.output(*as_user(AGENT), "touch", "/home/pi/new", code=1)
        follower = self.follow(LOG)
        wait_for("the log to be followed", lambda: "waiting for new samples" in follower.text())
        os.rename(LOG, LOG + ".1")
        write(LOG, rows(3, 2))
        wait_for("three predictions", lambda: follower.text().count('"class"') == 3)

        os.chmod("/home/pi", 0o700)
        self.output(*as_user(AGENT), "cat", LOG, code=1)
        os.mkdir("/home/pi/logs", 0o700)
        os.chmod(shutil.copy(LOG, "/home/pi/logs"), 0o600)
        self.assertIn("umask 022", self.output(self.agent, "allow", "/home/pi/logs/log.csv", code=0))
        self.output(*as_user(AGENT), "cat", "/home/pi/logs/log.csv", code=0)
        self.output(*as_user(AGENT), "ls", "/home/pi", code=2)

    def overlay(self, name: str, lower: str, layer: str) -> str:
        os.makedirs(f"{layer}/upper")
        os.makedirs(f"{layer}/work")
        options = f"lowerdir={lower},upperdir={layer}/upper,workdir={layer}/work"
        return self.mount(name, "-t", "overlay", "-o", options, "overlay")

    def test_a_key_or_ledger_in_ram_is_noticed(self) -> None:
        if self.output("stat", "-f", "-c", "%T", self.folder).strip() in ("tmpfs", "overlayfs"):
            self.skipTest("needs a folder on a disk")
        fleet = RetrainedFleet(self.programs, self.folder, keys=True)
        self.addCleanup(fleet.close)
        fleet.serve()
        write(data := fleet.log("a"), rows(50, 1))

        def named(text: str) -> set[str]:
            return {what for what in ("key", "ledger") for line in text.splitlines() if "RAM" in line and what in line}

        def join(folder: str) -> set[str]:
            write(config := f"{folder}/agent.toml", 'privacy.epsilon_max = 3\nprivacy.ledger = "spent"\n')
            name = os.path.basename(folder).replace(" ", "-")
            token = fleet.ask("token", "--address", fleet.address, "--name", name)["token"]
            text = self.output(self.agent, "join", token, "--config", config, "--data", data, code=0)
            write(config, content(config).decode().replace(f"{folder}/", ""))  # The folder is mounted elsewhere, too.
            return named(text)

        def check(folder: str) -> set[str]:
            config = f"{folder}/agent.toml"
            checks = json.loads(self.output(self.agent, "doctor", "--json", "--config", config))["checks"]
            found = named("\n".join(one["text"] for one in checks if one["level"] == "warning"))
            self.assertEqual(named(self.output(self.agent, "run", "--check", "--config", config)), found)
            return found

        both, empty = {"key", "ledger"}, tempfile.mkdtemp(dir=self.folder)
        os.mkdir(disk := fleet.path("disk"))
        self.assertEqual((join(disk), check(disk)), (set(), set()))
        ram = self.mount("ram", "-t", "tmpfs", "ram")
        self.assertEqual((join(ram), check(ram)), (both, both))
        root = self.overlay("a root", empty, self.mount("layer", "-t", "tmpfs", "-o", "size=9M", "layer"))
        self.assertEqual((join(root), check(root)), (both, both))
        self.assertEqual(check(self.mount("service", "--bind", "-o", "ro", root)), both)
        self.assertEqual(check(self.overlay("joined before", disk, f"{ram}/second")), {"ledger"})
        self.assertEqual(check(self.mount(f"{root}/volume", "--bind", disk)), set())
        self.assertNotIn("key", check(self.mount("secret", "--bind", "-o", "ro", ram)))

        hidden = self.overlay("hidden", empty, self.mount("unseen/ram", "-t", "tmpfs", "ram"))
        container = self.overlay("container", empty, fleet.path("unseen/disk"))
        os.makedirs(self.mount("unseen", "-t", "tmpfs", "cover") + "/disk/upper")
        self.assertEqual((join(hidden), check(hidden)), (both, {"ledger"}))
        self.assertEqual((join(container), check(container)), (set(), set()))

    def test_data_take_a_quarter_of_the_limit_of_the_cgroup(self) -> None:
        with open("/proc/self/mountinfo", encoding="utf-8") as file:
            places = [line.split()[4] for line in file if " - cgroup2 " in line or " - cgroup " in line]
        if not places:
            self.skipTest("needs cgroups")
        for place in places:  # Plain files stand in for the kernel's.
            write(self.mount(place, "-t", "tmpfs", "cgroup") + "/memory.max", "8000000\n")
        fleet = RetrainedFleet(self.programs, self.folder)
        self.addCleanup(fleet.close)
        fleet.serve()
        write(fleet.log("a"), "u,level,state\n" + "1,2,busy\n2,1,empty\n" * 150_000)
        fleet.switch_on("a")
        write(fleet.path("job.toml"), "".join(f"{key} = {value}\n" for key, value in JOB.items()))
        fleet.ask("start", "job.toml")
        wait_for("the data", lambda: "data loaded" in fleet.agents["a"].text())
        self.assertIn("the data need more than 2 MB and are kept in a file", fleet.agents["a"].text())
        self.assertIn("8.0 MB available in the cgroup", self.output(self.agent, "doctor", "--config", "a/agent.toml"))
        write(fleet.path("large.toml"), f'coordinator = "{fleet.address}"\ndata = {{ path = "a", memory = "9 MB" }}\n')
        self.assertIn("exceeds the 8 MB", self.output(self.agent, "run", "--check", "--config", "large.toml", code=0))


def main() -> int:
    if "SIGNET_OWN_MOUNTS" not in os.environ:
        if os.getuid() != 0 or subprocess.run(["unshare", "--mount", "true"], check=False).returncode != 0:
            print("skipped: only root can mount")
            return 4
        os.environ["SIGNET_OWN_MOUNTS"] = "1"
        os.execvp("unshare", ["unshare", "--mount", sys.executable, "-B", *sys.argv])
    os.umask(0o022)
    with tempfile.TemporaryDirectory(prefix="signet-board-", dir="/var/tmp") as BoardSystem.programs:
        os.chmod(BoardSystem.programs, 0o755)
        copy_programs(sys.argv.pop(1), BoardSystem.programs)
        return 0 if unittest.main(exit=False).result.wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())
