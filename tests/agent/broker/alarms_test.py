"""`predict --follow --alarms` sends only the starts and ends of alarms, and loses none."""

import datetime
import json
import random
from typing import Any

from broker_scene import BrokerScene, Daemon, main

TOPIC = "signet/pi/pump/alarm"


def stamp(minute: int) -> str:
    return (datetime.datetime(2026, 5, 4) + datetime.timedelta(minutes=minute)).isoformat()


class Alarms(BrokerScene):
    def setUp(self) -> None:
        super().setUp()
        self.dice, self.minute = random.Random(1), 0
        (self.folder / "boards").mkdir()
        (self.folder / "boards/a.csv").write_text("time,flow,bar\n")
        self.append(600)

    def append(self, rows: int, is_clogged: bool = False) -> None:
        with open(self.folder / "boards/a.csv", "a") as log:
            log.write("".join(f"{stamp(self.minute + i)},{self.dice.uniform(39, 41) - 25 * is_clogged:.2f},"
                              f"{self.dice.uniform(2, 3):.2f}\n" for i in range(rows)))
        self.minute += rows

    def train(self, *task: str) -> None:
        (self.folder / "job.toml").write_text(self.run_command("signet", "init", "boards", "--name", "pump", *task))
        self.run_command("signet", "simulate", "job.toml", "--boards", "boards", "--rounds", "200", "--export",
                         "m.safetensors")

    def train_on_a_clog(self) -> None:
        self.append(60, True)
        self.append(300)
        (self.folder / "boards/a.labels").write_text(f"from,to,label\n{stamp(600)},{stamp(660)},clog\n")
        self.train("--faults")

    def serve(self, *options: str) -> Daemon:
        service = self.start("signet-agent", "predict", "m.a.safetensors", "--follow", "boards/a.csv", "--alarms",
                             "--name", "pi", *options, SIGNET_MQTT=self.url)
        self.wait_for_words(service, "reporting")
        self.wait_for_words(service, "waiting for new")
        return service

    def wait_for_notice(self, kind: str) -> Any:
        self.wait_for(lambda: json.loads(self.retained(TOPIC).get(TOPIC, "{}")).get("alarm") == kind)
        return json.loads(self.retained(TOPIC)[TOPIC])

    def test_a_fault_gives_one_start_and_one_end(self) -> None:
        self.train_on_a_clog()
        service = self.serve()
        self.wait_for_words(self.broker, "k220")
        subscriber = self.start("mosquitto_sub", *self.login, "-v", "-t", "signet/#")
        self.wait_for_words(subscriber, "availability online")
        self.append(100)
        self.wait_for_notice("off")
        for rows, is_clogged in (20, True), (4, False), (20, True):
            self.append(rows, is_clogged)
        causes = {"causes": ["flow"], "directions": ["low"]}
        self.assertEqual(self.wait_for_notice("start"),
                         {"alarm": "start", "from": stamp(1060), "to": None, "class": "clog", "rows": 3, **causes})
        self.append(100)
        end = stamp(1103).removesuffix("0") + "1"
        self.assertEqual(self.wait_for_notice("end"),
                         {"alarm": "end", "from": stamp(1060), "to": end, "class": "clog", "rows": 40, **causes})
        self.wait_for_words(subscriber, '"end"')
        self.assertEqual([line.split()[0] for line in subscriber.text().splitlines()][1:], [TOPIC] * 3)
        self.assertIn(TOPIC + ' {"alarm": "off"}\n', subscriber.text())
        self.wait_for_words(service, f"end,{stamp(1060)},{end},clog,40\n")
        self.assertIn(f"alarm,from,to,class,rows\nstart,{stamp(1060)},,clog,3\n", service.text())
        sensors = {topic.split("/")[3]: json.loads(text) for topic, text in self.retained("homeassistant/#").items()}
        self.assertEqual({key: one["state_topic"] for key, one in sensors.items()}, {"alarm": TOPIC, "class": TOPIC})
        self.assertIn('if value_json["alarm"] == "start" else "normal"', sensors["class"]["value_template"])

    def test_an_anomaly_names_its_causes_and_ends_after_a_crash_of_the_service(self) -> None:
        self.train("--anomalies")
        service = self.serve("--json")
        self.append(10, True)
        start = self.wait_for_notice("start")
        self.assertEqual((start["from"], start["causes"]), (stamp(600), ["flow"]))
        self.wait_for_words(service, json.dumps(start))
        service.crash()
        self.append(400)
        self.serve()
        self.append(1)
        self.wait_for_notice("off")

    def test_a_broker_that_has_lost_its_messages_gets_the_present_state(self) -> None:
        self.train_on_a_clog()
        self.serve()
        self.append(5, True)
        start = self.wait_for_notice("start")
        self.broker.stop()
        self.broker = self.start_broker()
        self.assertEqual(self.wait_for_notice("start"), start)

    def test_a_broker_may_limit_the_keep_alive(self) -> None:
        self.broker.stop()
        with open(self.folder / "broker.conf", "a") as file:
            file.write("max_keepalive 60\n")
        self.broker = self.start_broker()
        self.train_on_a_clog()
        self.serve()
        self.append(5, True)
        self.assertEqual(self.wait_for_notice("start")["from"], stamp(960))

    def test_a_service_that_starts_before_its_board_has_joined_takes_its_name(self) -> None:
        self.train_on_a_clog()
        (self.folder / "agent.toml").write_text("")
        service = self.start("signet-agent", "predict", "later.safetensors", "--config", "agent.toml", "--alarms",
                             SIGNET_MQTT=self.url)
        self.wait_for_words(service, "later.safetensors")
        (self.folder / "agent.toml").write_text('name = "pi"\ndata.path = "boards/a.csv"\n')
        (self.folder / "m.a.safetensors").rename(self.folder / "later.safetensors")
        self.wait_for_words(service, "waiting for new")
        self.append(5, True)
        self.assertEqual(self.wait_for_notice("start")["from"], stamp(960))

    def test_a_start_that_a_dead_connection_has_swallowed_is_repeated(self) -> None:
        self.train_on_a_clog()
        service = self.serve()
        self.wait_for(lambda: len(self.retained("homeassistant/#")) == 2)
        self.broker.freeze()
        self.append(5, True)
        self.wait_for_words(service, "the connection to the MQTT broker was lost (no answer)")
        self.broker.crash()
        self.broker = self.start_broker()
        self.assertEqual(self.wait_for_notice("start")["from"], stamp(960))

    def test_a_model_without_alarms_is_refused(self) -> None:
        self.train("--target", "bar")
        self.assertIn("does not find anomalies or faults", self.run_command(
            "signet-agent", "predict", "m.safetensors", "--follow", "boards/a.csv", "--alarms", code=3))


if __name__ == "__main__":
    main()
