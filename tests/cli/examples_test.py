"""Runs the commands in the README of each folder of examples/, and checks the last one's predictions."""

import csv
import io
import re
import shutil
from pathlib import Path

from picture import Picture, hours_of
from workbench import ROOT, Workbench, main


class Examples(Workbench):
    def run_example(self, name: str, blocks: slice = slice(None)) -> list[dict[str, str]]:
        example = ROOT / "examples" / name
        shutil.copy(example / "make_data.py", self.folder)
        page = (example / "README.md").read_text()
        commands = "".join(re.findall(r"```sh\n(.*?)```", page, re.S)[blocks]).splitlines()
        self.assertLessEqual(len(commands), 5)
        results = [self.run_command(["bash", "-o", "pipefail", "-c", command]) for command in commands]
        self.outputs, self.logs = [result.stdout for result in results], [result.stderr for result in results]
        return list(csv.DictReader(io.StringIO(self.outputs[-1])))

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

    def test_unlike_pumps_name_the_faults_that_others_have_marked(self) -> None:
        self.run_example("pumps", slice(1))
        shown = (ROOT / "examples/pumps/README.md").read_text().split("```text\n")[1].split("```")[0]
        self.assertIn(shown, self.outputs[-1])
        self.assertEqual(self.logs[-1], "")
        [recall] = re.findall(r"finds (\S+ %) of its clogged rows", (ROOT / "README.md").read_text())
        self.assertRegex(self.outputs[-1], rf"clog .* {recall}\n")
        self.write("job.toml", re.sub("normalise = .*", "", (self.folder / "job.toml").read_text()))
        self.simulate("--boards", "logs", "--export", "plain.safetensors")
        plain = self.signet("evaluate", "plain.north.safetensors", "june/north.csv").stdout
        self.assertRegex(plain, r"bearing .* 0\.0 %\n +clog .* 0\.0 %\n +leak .* 100\.0 %\n")

    def test_the_backtest_has_the_table_and_the_picture_of_the_manual(self) -> None:
        self.run_example("pumps", slice(1, 2))
        shown = (ROOT / "docs/faults.md").read_text().split("```text\n")[1].split("\n\n")[0]
        self.assertIn(shown, self.outputs[-1])
        drawn, stored = (re.findall(r'class="result".*>(.*)<', path.read_text())
                         for path in (self.folder / "alarms.svg", ROOT / "docs/figures/alarms.svg"))
        self.assertEqual((len(drawn), drawn), (3, stored))

    def test_each_pump_learns_the_faults_of_the_others(self) -> None:
        rows = self.run_example("pumps", slice(2, None))
        for log in (self.folder / "boards").iterdir():
            self.assertEqual(len({row["state"] for row in csv.DictReader(log.read_text().splitlines())}), 2)
        later = list(csv.DictReader((self.folder / "later.csv").read_text().splitlines()))
        for state in "normal", "clog", "leak", "bearing":
            answers = [row["class"] for row, true in zip(rows, later, strict=True) if true["state"] == state]
            self.assertGreater(answers.count(state), 0.95 * len(answers), state)
        shown, printed = (re.findall(r"[\d.]+(?= %)", text.split("test samples\n")[1].split("\n\n")[0])
                          for text in ((ROOT / "examples/pumps/README.md").read_text(), self.outputs[2]))
        self.assertEqual(len(shown), 6)
        for expected, figure in zip(shown, printed, strict=True):
            self.assertAlmostEqual(float(figure), float(expected), delta=1)
        self.assertRegex(self.outputs[2], r"(?s)all boards.*only other boards have seen.*test samples\n")
        self.assertIn("model.east.safetensors  (what east would use)", self.outputs[2])
        self.assertNotIn("adapted", self.outputs[2])
        self.assertEqual(self.logs[2].count("the shared model"), 1)

    def test_readme_shows_the_pumps(self) -> None:
        for name in "pumps", "backtest":
            shown = (ROOT / "README.md").read_text().split(f"<!-- example-test: {name} -->\n```sh\n")[1].split("```")[0]
            self.assertIn("python3 make_data.py\n" + shown, (ROOT / "examples/pumps/README.md").read_text())

    def test_sounds(self) -> None:
        self.check_classes("sounds")

    def test_photos(self) -> None:
        self.check_classes("photos")


if __name__ == "__main__":
    main()
