"""With the job of `signet init`, a sensor that lies gives a right answer or none."""

import math
import random
from collections.abc import Callable, Iterable
from datetime import datetime, timedelta

from workbench import Workbench, main

Row = Callable[[int, random.Random], Iterable[object]]


def pump(row: int, draw: random.Random, leaks: bool = False) -> list[object]:
    return [round(draw.gauss(2 if leaks else 6, 0.3), 2), round(draw.gauss(40, 1), 1), round(draw.gauss(9, 0.2), 2)]


def greenhouse(row: int, draw: random.Random) -> list[object]:
    celsius = round(6 + 9 * math.sin(row / 17) + draw.gauss(0, 0.3), 1)
    return [celsius, round(draw.uniform(0, 9), 1), "frost" if celsius < 0 else "mild"]


def meter(row: int, draw: random.Random) -> list[object]:
    return [round(12 + 4 * math.sin(row * math.tau / 24) + draw.gauss(0, 0.3), 2)]


def changed(row: Row, rows: range, column: int, value: object) -> Row:
    return lambda number, draw: [value if place == column and number in rows else cell
                                 for place, cell in enumerate(row(number, draw))]


class LyingSensors(Workbench):
    def log(self, name: str, header: str, rows: range, row: Row, minutes: int = 60) -> None:
        draw = random.Random(name)
        self.write_table(name, ["time", *header.split(",")], (
            [datetime(2025, 1, 6) + timedelta(minutes=minutes * number), *row(number, draw)] for number in rows))

    def train(self, *options: str, seed: int = 1) -> str:
        job = self.signet("init", "boards", "--boards", *options).stdout
        self.write("job.toml", job)
        self.simulate("--boards", "boards", "--rounds", "300", "--seed", str(seed), "--export", "m.safetensors")
        return job

    def classes(self, model: str) -> list[str]:
        """Of each row of new.csv; "" without an answer."""
        return [answer["class"] for answer in self.predict(model, "new.csv")]

    def train_pumps(self, absent: dict[str, range], seed: int = 1) -> None:
        """The board a has had a leak. `absent` has the rows in which a board lacks its flow."""
        for name in "abc":
            def row(number: int, draw: random.Random, name: str = name) -> list[object]:
                return pump(number, draw, name == "a" and 240 <= number < 336)

            self.log(f"boards/{name}.csv", "bar,flow,amps", range(3000),
                     changed(row, absent.get(name, range(0)), 1, ""))
        self.write("boards/a.labels", "from,to,label\n2025-01-16 00:00,2025-01-20 00:00,leak\n")
        self.train("--faults", seed=seed)

    def test_a_frozen_sensor_gives_no_normal_row_unless_it_rests_at_zero(self) -> None:
        for seed in 1, 2:
            self.train_pumps({}, seed)
            self.log("new.csv", "bar,flow,amps", range(3000, 3400), changed(pump, range(3100, 3300), 0, 6.125))
            self.assertEqual(self.classes("m.b.safetensors"), ["normal"] * 159 + [""] * 141 + ["normal"] * 100)
            self.assertIn("'bar' has had the same value for 60 rows",
                          self.signet("predict", "m.b.safetensors", "new.csv").stderr)
            self.log("new.csv", "bar,flow,amps", range(3000, 3400), changed(pump, range(3100, 3300), 0, 2.125))
            self.assertEqual(set(self.classes("m.b.safetensors")[100:300]), {"leak"})
            self.log("new.csv", "bar,flow,amps", range(3000, 3400), changed(pump, range(3100, 3300), 2, 0))
            self.assertNotIn("", self.classes("m.b.safetensors"))

    def test_only_an_absence_of_most_boards_excuses_a_column(self) -> None:
        self.log("new.csv", "bar,flow,amps", range(3000, 3100), changed(pump, range(3000, 3100), 1, ""))
        self.train_pumps({"b": range(400, 2800)})
        self.assertEqual(set(self.classes("m.b.safetensors")[9:]), {""})
        self.train_pumps({"b": range(1000, 2000), "c": range(1100, 2100)})
        for name in "abc":
            self.assertEqual(set(self.classes(f"m.{name}.safetensors")), {"normal"})

    def test_a_classifier_answers_only_without_a_sensor_that_does_not_matter(self) -> None:
        for name in "ab":
            self.log(f"boards/{name}.csv", "celsius,wind,state", range(3000), greenhouse)
        for seed in 1, 2:
            self.train("--label", "state", seed=seed)
            for value, late in ("", 9), (5.25, 59):
                self.log("new.csv", "celsius,wind,state", range(300), changed(greenhouse, range(100, 300), 0, value))
                classes = self.classes("m.safetensors")
                self.assertNotIn("", classes[:100 + late])
                self.assertEqual(set(classes[100 + late:]), {""})
                self.log("new.csv", "celsius,wind,state", range(300), changed(greenhouse, range(100, 300), 1, value))
                self.assertLess(self.classes("m.safetensors").count(""), 15)

    def test_a_forecast_forgets_one_bad_reading_and_stops_for_a_frozen_meter(self) -> None:
        for name in "ab":
            self.log(f"boards/{name}.csv", "kw", range(1400), meter)
        self.train("--forecast", "kw", "--ahead", "1h..24h")

        def forecasts(rows: range, value: float) -> list[dict[str, str]]:
            self.log("new.csv", "kw", range(1400, 2000), changed(meter, rows, 0, value))
            return self.predict("m.a.safetensors", "new.csv")

        def lines(steps: list[dict[str, str]]) -> set[int]:
            return {int(step["line"]) for step in steps}

        clean, spoiled = forecasts(range(0), 0), forecasts(range(1700, 1701), 9999)
        self.assertEqual(lines(clean) - lines(spoiled), {302})
        self.assertLess(max(float(step["kw"]) for step in spoiled), 20)
        self.assertLessEqual(sum(step["kw_source"] != "model" for step in spoiled),
                             sum(step["kw_source"] != "model" for step in clean) + len(clean) // 20)
        self.assertEqual(max(lines(forecasts(range(1700, 2000), 12.125))), 360)

    def test_error_codes_do_not_decide_how_a_column_is_read(self) -> None:
        for separator, mark in (",", "."), (";", ","), (";", "."):
            draw = random.Random(1)
            cells = [[f"{draw.gauss(40, 1):.3f}".replace(".", mark) for _ in range(2)] for _ in range(600)]
            cells[300][0], cells[400][0], cells[401][0] = "-275", "9999", "9999"
            self.write("boards/a.csv", "".join(separator.join(row) + "\n" for row in [["supply", "back"], *cells]))
            self.assertRegex(self.signet("init", "boards", "--boards", "--anomalies").stderr, "(599|600) samples")

    def test_init_matches_the_columns_of_a_second_header_by_name(self) -> None:
        jobs = []
        for order in (0, 1, 2, 3), (3, 0, 1, 2), (0, 2, 1, 3):
            draw = random.Random(1)
            rows = [[str(datetime(2025, 1, 6) + timedelta(minutes=row)), *map(str, pump(row, draw))]
                    for row in range(1200)]
            header = ["time", "bar", "flow", "amps"]
            self.write_table("log.csv", header, rows[:400] + [[row[i] for i in order] for row in [header, *rows[400:]]])
            jobs.append(self.signet("init", "log.csv", "--anomalies").stdout)
        self.assertEqual(jobs, [jobs[0]] * 3)

    def test_a_meter_that_was_reset_is_no_input_but_a_tank_is(self) -> None:
        for name in "ab":
            def row(number: int, draw: random.Random, name: str = name) -> list[object]:
                kwh = number - 1500 if name == "a" and number >= 1500 else 5000 + number
                return [*pump(number, draw), round(0.3 * kwh + draw.uniform(0, 0.2), 2), number % 70]

            self.log(f"boards/{name}.csv", "bar,flow,amps,kwh,tank", range(3000), row)
        features = [line for line in self.signet("init", "boards", "--boards", "--faults").stdout.splitlines()
                    if line.startswith("features")]
        self.assertEqual([line.split("  #")[0] for line in features], ['features = ["bar", "flow", "amps", "tank"]'])


if __name__ == "__main__":
    main()
