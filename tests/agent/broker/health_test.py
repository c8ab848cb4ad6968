"""What Home Assistant hears of a coordinator that trains jobs of different kinds."""

import json
import random

from broker_scene import BrokerScene, free_ports, main


class Health(BrokerScene):
    def test_first_runs_of_two_kinds_raise_no_problem_and_interrupt_no_entity(self) -> None:
        dice = random.Random(4)
        loads = [dice.uniform(0, 4) for _ in range(1200)]
        (self.folder / "log.csv").write_text("load,heat,mode\n" + "".join(
            f"{load:.3f},{3 * load + dice.gauss(0, 0.3):.3f},{'high' if load > 2 else 'low'}\n" for load in loads))
        jobs = {"mode": ("--label", "mode"), "heat": ("--target", "heat", "--ignore", "mode")}
        for name, task in jobs.items():
            job = self.run_command("signet", "init", "log.csv", "--name", name, "--agents", "1", *task)
            (self.folder / f"{name}.toml").write_text(job)
        self.publish("ready", "ready", "-r")
        heard = self.start("mosquitto_sub", *self.login, "-v", "-t", "#")
        self.wait_for_words(heard, "ready")
        address = f"tcp://127.0.0.1:{free_ports()}"
        (self.folder / "coordinator.toml").write_text(f'mqtt = "{self.url}"\nlisten = "{address}"\npage = ""\n')
        self.wait_for_words(self.start("signet-coordinator", "serve", "--config", "coordinator.toml"),
                            "agents may join")

        # The board comes late, so that the sensor of the first job is reported while it waits.
        self.run_command("signet", "start", "mode.toml", "--rounds", "150")
        self.wait_for_words(heard, "/job/mode {")
        self.start("signet-agent", "serve", "--name", "a", "--coordinator", address, "--data", "log.csv")
        for name in "heat", "mode":
            self.run_command("signet", "start", f"{name}.toml", "--wait", "--rounds", "150")
        self.wait_for_words(heard, "/job/heat {")

        messages = [line.split(" ", 1) for line in heard.text().splitlines(keepends=True) if line.endswith("\n")]
        self.assertEqual([text for topic, text in messages if topic.endswith("/availability")], ["online\n"])
        self.assertEqual({json.loads(text)["problem"] for topic, text in messages if "/job/" in topic}, {"OFF"})
        for entity in "test_accuracy", "test_loss":
            configurations = [text for topic, text in messages if topic.endswith(f"/{entity}/config")]
            self.assertEqual({text[0] for text in configurations}, {"{"})


if __name__ == "__main__":
    main()
