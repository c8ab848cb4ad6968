"""Made-up logs in many forms: the job that `signet init` prints parses, trains on the same data, knows each class,
and predicts the rows of the next week. SIGNET_LOGS sets the number of logs."""

import csv
import io
import json
import math
import os
import random
import shutil
import tomllib
from collections.abc import Callable
from datetime import datetime, timedelta

from workbench import Workbench, main

TIMES: list[Callable[[datetime], str]] = [
    str, lambda t: f"{t.isoformat()}Z", lambda t: f"{t:%d.%m.%Y %H:%M:%S}", lambda t: f"{t:%m/%d/%Y %H:%M:%S}",
    lambda t: f"{t:%a %b %d %Y %H:%M:%S} GMT+0100 (Central European Standard Time)",
    lambda t: str(int((t - datetime(1970, 1, 1)).total_seconds()))]
LABELS = [["off", "on"], ["0", "1", "fault"], ["0", "E1", "E2"], ["idle", "none", "ERR"], ["1A", "2A", "3"]]
SENSORS = ["celsius", "Größe", "a b", "x[0]", "volts"]
Row = dict[str, str]


class MadeLog:
    """The decisions for one log, and its text for each board and week."""

    def __init__(self, seed: int) -> None:
        self.draw = draw = random.Random(seed)
        self.form = draw.choice(["wide", "json", "long", "history", "messages", "turns"])
        self.time = draw.choice(TIMES)
        self.step_s = draw.choice([20, 300, 3600])
        self.rows = draw.randint(250, 500)
        self.sensors = draw.sample(SENSORS, draw.randint(2, 4))
        self.labels = draw.choice(LABELS)
        self.separator, self.line_end = draw.choice(",;\t"), draw.choice(["\n", "\r\n", "\r"])
        self.quirks = {quirk for quirk in ("total", "watts", "words", "text", "gaps", "errors", "breaks", "case")
                       if draw.random() < 0.4}
        self.boards = draw.choice([1, 1, 3])
        self.task = draw.choice([["--label", "kind"], ["--label", "kind", "--window", "8"], ["--anomalies"],
                                 ["--target", self.sensors[0]],
                                 ["--forecast", self.sensors[0], "--ahead", f"{draw.randint(1, 7) * self.step_s}s"]])

    def row(self, i: int, board: int) -> Row:
        draw, kind = self.draw, i // 20 % len(self.labels)
        row = {name: f"{draw.gauss(kind + math.sin(i / 9), 0.3):.2f}" for name in self.sensors}
        for quirk, cell in (("gaps", ""), ("errors", "ERR"), ("breaks", row[self.sensors[1]] + "\r\n")):
            if quirk in self.quirks and draw.random() < 0.05:
                row[self.sensors[1]] = cell
        watts = draw.randint(1, 1400)
        more = {"total": f"{900 * board + i / 8:.3f}", "watts": f"{watts} W" if watts < 1000 else f"{watts / 1000} kW",
                "words": draw.choice(["#1", "a\tb", "\x1b[32mok\x1b[0m"]), "text": f"{i % 2} " + "long " * 40}
        label = self.labels[kind].upper() if "case" in self.quirks and board == 1 else self.labels[kind]
        return {**row, **{name: cell for name, cell in more.items() if name in self.quirks}, "kind": label}

    def lines(self, time: str, row: Row) -> list[Row]:
        if self.form == "long":
            return [{"time": time, "sensor": name, "value": cell} for name, cell in row.items()]
        if self.form == "history":
            return [{"entity_id": name, "state": cell, "last_changed": time} for name, cell in row.items()]
        if self.form == "messages":
            return [{"tst": time, "topic": "home/hall", "payload": json.dumps(row)}]
        if self.form == "turns":
            first = self.sensors[0]
            return [{"time": time, **{name: cell * ((name == first) == own) for name, cell in row.items()}}
                    for own in (True, False)]
        return [{"time": time, **row}]

    def text(self, board: int, first: int) -> str:
        lines = [line for i in range(first, first + self.rows) for line in self.lines(
            self.time(datetime(2025, 3, 13) + timedelta(seconds=i * self.step_s)), self.row(i, board))]
        if self.form in ("json", "messages"):
            return "".join(json.dumps(line) + self.line_end for line in lines)
        if self.form == "history":
            lines.sort(key=lambda line: line["entity_id"])
        text = io.StringIO()
        writer = csv.DictWriter(text, list(lines[0]), delimiter=self.separator, lineterminator="\r\n")
        writer.writeheader()
        writer.writerows(lines)
        return text.getvalue().replace("\r\n", self.line_end)


class InitProperty(Workbench):
    def check(self, log: MadeLog) -> None:
        shutil.rmtree(self.folder / "boards", ignore_errors=True)
        for board in range(log.boards):
            self.write(f"boards/b{board}.csv", log.text(board, 0))
        self.write("later.csv", log.text(0, 2 * log.rows))
        done = self.signet("init", "boards" if log.boards > 1 else "boards/b0.csv", *log.task)
        self.write("job.toml", done.stdout)
        self.assertNotIn("cannot be used", done.stderr)
        self.assertNotIn("total", " ".join(tomllib.loads(done.stdout)["data"]["features"]))
        self.simulate("--boards", "boards", "--rounds", "2", "--export", "m.safetensors")
        classifies = log.task[0] == "--label"
        model = "m.b0.safetensors" if (self.folder / "m.b0.safetensors").exists() else "m.safetensors"
        later = self.predict(model, "later.csv", *["--probabilities"] * classifies)
        self.assertGreater(len(later), log.rows // 3)
        if classifies:
            self.assertEqual(sorted(name[2:].lower() for name in later[0] if name.startswith("p_")),
                             sorted(label.lower() for label in log.labels))
        for path in self.folder.glob("m.*"):
            path.unlink()

    def test_each_job_trains_on_its_data_and_predicts_later_rows(self) -> None:
        for seed in range(int(os.environ.get("SIGNET_LOGS", "40"))):
            log = MadeLog(seed)
            with self.subTest(seed=seed, form=log.form, task=log.task, quirks=sorted(log.quirks)):
                self.check(log)


if __name__ == "__main__":
    main()
