"""A test case with Debian's Mosquitto on the loopback interface, and the programs of this build. The arguments of the
test's process are the folders of signet-agent, signet-coordinator and signet, then names of tests."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
sys.path.insert(0, str(ROOT / "tests" / "support"))
from daemons import BaseFleet, Daemon, clean_environment  # noqa: E402
from ports import free_ports  # noqa: E402

PATH = os.pathsep.join([*(os.path.abspath(folder) for folder in sys.argv[1:4]), os.environ["PATH"], "/usr/sbin"])


class BrokerScene(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.port = free_ports()
        self.url = f"mqtt://signet:password@127.0.0.1:{self.port}"
        self.login = ["-h", "127.0.0.1", "-p", str(self.port), "-u", "signet", "-P", "password"]
        self.fleet = BaseFleet(self.folder, clean_environment(self.folder, PATH=PATH, LC_ALL="C.UTF-8",
                                                              XDG_CACHE_HOME=str(self.folder / "cache")))
        self.addCleanup(self.fleet.kill)
        self.run_command("mosquitto_passwd", "-c", "-b", "users", "signet", "password")
        (self.folder / "broker.conf").write_text(f"listener {self.port} 127.0.0.1\npassword_file users\nuser root\n")
        # A copy, because Ubuntu's AppArmor profile lets the installed program read only /etc/mosquitto.
        shutil.copy(str(shutil.which("mosquitto", path=PATH)), self.folder)
        self.broker = self.start_broker()

    def start(self, *command: str, **variables: str) -> Daemon:
        return self.fleet.start(f"{len(self.fleet.daemons)}-{Path(command[0]).name}", *command, **variables)

    def run_command(self, *command: str, code: int = 0, data: bytes = b"") -> str:
        """Its output; its log if it is expected to fail."""
        done = subprocess.run(command, cwd=self.folder, env=self.fleet.environment, input=data, capture_output=True,
                              check=False)
        self.assertEqual(done.returncode, code, f"{command}\n{done.stderr.decode(errors='replace')}\n{self.story()}")
        return (done.stderr if code else done.stdout).decode()

    def story(self) -> str:
        return self.fleet.story()

    def wait_for(self, condition: Callable[[], object]) -> None:
        self.fleet.wait_for(condition, "a condition")

    def wait_for_words(self, program: Daemon, words: str) -> None:
        self.wait_for(lambda: words in program.text())

    def start_broker(self) -> Daemon:
        broker = self.start("./mosquitto", "-c", "broker.conf")
        self.wait_for_words(broker, "running")
        return broker

    def start_coordinator(self) -> None:
        self.start("signet-coordinator", "serve", "--listen", f"tcp://127.0.0.1:{free_ports()}", "--page", "",
                   "--encryption", "on")
        self.wait_for_words(self.fleet.daemons[-1], "agents may join")

    def publish(self, topic: str, payload: str | bytes, *options: str) -> None:
        data = payload.encode() if isinstance(payload, str) else payload
        self.run_command("mosquitto_pub", *self.login, "-q", "1", "-t", topic, "-s" if data else "-n", *options,
                         data=data)

    def retained(self, topics: str) -> dict[str, str]:
        """What a new subscriber gets. The broker sends retained messages in the order of the subscriptions."""
        self.publish("end", "end", "-r")
        command = ["mosquitto_sub", *self.login, "-v", "-W", "20", "-t", topics, "-t", "end"]
        found = {}
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as subscriber:
            assert subscriber.stdout
            for line in iter(subscriber.stdout.readline, "end end\n"):
                topic, payload = line.rstrip("\n").split(" ", 1)
                found[topic] = payload
            subscriber.kill()
        return found


def main() -> None:
    if not all(shutil.which(program, path=PATH) for program in ("mosquitto", "mosquitto_sub")):
        print("skipped: there is no MQTT broker: install Debian's packages mosquitto and mosquitto-clients")
        sys.exit(4)
    unittest.main(argv=[sys.argv[0], *sys.argv[4:]])
