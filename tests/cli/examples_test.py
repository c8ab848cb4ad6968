"""Runs the commands in the README of each folder of examples/, and checks the last one's predictions."""

import csv
import io
import re
import shutil
from pathlib import Path

from picture import Picture, hours_of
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
        [header] = re.findall(r"`(line,.*?)`", (ROOT / "examples/forecast/README.md").read_text())
        rows = self.run_example("forecast")
        self.assertEqual(list(rows[0]), header.split(","))
        self.assertEqual([row["forecast_time"] for row in rows], [f"2024-08-16T{hour:02}:00:00" for hour in range(24)])
        self.assertTrue(all(float(row["kw_low"]) < float(row["kw"]) < float(row["kw_high"]) for row in rows))
        week, errors = Picture(self.folder / "forecast.svg").panels
        self.assertTrue(week.shows(week.parts("forecast")[-1],
                                   [(hours_of(row["forecast_time"]), float(row["kw"])) for row in rows]))
        model, trivial = (sum(error for _, error in errors.points(name)) / 24 for name in ("model", "trivial"))
        self.assertLess(model, 0.7 * trivial)
        shown, _ = Picture(ROOT / "docs/figures/forecast.svg").panels
        self.assertTrue(shown.shows(shown.points("truth"), week.points("truth"), 1))

    def test_readme_shows_the_forecast(self) -> None:
        shown = (ROOT / "README.md").read_text().split("<!-- example-test: forecast -->\n```sh\n")[1].split("```")[0]
        self.assertIn("python3 make_data.py\n" + shown, (ROOT / "examples/forecast/README.md").read_text())

    def test_sounds(self) -> None:
        self.check_classes("sounds")

    def test_photos(self) -> None:
        self.check_classes("photos")


if __name__ == "__main__":
    main()
