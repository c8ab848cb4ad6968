"""`signet-agent record` with a real broker."""

import json
import resource
import time
from datetime import datetime, timezone
from pathlib import Path
from typing import Any

from broker_scene import BrokerScene, Program, main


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
        self.environment["TZ"] = f"NOON{hours}"  # No day ends during a test.

    def record(self, *topics: str) -> Program:
        self.publish("room/state", "empty", "-r")
        recorder = self.start("signet-agent", "record", "room", *topics, "--mqtt", self.url)
        self.expect([("room/state", "empty", True)])
        return recorder

    def expect(self, last: list[tuple[str, object, bool]]) -> None:
        self.wait_for(lambda: [(line["topic"], line["payload"], "retain" in line)
                               for line in recorded(self.folder / "room")][-len(last):] == last)

    def test_messages_of_all_kinds_are_recorded(self) -> None:
        recorder = self.record("#")
        self.assertNotIn(b"password", Path(f"/proc/{recorder.process.pid}/cmdline").read_bytes())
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
        self.assertIn("camera: binary messages", recorder.output())
        self.assertEqual(recorder.stop(), 0)

    def test_predictions_are_recorded_if_a_topic_names_them(self) -> None:
        self.record("signet/#", "room/state")
        self.publish("signet/pi/room/prediction", "{}")
        self.expect([("signet/pi/room/prediction", {}, False)])

    def test_recording_continues_after_the_brokers_restart(self) -> None:
        recorder = self.record("room/#")
        self.broker.kill()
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
        resource.prlimit(recorder.process.pid, resource.RLIMIT_FSIZE, (size + 5000, limits[1]))
        self.publish("room/state", "x" * 6000)
        self.wait_for_words(recorder, "messages are lost until the file can be written")
        self.assertEqual(next((self.folder / "room").glob("*.jsonl")).stat().st_size, size)
        resource.prlimit(recorder.process.pid, resource.RLIMIT_FSIZE, limits)
        self.publish("room/co2", "900")
        self.expect([("room/state", "empty", True), ("room/state", "x" * 6000, True), ("room/co2", 900, False)])
        self.wait_for_words(recorder, "recording again, after losing 1 message")

    def test_wrong_commands_end_at_once(self) -> None:
        self.record("room/#")
        for words, code, text in [(["other"], 2, "TOPIC is required"), (["other", "a"], 3, "there is no broker"),
                                  (["other", "a", "--mqtt", "me:password@host"], 2, "is not the address of a broker"),
                                  (["other", "a/#/b", "--mqtt", self.url], 2, "'a/#/b' is not an MQTT topic"),
                                  (["users/room", "a", "--mqtt", self.url], 5, "users/room: cannot be created"),
                                  (["room", "a", "--mqtt", self.url], 5, "give each recorder its own folder")]:
            log = self.run_command("signet-agent", "record", *words, code=code)
            self.assertIn(text, log)
            self.assertNotIn("password", log)


if __name__ == "__main__":
    main()
