"""The service answers each row once, as plain `predict` does, whatever happens to its log. Seeds choose the events.

    tests/cli/events_test.py build/dev/cli; SIGNET_SEEDS sets the number of seeds"""

import datetime
import json
import os
import random
import shutil

from service import Service
from workbench import Workbench, main


class Log:
    """The file logs/room.csv, and all rows that it ever had."""

    def __init__(self, folder, draw, dated):
        self.folder, self.draw, self.dated = folder, draw, dated
        self.header = ["time"] * dated + ["u", "v", "state"]
        self.path, self.all, self.copies = folder / "logs/room.csv", [], 0
        self.path.parent.mkdir()
        self.path.write_text(",".join(self.header) + "\n")

    def row(self):
        time = datetime.datetime(2025, 3, 3, 0, 0, 7) + datetime.timedelta(minutes=len(self.all))
        return [time.isoformat()] * self.dated + [f"{self.draw.random():.4f}", f"{self.draw.random():.4f}", "on"]

    def add(self, count):
        for _ in range(count):
            self.all.append(self.row())
            with open(self.path, "a") as file:
                file.write(",".join(self.all[-1]) + "\n")

    def rewrite(self, change):
        header, *rows = self.path.read_text().split("\n")[:-1]
        text = "".join(line + "\n" for line in [header, *change(rows)])
        target = self.folder / "next" if self.draw.random() < 0.5 else self.path
        target.write_text(text)
        target.replace(self.path)

    def label_the_last_row(self):
        self.rewrite(lambda rows: rows[:-1] + [rows[-1].rsplit(",", 1)[0] + ",checked"])

    def label_all_rows(self):
        label = self.draw.choice(["on", "off", "away"])
        self.rewrite(lambda rows: [row.rsplit(",", 1)[0] + "," + label for row in rows])

    def save_with_a_spreadsheet(self):
        """It drops the seconds and the trailing zeros."""
        def saved(cell):
            return cell.replace("T", " ")[:16] if ":" in cell else cell.rstrip("0") if "." in cell else cell
        self.rewrite(lambda rows: [",".join(map(saved, row.split(","))) for row in rows])

    def trim_and_label(self):
        self.rewrite(lambda rows: [row.rsplit(",", 1)[0] + ",off" for row in rows[-12:]])

    def copy(self, pattern="room copy {}.csv"):
        self.copies += 1
        shutil.copy(self.path, self.path.with_name(pattern.format(self.copies)))

    def copy_and_truncate(self):
        self.copy(self.draw.choice(["room.{}.csv", "room-2025030{}.csv", "room.csv.{}"]))
        self.path.write_text(",".join(self.header) + "\n")

    def rotate(self):
        self.copies += 1
        self.path.rename(self.path.with_name(self.draw.choice(["room.{}.csv", "room.csv.{}"]).format(self.copies)))
        self.path.write_text(",".join(self.header) + "\n")

    def bad_cell(self):
        self.all.append(self.row())
        self.all[-1][-2] = "broken"
        bad = self.draw.choice(['"1,234"', "12abc", "1e99", "\x01\x7f", "1;2"])
        with open(self.path, "a") as file:
            file.write(",".join(self.all[-1]).replace("broken", bad) + "\n")


EVENTS = (Log.label_the_last_row, Log.label_all_rows, Log.save_with_a_spreadsheet, Log.trim_and_label, Log.copy,
          Log.copy_and_truncate, Log.rotate, Log.bad_cell)


class Events(Workbench):
    def check_seed(self, seed):
        draw = random.Random(seed)
        shutil.rmtree(self.folder / "logs", ignore_errors=True)
        log = Log(self.folder, draw, dated=seed % 2 == 0)
        log.add(20)
        window = "data.window.rows = 3\n" * (seed % 4 < 2)
        self.write("job.toml", 'name = "j"\ndata.format = "csv"\ndata.features = ["u", "v"]\n' + window +
                   'model.loss = "reconstruction"\nmodel.layers = [{ type = "flatten" }, { type = "dense" }]\n')
        self.simulate("--boards", "logs", "--rounds", "2", "--export", "m.safetensors")
        service, count, story = Service(self, "m.safetensors", "logs"), 0, []
        for event in [None, *draw.sample(EVENTS, len(EVENTS))]:
            story.append(event and event.__name__)
            if event:
                event(log)
            log.add(12)
            count += 13 if window and event is Log.bad_cell else 12  # a window takes it as a missing row
            service.wait_for_answers(count)
        log.add(1)
        self.write_table("all.csv", log.header, log.all)
        lines = self.signet("predict", "m.safetensors", "all.csv", "--json", code=4).stdout.splitlines()
        expected = [one["score"] for one in map(json.loads, lines) if "score" in one][18 if window else 20:]
        service.wait_for(lambda: service.answers()[-1]["score"] == expected[-1])
        service.stop()
        self.assertEqual([one["score"] for one in service.answers()], expected, f"{story}\n{service.log()}")

    def test_each_row_is_answered_once(self):
        for seed in range(int(os.environ.get("SIGNET_SEEDS", "8"))):
            with self.subTest(seed=seed):
                self.check_seed(seed)


if __name__ == "__main__":
    main()
