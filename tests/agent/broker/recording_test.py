"""`signet-agent record` with a real broker, and the commands of docs/home-assistant.md."""

import json
import random
import re
import resource
import shlex
import time
from datetime import datetime, timedelta, timezone
from pathlib import Path
from typing import Any

from broker_scene import ROOT, BrokerScene, Daemon, main


def tasmota(watts: float) -> str:
    return json.dumps({"Time": "2025-03-01T10:02:00", "ENERGY": {"Power": round(watts), "Voltage": 230}})


def zigbee(celsius: float) -> str:
    return json.dumps({"battery": 97, "temperature": round(celsius, 2), "update": {"state": "idle"}})


def recorded(folder: Path) -> list[dict[str, Any]]:
    """The whole lines."""
    return [json.loads(line) for file in sorted(folder.glob("*.jsonl")) for line in file.read_text().split("\n")[:-1]]


class Recorder(BrokerScene):
    def setUp(self) -> None:
        super().setUp()
        hours = datetime.now(timezone.utc).hour - 12
        self.fleet.environment["TZ"] = f"NOON{hours}"  # No day ends during a test.

    def record(self, *topics: str) -> Daemon:
        self.publish("room/state", "empty", "-r")
        recorder = self.start("signet-agent", "record", "room", *topics, "--mqtt", self.url)
        self.expect([("room/state", "empty", True)])
        return recorder

    def expect(self, last: list[tuple[str, object, bool]]) -> None:
        self.wait_for(lambda: [(line["topic"], line["payload"], "retain" in line)
                               for line in recorded(self.folder / "room")][-len(last):] == last)

    def test_messages_of_all_kinds_are_recorded(self) -> None:
        recorder = self.record("#")
        self.assertNotIn(b"password", Path(f"/proc/{recorder.pid}/cmdline").read_bytes())
        for topic, payload in [("tele/plug/SENSOR", tasmota(45)), ("tele/plug/LWT", "Online"), ("camera", "\xff\0"),
                               ("zigbee2mqtt/Living room", zigbee(21.5)), ("zigbee2mqtt/bridge/devices", "1" * 20_000),
                               ("signet/pi/room/prediction", "{}"), ("homeassistant/sensor/a/b/config", "{}"),
                               ("esp/co2", "612"), ("room/state", "")]:
            self.publish(topic, payload)
        self.expect([("room/state", "empty", True), ("tele/plug/SENSOR", json.loads(tasmota(45)), False),
                     ("tele/plug/LWT", "Online", False), ("zigbee2mqtt/Living room", json.loads(zigbee(21.5)), False),
                     ("esp/co2", 612, False), ("room/state", None, False)])
        arrival = datetime.fromisoformat(recorded(self.folder / "room")[-1]["time"])
        self.assertLess(abs(arrival.timestamp() - time.time()), 600)
        self.assertIn(arrival.hour, (12, 13))
        self.assertIn("camera: binary messages", recorder.text())
        self.assertEqual(recorder.stop(), 0)

    def test_predictions_are_recorded_if_a_topic_names_them(self) -> None:
        self.record("signet/#", "room/state")
        self.publish("signet/pi/room/prediction", "{}")
        self.expect([("signet/pi/room/prediction", {}, False)])

    def test_a_topic_is_recorded_under_its_name(self) -> None:
        recorder = self.record("room/state", "meter=tele/plug/SENSOR", "odd=a=b", "c/d=e")
        for topic in "tele/plug/SENSOR", "a=b", "c/d=e":
            self.publish(topic, "1")
        self.expect([("meter", 1, False), ("odd", 1, False), ("c/d=e", 1, False)])
        self.assertIn("tele/plug/SENSOR: the first message has arrived", recorder.text())

    def test_recording_continues_after_the_brokers_restart(self) -> None:
        recorder = self.record("room/#")
        self.broker.crash()
        self.wait_for_words(recorder, "the connection to the MQTT broker was lost")
        self.start_broker()
        self.publish("room/state", "occupied", "-r")
        self.wait_for(lambda: recorded(self.folder / "room")[-1]["payload"] == "occupied")
        self.publish("room/co2", "900")
        self.expect([("room/co2", 900, False)])

    def test_a_full_disk_loses_messages_but_no_last_value(self) -> None:
        recorder = self.record("room/#")
        size = next((self.folder / "room").glob("*.jsonl")).stat().st_size
        limits = resource.getrlimit(resource.RLIMIT_FSIZE)
        resource.prlimit(recorder.pid, resource.RLIMIT_FSIZE, (size + 5000, limits[1]))
        self.publish("room/state", "x" * 6000)
        self.wait_for_words(recorder, "messages are lost until the file can be written")
        self.assertEqual(next((self.folder / "room").glob("*.jsonl")).stat().st_size, size)
        resource.prlimit(recorder.pid, resource.RLIMIT_FSIZE, limits)
        self.publish("room/co2", "900")
        self.expect([("room/state", "empty", True), ("room/state", "x" * 6000, True), ("room/co2", 900, False)])
        self.wait_for_words(recorder, "recording again, after losing 1 message")

    def test_wrong_commands_end_at_once(self) -> None:
        self.record("room/#")
        for words, code, text in [(["other"], 2, "TOPIC is required"), (["other", "a"], 3, "there is no broker"),
                                  (["other", "a", "--mqtt", "me:password@host"], 2, "is not the address of a broker"),
                                  (["other", "a/#/b", "--mqtt", self.url], 2, "'a/#/b' is not an MQTT topic"),
                                  (["other", "a=", "--mqtt", self.url], 2, "'' is not an MQTT topic"),
                                  (["other", "a=b/+", "--mqtt", self.url], 2, "would mix the messages of several"),
                                  (["other", "a=c", "b=c", "--mqtt", self.url], 2, "'c' has two names"),
                                  (["users/room", "a", "--mqtt", self.url], 5, "users/room: cannot be created"),
                                  (["room", "a", "--mqtt", self.url], 5, "give each recorder its own folder")]:
            log = self.run_command("signet-agent", "record", *words, code=code)
            self.assertIn(text, log)
            self.assertNotIn("password", log)


class Guide(BrokerScene):
    """The test's folder stands for /etc/signet and /var/lib, and start_unit() for systemd."""

    def local(self, text: str) -> str:
        for old, new in [("sudo ", ""), ("/usr/bin/", ""), ("join -", "join --config agent.toml -"),
                         ("/etc/signet", str(self.folder)), ("/var/lib", str(self.folder)),
                         ("@homeassistant.local", f"@127.0.0.1:{self.port}"),
                         ("-h homeassistant.local", f"-h 127.0.0.1 -p {self.port}")]:
            text = text.replace(old, new)
        return text

    def commands(self, page: str, name: str) -> str:
        text = (ROOT / "docs" / page).read_text()
        return self.local(re.findall(rf"(?:device|broker)-test: {name} -->\n```sh\n(.*?)```", text, re.S)[0])

    def run_commands(self, commands: str) -> None:
        script, _, unit = commands.partition("systemctl enable --now ")
        self.run_command("bash", "-euo", "pipefail", "-c", script)
        if unit:
            self.start_unit(unit.strip())

    def start_unit(self, name: str) -> Daemon:
        template, at, instance = name.partition("@")
        unit = self.local((ROOT / f"agent/deploy/{template}{at}.service").read_text()).replace("%i", instance)
        lines = [word for line in re.findall("^Environment=(.*)", unit, re.M) for word in line.split()]
        for file in map(Path, re.findall("^EnvironmentFile=-(.*)", unit, re.M)):
            lines += file.read_text().splitlines() if file.exists() else []
        variables = dict(line.split("=", 1) for line in lines)
        for state in re.findall("^StateDirectory=(.*)", unit, re.M):
            (self.folder / state).mkdir(parents=True, exist_ok=True)
            variables["STATE_DIRECTORY"] = str(self.folder / state)
        command = re.sub(r"\$\{?(\w+)\}?", lambda found: variables[found[1]],
                         re.findall("^ExecStart=(.*)", unit, re.M)[0])
        return self.start(*shlex.split(command), **variables)

    def send_readings(self, rng: random.Random, occupied: bool) -> None:
        self.publish("tele/plug/SENSOR", tasmota(rng.gauss(120 if occupied else 20, 8)))
        self.publish("zigbee2mqtt/wall", zigbee(rng.gauss(22 if occupied else 19, 0.5)))

    def make_history(self, folder: Path) -> None:
        """Gives the recorded messages the times of a reading a second, over and over, in two earlier files."""
        lines = recorded(folder)
        for file in folder.glob("*.jsonl"):
            file.unlink()
        rounds = 10
        seconds = rounds * sum(line["topic"] == "tele/plug/SENSOR" for line in lines)
        now = datetime.now().astimezone().replace(microsecond=0) - timedelta(seconds=seconds + 1)
        for day in 1, 2:
            with (folder / f"2025-03-0{day}.jsonl").open("w") as history:
                for line in lines * (rounds // 2):
                    stamp = now + timedelta(milliseconds=500)
                    print(json.dumps(line | {"time": stamp.isoformat(timespec="milliseconds")}), file=history)
                    now += timedelta(seconds=line["topic"] == "zigbee2mqtt/wall")

    def test_messages_at_a_broker_become_predictions_at_that_broker(self) -> None:
        rng = random.Random(1)
        folder = self.folder / "signet-agent/records/room"
        label = self.commands("home-assistant.md", "label")
        self.run_commands(label)
        self.run_commands(self.commands("home-assistant.md", "record"))
        self.wait_for(lambda: recorded(folder))
        for turn in range(4):
            self.run_commands(label.replace("occupied", "empty") if turn % 2 else label)
            for _ in range(25):
                self.send_readings(rng, turn % 2 == 0)
        self.wait_for(lambda: len(recorded(folder)) >= 1 + 4 * 51)
        self.make_history(folder)

        self.start_coordinator()
        self.run_commands(self.commands("home-assistant.md", "train"))
        self.wait_for_words(self.start_unit("signet-agent"), "the model of run 1 is in use")
        self.run_commands(self.commands("model.md", "predict"))
        self.wait_for_words(self.fleet.daemons[-1], "waiting for new samples")

        def predicts(state: str) -> bool:
            self.send_readings(rng, state == "occupied")
            return [json.loads(text)["class"] for text in self.retained("signet/+/room/prediction").values()] == [state]

        # The label at the broker stays "empty".
        self.wait_for(lambda: predicts("occupied"))
        self.wait_for(lambda: predicts("empty"))
        self.wait_for(lambda: predicts("occupied"))


if __name__ == "__main__":
    main()
