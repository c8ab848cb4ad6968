"""The commands of docs/first-model.md with three boards, for CSV logs and the messages of docs/home-assistant.md."""

import csv
import json
import math
import os
import random
import re
import shutil
import signal
import sys
from collections.abc import Mapping
from datetime import datetime, timedelta, timezone
from statistics import fmean

from broker_scene import ROOT, BrokerScene, Daemon, free_ports, main
from waiting import wait_for

BOARDS = "office", "school", "workshop"


def commands(name: str, page: str = "first-model.md") -> str:
    [block] = re.findall(rf"<!-- broker-test: {name} -->\n```sh\n(.*?)```", (ROOT / "docs" / page).read_text(), re.S)
    return str(block)


def usual_watts(time: datetime) -> float:
    return 500 - 400 * math.cos(2 * math.pi * time.hour / 24)


def forecasts_in(output: str) -> list[list[str]]:
    """Each complete line, without its file: line, time, forecast_time, value, perhaps its bounds, and its source."""
    return [line.split(",") for line in re.findall(r"(?:^|,)(\d+,20\d\d-.*)\n", output, re.M)]


def message(time: datetime, rng: random.Random) -> str:
    watts = usual_watts(time) + rng.gauss(0, 60)
    return json.dumps({"time": time.isoformat(), "topic": "meter",
                       "payload": {"ENERGY": {"Power": round(watts), "Voltage": rng.randint(228, 232)}}},
                      separators=(",", ":")) + "\n"


class FirstModel(BrokerScene):
    def shell(self, script: str, folder: str = ".") -> str:
        return self.run_command("bash", "-euo", "pipefail", "-c", f"cd {folder}; {script}")

    def terminal(self, script: str, folder: str = ".") -> Daemon:
        """Starts commands that keep running, in a process group of their own."""
        program = self.start("setsid", "bash", "-c", f"cd {folder}; {script}")
        self.addCleanup(os.killpg, program.pid, signal.SIGKILL)
        return program

    def train(self, data: str) -> None:
        """Steps 3 to 5, with fewer rounds."""
        self.shell("sed -i 's/^stop.rounds = .*/stop.rounds = 200/' job.toml")
        summary = self.shell("exec 2>&1; " + commands("simulate"))
        self.assertNotRegex(summary, r"\d\d:\d\d:\d\d|:-\d|test loss -")
        self.assertRegex(summary, "trivial +alone +federated +pooled Adam +adapted")
        local = f"127.0.0.1:{free_ports()} --encryption on --page ''"
        self.wait_for_words(self.terminal(commands("serve").replace("0.0.0.0:7300", local)), "agents may join")
        for board, token in zip(BOARDS, self.shell(commands("tokens")).split(), strict=True):
            self.shell(commands("join").replace("TOKEN", token).replace("log.csv", data), board)
            self.terminal(commands("agent"), board)
        self.wait_for(lambda: self.shell("signet agents").count(" idle") == 3)
        self.assertIn("run 1 is done", self.shell(commands("start")))
        self.await_models(1)

    def await_models(self, run: int) -> None:
        """`signet start --wait` gives the boards only a minute to adapt the model."""
        current = re.compile(rf"^kw-forecast +\w+ +{run} .* current", re.M)
        wait_for(lambda: len(current.findall(self.shell("signet models"))) == len(BOARDS),
                 f"the models of run {run}", limit_s=600, growth=2, story=self.story)

    def predict_after(self, append: str) -> Daemon:
        service = self.terminal(commands("predict"), "office")
        self.wait_for_words(service, "waiting for new samples")
        self.shell(append, "office")
        self.wait_for(lambda: len(forecasts_in(service.text())) == 24)
        # A step is blended if the trivial answer came close to the model in the past week.
        self.assertLessEqual({cells[-1] for cells in forecasts_in(service.text())}, {"model", "blend"})
        return service

    def check_errors(self, forecasts: list[list[str]], log: Mapping[datetime, float],
                     truth: Mapping[datetime, float]) -> None:
        """The forecasts clearly beat the last value of the log, and that of yesterday and of last week."""
        steps = [(datetime.fromisoformat(time), datetime.fromisoformat(later), float(value))
                 for _, time, later, value, *_ in forecasts if datetime.fromisoformat(later) in truth]
        error = fmean(abs(value - truth[later]) for _, later, value in steps)
        trivial = [fmean(abs(log[time] - truth[later]) for time, later, _ in steps)]
        trivial += [fmean(abs(log[later - timedelta(days)] - truth[later]) for _, later, _ in steps) for days in (1, 7)]
        self.assertLess(error, 0.8 * min(trivial))

    def test_csv_logs_become_a_forecast_that_is_retrained(self) -> None:
        self.run_command(sys.executable, str(ROOT / "examples/forecast/make_data.py"))
        self.shell(commands("folders"))
        self.shell(commands("init"))
        self.train("log.csv")
        self.assertNotIn("data that differ", self.shell("signet status"))
        self.assertEqual(len(self.shell(commands("last"), "office").splitlines()), 1 + 24)
        service = self.predict_after(commands("append"))
        self.assertIn("2024-07-19T00:00:00,2024-07-20T00:00:00,", service.text())
        self.assertEqual(forecasts_in(service.text()), forecasts_in(self.shell(commands("last"), "office")))
        whole = self.shell("cat boards/office.csv <(tail -n +2 today.csv) | tee whole.csv").splitlines()
        log = {datetime.fromisoformat(row["time"]): float(row["kw"]) for row in csv.DictReader(whole)}
        later = forecasts_in(self.shell("signet-agent predict office/office.kw-forecast.safetensors whole.csv"))
        self.check_errors([cells for cells in later if cells[1] >= "2024-07-19"], log, log)

        self.shell("sed -i 's/^stop.rounds = .*/stop.rounds = 500/' job.toml")
        nightly = self.shell(commands("cron")).removeprefix("0 3 * * * ")
        self.run_command("env", "-i", "-C", "/", "PATH=/usr/bin:/bin", "sh", "-c", nightly)  # as bare as under cron
        self.assertIn("run 2 is done", (self.folder / "nights.log").read_text())
        self.await_models(2)
        self.wait_for_words(service, "run 2 (500 rounds)")

    def test_boards_with_different_topics_train_one_forecast(self) -> None:
        rng = random.Random(1)
        times = [datetime(2025, 3, 1, tzinfo=timezone.utc) + timedelta(minutes=20 * step) for step in range(14 * 72)]
        self.publish("tele/office/SENSOR", "{}", "-r")
        recorder = commands("recorder", "home-assistant.md").replace("homeassistant.local", f"127.0.0.1:{self.port}")
        self.start(*recorder.split())
        self.wait_for(lambda: any('"meter"' in file.read_text() for file in self.folder.glob("readings/*.jsonl")))
        for board in BOARDS:
            folder = self.folder / board / "readings"
            folder.mkdir(parents=True)
            (folder / "2025-03-01.jsonl").write_text("".join(message(time, rng) for time in times))
            if board == "school":  # It has recorded under a topic of its own.
                self.shell("sed -i 's#meter#tele/office/SENSOR#' readings/*.jsonl", board)
                self.shell(commands("repair", "home-assistant.md"), board)
            shutil.copytree(folder, self.folder / "boards" / board)
        self.shell(commands("init", "home-assistant.md"))
        self.train("readings")
        line = message(times[-1] + timedelta(minutes=20), rng)
        service = self.predict_after(f"printf %s '{line}' >>readings/2025-03-01.jsonl")
        self.assertIn("2025-03-14T23:00:00Z,2025-03-15T23:00:00Z,", service.text())
        readings = [json.loads(line)["payload"]["ENERGY"]["Power"]
                    for line in (self.folder / "boards/office/2025-03-01.jsonl").read_text().splitlines()]
        log = {times[first]: fmean(readings[first:first + 3]) for first in range(0, len(times), 3)}
        next_day = [max(log) + timedelta(hours=hours) for hours in range(1, 25)]
        self.check_errors(forecasts_in(service.text()), log, {time: usual_watts(time) for time in next_day})


if __name__ == "__main__":
    main()
