"""The examples of docs/home-assistant.md on the messages of a real service. Jinja runs their templates, with the few
functions of Home Assistant that they use."""

import csv
import io
import json
import re
import sys
from datetime import datetime, timedelta, timezone
from typing import Any

from broker_scene import ROOT, BrokerScene, main

try:
    import jinja2
    import jinja2.sandbox
    import yaml
except ImportError:
    print("skipped: install Debian's packages python3-jinja2 and python3-yaml")
    sys.exit(4)

PAGE = (ROOT / "docs/home-assistant.md").read_text().split("\n## A forecast\n")[1].split("\n## ")[0]
TOPIC = "signet/office/kw-forecast/prediction"
LOCAL = timezone(timedelta(hours=2))


def as_local(time: datetime) -> datetime:
    return time.astimezone(LOCAL) if time.tzinfo else time.replace(tzinfo=LOCAL)


class HomeAssistant(BrokerScene):
    def publish_curve(self, zone: str) -> list[dict[str, str]]:
        """Returns the same curve as `predict` prints it."""
        start = datetime(2025, 6, 1)
        rows = [f"{start + timedelta(hours=hour):%Y-%m-%dT%H:%M}{zone},{1 + abs(hour % 24 - 3) / 4 + hour % 7 / 50}\n"
                for hour in range(40 * 24)]
        log = self.folder / "office.csv"
        log.write_text("time,kw\n" + "".join(rows[:-1]))
        job = self.run_command("signet", "init", "office.csv", "--forecast", "kw", "--ahead", "1h..24h",
                               "--name", "kw-forecast")
        (self.folder / "job.toml").write_text(job)
        self.run_command("signet", "simulate", "job.toml", "--data", "office.csv", "--agents", "1", "--rounds", "50",
                         "--export", "m.safetensors")
        options = re.findall(r"^OPTIONS=(.*)", PAGE, re.M)[0].split()
        service = self.start("signet-agent", "predict", "m.safetensors", "--follow", "office.csv", "--name", "office",
                             *options, SIGNET_MQTT=self.url)
        self.wait_for_words(service, "reporting predictions")
        self.wait_for_words(service, "waiting for new samples")
        with log.open("a") as file:
            file.write(rows[-1])
        self.wait_for(lambda: self.retained(TOPIC))
        printed = self.run_command("signet", "predict", "m.safetensors", "office.csv", *options)
        return list(csv.DictReader(io.StringIO(printed)))[-24:]

    def discover(self) -> dict[str, dict[str, Any]]:
        """The announced sensors by the IDs that Home Assistant gives them."""
        configurations = map(json.loads, self.retained("homeassistant/#").values())
        return {"sensor." + re.sub(r"\W+", "_", f"{one['device']['name']} {one['name']}".lower()): one
                for one in configurations}

    def check_page(self, zone: str) -> None:
        curve = self.publish_curve(zone)
        sensors = self.discover()
        listed = re.findall(r"`(\w+)`", "".join(re.findall(r"^\| `.*? \|", PAGE, re.M)))
        self.assertCountEqual([one["name"] for one in sensors.values()], listed)

        def message(entity: str, topic: str) -> Any:
            return json.loads(self.retained(sensors[entity][topic])[sensors[entity][topic]])

        def render(template: str, **variables: Any) -> str:
            return jinja2.sandbox.ImmutableSandboxedEnvironment(undefined=jinja2.StrictUndefined).from_string(
                template).render(as_datetime=datetime.fromisoformat, as_local=as_local,
                                 has_value=lambda entity: entity in sensors,
                                 state_attr=lambda entity, key: message(entity, "json_attributes_topic")[key],
                                 **variables)

        card, automations, emhass = map(yaml.safe_load, re.findall(r"```yaml\n(.*?)```", PAGE, re.S))
        entity = card["series"][0]["entity"]
        self.assertEqual(render(sensors[entity]["value_template"], value_json=message(entity, "state_topic")),
                         curve[0]["kw"])
        for series, column in zip(card["series"], ("kw", "kw_low", "kw_high"), strict=True):
            [(steps, time, value)] = re.findall(r"attributes\.(\w+)\.map.*parse\(step\.(\w+)\), step\.(\w+)\]",
                                                series["data_generator"])
            self.assertEqual([(step[time], step[value])
                              for step in message(series["entity"], "json_attributes_topic")[steps]],
                             [(row["forecast_time"], float(row[column])) for row in curve])

        first = datetime(2025, 7, 11, 2 if zone else 0)
        finder = automations["automation forecast"][0]
        self.assertEqual(render(finder["conditions"][0]["value_template"]), "True")
        for past in 0, 8:
            now = as_local(first + timedelta(hours=past - 0.5))
            lowest = min(range(past, 24), key=lambda step: float(curve[step]["kw"]))
            self.assertEqual(render(finder["actions"][0]["data"]["datetime"], now=lambda: now),
                             str(first + timedelta(hours=lowest)))

        watts = json.loads(render(emhass["rest_command"]["emhass_plan"]["payload"]))["load_power_forecast"]
        self.assertEqual(watts, {f"{first + timedelta(hours=step):%Y-%m-%dT%H:%M:%S}+02:00":
                                 round(1000 * float(row["kw"])) for step, row in enumerate(curve)})

    def test_a_log_with_local_times(self) -> None:
        self.check_page("")

    def test_a_log_in_utc(self) -> None:
        self.check_page("Z")


if __name__ == "__main__":
    main()
