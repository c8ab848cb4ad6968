"""What the prediction service and the coordinator leave at a broker after reboots, new models and new names."""

import json
import random
import re
import signal

from broker_scene import BrokerScene, Daemon, main

AVAILABILITY = "signet/pi/room/availability"
CLASSES = 'data.label = "state"\ndata.classes = ["high", "low"]\n'
NUMBERS = 'data.features = ["u"]\ndata.targets = ["v"]\nmodel.loss = "mean_squared_error"\n'


class Predictions(BrokerScene):
    def setUp(self) -> None:
        super().setUp()
        rng = random.Random(1)
        pairs = [(rng.random(), rng.random()) for _ in range(200)]
        (self.folder / "boards").mkdir()
        (self.folder / "boards/a.csv").write_text(
            "u,v,state\n" + "".join(f"{u:.4f},{v:.4f},{'high' if u > v else 'low'}\n" for u, v in pairs))

    def write_job(self, keys: str) -> None:
        (self.folder / "job.toml").write_text(
            f'name = "room"\ndata.format = "csv"\nmodel.layers = [{{ type = "dense" }}]\nstop.rounds = 20\n{keys}')

    def train(self, keys: str) -> None:
        self.write_job(keys)
        self.run_command("signet", "simulate", "job.toml", "--boards", "boards", "--export", "m.safetensors")

    def serve(self, model: str = "m.safetensors", options: str = "--follow boards/a.csv --name pi") -> Daemon:
        service = self.start("signet-agent", "predict", model, *options.split(), SIGNET_MQTT=self.url)
        self.wait_for_words(service, "reporting predictions")
        self.wait_for_words(service, "waiting for")
        return service

    def wait_for_availability(self, text: str) -> None:
        self.wait_for(lambda: self.retained(AVAILABILITY) == {AVAILABILITY: text})

    def wait_for_sensors(self, keys: set[str]) -> None:
        self.wait_for(lambda: {topic.split("/")[3] for topic in self.retained("homeassistant/#")} == keys)

    def test_a_model_follows_the_log_of_its_job(self) -> None:
        self.train(CLASSES)
        (self.folder / "other.csv").write_bytes((self.folder / "boards/a.csv").read_bytes())
        (self.folder / "agent.toml").write_text('data = { path = "other.csv", paths.room = "boards/a.csv" }\n')
        for name, board, log in (("model.room", "pi", "a.csv"), ("pi.room", "pi", "a.csv"),
                                 ("pi.old.room", "pi", "other.csv"), ("pi.2.room", "pi.2", "a.csv")):
            (self.folder / f"{name}.safetensors").symlink_to("m.safetensors")
            service = self.serve(f"{name}.safetensors", f"--config agent.toml --name {board}")
            service.stop()
            self.assertRegex(service.text(), rf"following \S*{log}")

    def test_a_rebooted_board_replaces_its_dead_connection(self) -> None:
        self.train(CLASSES)
        first = self.serve()
        self.wait_for_availability("online")
        first.send_signal(signal.SIGSTOP)  # As after a power cut, the broker notices nothing.
        second = self.serve()
        self.wait_for_words(self.broker, "already connected, closing old connection")
        self.wait_for_availability("online")
        first.crash()
        self.assertEqual(self.retained(AVAILABILITY), {AVAILABILITY: "online"})
        self.assertEqual(second.stop(), 0)
        self.wait_for_availability("offline")
        self.wait_for(lambda: re.search(r"Client signet\w+ disconnected\.", self.broker.text()))  # not by a reset

    def test_the_sensors_are_unavailable_while_the_rows_are_useless(self) -> None:
        self.train(CLASSES)
        service = self.serve()
        self.wait_for_availability("online")
        for rows, availability in ((",,low\n" * 30, "offline"), ("0.1,0.9,low\n", "online")):
            with open(self.folder / "boards/a.csv", "a") as log:
                log.write(rows)
            self.wait_for_availability(availability)
        self.assertIn("no predictions, because no input of the model has a value", service.text())

    def test_a_curve_is_one_message_with_its_live_error(self) -> None:
        rows = [f"{1_740_000_000 + 60 * minute},{minute % 5}\n" for minute in range(420)]
        (self.folder / "boards/a.csv").write_text("time,kw\n" + "".join(rows[:400]))
        self.train('data.targets = ["kw"]\ndata.ahead = "1min..3min"\ndata.window = { rows = 5 }\n'
                   'data.derive = "changes"\nmodel.loss = "mean_absolute_error"\n')
        self.serve(options="--follow boards/a.csv --name pi --coverage 80%")
        self.wait_for_sensors({"kw", "kw__low", "kw__high", "kw__error", "kw__trivial__error"})
        with open(self.folder / "boards/a.csv", "a") as log:
            log.write("".join(rows[400:]))
        topic = "signet/pi/room/prediction"
        self.wait_for(lambda: '"line": 421' in self.retained(topic).get(topic, ""))
        message = json.loads(self.retained(topic)[topic])
        self.assertEqual([list(step) for step in message["forecast"]], 3 * [["time", "kw", "kw_low", "kw_high"]])
        self.assertEqual([message["forecast"][0][key] for key in ("time", "kw")],
                         [message["forecast_time"], message["kw"]])
        # The last value misses by 1.6, 2.4 and 2.4.
        self.assertAlmostEqual(message["kw_trivial_error"], 6.4 / 3, 4)
        self.assertGreater(message["kw_error"], 0)

    def test_a_late_will_is_corrected(self) -> None:
        self.train(CLASSES)
        self.serve()
        self.wait_for_availability("online")
        self.publish(AVAILABILITY, "offline", "-r")
        self.wait_for_availability("online")

    def test_two_services_with_one_name_are_reported(self) -> None:
        self.train(CLASSES)
        first = self.serve()
        self.serve()
        self.wait_for_words(first, "if a second program uses the topic " + AVAILABILITY)

    def test_the_sensors_of_an_earlier_model_are_removed(self) -> None:
        self.publish("homeassistant/sensor/signet_predict_pi-2_-room/other/config", "{}", "-r")
        self.train(CLASSES)
        service = self.serve()
        self.wait_for_sensors({"other", "class", "probability"})
        service.stop()
        self.train(NUMBERS)
        self.serve()
        self.wait_for_sensors({"other", "v"})

    def test_the_coordinator_replaces_its_connection_and_the_entities_of_an_earlier_job(self) -> None:
        (self.folder / "c.toml").write_text(f'mqtt = "{self.url}"\n')
        entities = {"state", "round", "train_loss", "boards", "last_vote"}
        for keys, entity in [(CLASSES + "model.input = [2]\n", "test_accuracy"),
                             (NUMBERS + "model.input = [1]\n", "test_loss")]:
            self.write_job(keys + "evaluate.holdout = 0.2\n")
            coordinator = self.start("signet-coordinator", "run", "job.toml", "--config", "c.toml", "--page", "",
                                     "--listen", "tcp://127.0.0.1:0", "--state", "run.signet")
            self.wait_for_sensors(entities | {entity})
            coordinator.crash()
            for file in self.folder.glob("run.signet*"):
                file.unlink()
        ids = re.findall(r" as (signet\w+) ", self.broker.text())
        self.assertEqual((len(ids), len(set(ids))), (2, 1))

    def run_job(self, boards: list[str]) -> None:
        agents = [self.start("signet-agent", "run", "--config", f"{board}/agent.toml",
                             STATE_DIRECTORY=str(self.folder / board / "state")) for board in boards]
        self.run_command("signet", "start", "job.toml", "--agents", str(len(boards)))
        self.assertEqual([agent.wait(60) for agent in agents], [0] * len(boards), self.story())

    def name_in_topics(self, board: str, options: str = "") -> str:
        service = self.serve(f"{board}/state/model.room.safetensors", f"--config {board}/agent.toml {options}")
        service.stop()
        return re.findall(r"topic signet/(.*)/room/prediction", service.text())[0]

    def test_boards_with_one_host_name_publish_under_their_enrolled_names(self) -> None:
        self.write_job(CLASSES)
        self.start_coordinator()
        for board in "attic", "cellar":
            (self.folder / board / "state").mkdir(parents=True)
            token = self.run_command("signet", "token", "--name", board)
            self.run_command("signet-agent", "join", "-", "--config", f"{board}/agent.toml", "--data", "boards/a.csv",
                             data=token.encode())
        (self.folder / "cellar/agent.name").unlink()  # as if an earlier version had joined
        self.run_job(["attic", "cellar"])
        self.assertEqual([self.name_in_topics(board) for board in ("attic", "cellar")], ["attic", "cellar"])
        self.assertEqual(self.name_in_topics("attic", "--name mine"), "mine")

        self.run_command("signet", "rename", "attic", "loft")
        self.run_command("signet", "forget", "cellar")
        self.run_job(["attic"])
        self.assertEqual(self.name_in_topics("attic"), "loft")

        (self.folder / "cellar/state/agent.name").unlink()
        host = self.name_in_topics("cellar")
        self.assertIn(f"the MQTT topics use the host name {host},", self.fleet.daemons[-1].text())


if __name__ == "__main__":
    main()
