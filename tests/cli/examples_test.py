"""Runs the commands in the README of each folder of examples/, and checks the last one's predictions."""

import csv
import io
import re
import shutil
from pathlib import Path

from workbench import ROOT, Workbench, main


class Examples(Workbench):
    def run_example(self, name: str) -> list[dict[str, str]]:
        example = ROOT / "examples" / name
        shutil.copy(example / "make_data.py", self.folder)
        commands = "".join(re.findall(r"```sh\n(.*?)```", (example / "README.md").read_text(), re.S)).splitlines()
        self.assertLessEqual(len(commands), 5)
        outputs = [self.run_command(["bash", "-o", "pipefail", "-c", command]).stdout for command in commands]
        return list(csv.DictReader(io.StringIO(outputs[-1])))

    def check_classes(self, name: str) -> None:
        rows = self.run_example(name)
        self.assertEqual(len(rows), 3)
        self.assertEqual([row["class"] for row in rows], [Path(row["file"]).stem for row in rows])

    def test_forecast(self) -> None:
        rows = self.run_example("forecast")
        with open(self.folder / "today.csv") as log:
            load = {row["time"].replace(" ", "T"): float(row["kw"]) for row in csv.DictReader(log)}
        self.assertEqual(rows[-1]["forecast_time"][:16], "2024-01-03T05:00")
        errors = [abs(float(row["kw"]) - load[row["forecast_time"][:16]]) for row in rows[:-6]]
        self.assertLess(sum(errors) / len(errors), 0.8)  # the last value misses by 3.6

    def test_readme_shows_the_forecast(self) -> None:
        shown = (ROOT / "README.md").read_text().split("<!-- example-test: forecast -->\n```sh\n")[1].split("```")[0]
        self.assertIn("python3 make_data.py\n" + shown, (ROOT / "examples/forecast/README.md").read_text())

    def test_sounds(self) -> None:
        self.check_classes("sounds")

    def test_photos(self) -> None:
        self.check_classes("photos")


if __name__ == "__main__":
    main()
