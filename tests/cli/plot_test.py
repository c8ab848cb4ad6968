"""The pictures of `evaluate --plot` and `simulate --plot` show the values of the data and of `predict`.

    tests/cli/plot_test.py build/dev/cli"""

import json
import math
import os
import random
import shutil
from collections import Counter
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta, timezone
from itertools import groupby
from typing import Any

from picture import Panel, Picture, Point, hours_of
from workbench import Workbench, main

START = datetime(2025, 3, 3)
OWN = "m.a.safetensors"
LINEAR = 'name = "job"\ndata.format = "csv"\nmodel.layers = [{ type = "dense" }]\nstop.rounds = 200\n'
REGRESSION = LINEAR + 'model.loss = "mean_squared_error"\n'


def stamp(hour: float) -> str:
    return (START + timedelta(hours=hour)).isoformat()


def wave(hours: Iterable[int], level: float = 5, seed: int = 1) -> list[tuple[str, float]]:
    draw = random.Random(seed)
    return [(stamp(hour), round(level + 2 * math.sin(hour * math.pi / 12) + draw.gauss(0, 0.3), 3)) for hour in hours]


def column(rows: Sequence[dict[str, str]], name: str) -> list[Point]:
    return [(hours_of(row["forecast_time"]), float(row[name])) for row in rows]


def timed(rows: Iterable[tuple[str, float]]) -> list[Point]:
    return [(hours_of(time), value) for time, value in rows]


class Plots(Workbench):
    def train(self, *options: str, rounds: int = 60) -> dict[str, Any]:
        if options:
            self.write("job.toml", self.signet("init", "boards/a.csv", *options).stdout)
        return self.simulate("--boards", "boards", "--rounds", str(rounds), "--export", "m.safetensors",
                             "--plot", "simulated.svg")

    def simulated(self) -> Picture:
        return Picture(self.folder / "simulated.svg")

    def plot(self, *arguments: str) -> Picture:
        self.figures = json.loads(self.signet("evaluate", *arguments, "--json", "--plot", "p.svg").stdout)
        return Picture(self.folder / "p.svg")

    def check(self, panel: Panel, drawn: list[Point], expected: list[Point]) -> None:
        self.assertTrue(panel.shows(drawn, expected), f"{len(drawn)}: {drawn[:3]} ... {drawn[-3:]}\n"
                                                      f"{len(expected)}: {expected[:3]} ... {expected[-3:]}")


class Forecasts(Plots):
    def test_curves_follow_each_other_up_to_tomorrow(self) -> None:
        log = wave(range(50 * 24))
        self.write_table("boards/a.csv", ["time", "kw"], log[:40 * 24])
        self.write_table("log.csv", ["time", "kw"], log)
        self.train("--forecast", "kw", "--ahead", "1h..24h")
        for options, coverage in (("", "80"), ("--coverage 50%", "50")):
            picture = self.plot(OWN, "log.csv", *options.split())
            self.assertIn(coverage + " % interval", picture.texts("key"))
            week, errors = picture.panels
            self.check(week, week.points("truth"), timed(log[-169:]))
            rows = self.predict(OWN, "log.csv", "--coverage", coverage + "%")
            curves = [[row for row in rows if row["time"] == time] for time, _ in log[-169::24]]
            self.assertEqual(curves[-1][-1]["forecast_time"], stamp(51 * 24 - 1))
            for curve, line, band in zip(curves, week.parts("forecast"), week.parts("interval"), strict=True):
                self.check(week, line, column(curve, "kw"))
                self.check(week, band, column(curve, "kw_high") + column(curve, "kw_low")[::-1])
        self.assertEqual((week.titles, errors.titles), (("time", "kw"), ("ahead (h)", "error in kw")))
        self.assertEqual(list(zip(week.texts("x"), week.texts("x-below")))[0], ("2025-04-15", "Tue"))
        for name, key in (("model", "mean_error"), ("trivial", "trivial_mean_error")):
            self.check(errors, errors.points(name),
                       [(one["ahead_s"] / 3600, one[key]) for one in self.figures["answers"]["steps"]])

    def test_a_gap_stays_empty_and_a_wrong_reading_flattens_nothing(self) -> None:
        self.write_table("boards/a.csv", ["time", "power"], ((time, f"{kw} kW") for time, kw in wave(range(500))))
        self.train("--forecast", "power", "--ahead", "3h")
        log = wave([*range(600, 700), *range(720, 760)])
        self.write_table("log.csv", ["time", "power"], log)
        [panel] = self.plot(OWN, "log.csv").panels
        self.assertEqual(panel.titles[1], "power (kW)")
        for part, rows in zip(panel.parts("truth"), (log[2:100], log[102:]), strict=True):
            self.check(panel, part, timed(rows))
        self.assertEqual(len(panel.parts("forecast")), 2)
        self.check(panel, panel.points("forecast"), column(self.predict(OWN, "log.csv"), "power"))
        self.write_table("log.csv", ["time", "power"], log[:-2] + [(time, 9999) for time, _ in log[-2:]])
        picture = self.plot(OWN, "log.csv")
        self.assertIn("drawn at the edge", picture.notes)
        self.assertLess(float(picture.panels[0].texts("y")[-1]), 20)

    def test_the_fewest_rows_and_constant_values_have_axes(self) -> None:
        self.write_table("boards/a.csv", ["time", "kw"], wave(range(300)))
        self.write_table("boards/b.csv", ["time", "kw"], wave(range(300), seed=2))
        self.train("--forecast", "kw", "--ahead", "1h")
        for value in (0, 7, -1e-9, 12345678, 3e20):
            self.write_table("log.csv", ["time", "kw"], ((stamp(hour), value) for hour in range(4)))
            picture = self.plot("m.safetensors", "log.csv")
            self.assertIn("No prediction interval", picture.notes)
            [panel] = picture.panels
            self.check(panel, panel.points("truth"), timed([(stamp(2), value), (stamp(3), value)]))

    def test_times_are_those_of_the_newest_offset(self) -> None:
        change = datetime.fromisoformat("2025-10-26T01:00+00:00")
        times = [(change + timedelta(hours=hour)).astimezone(timezone(timedelta(hours=1 + (hour < 0))))
                 for hour in range(-400, 30)]
        log = [(time.isoformat(), kw) for time, (_, kw) in zip(times, wave(range(430)))]
        self.write_table("boards/a.csv", ["time", "kw"], log)
        self.train("--forecast", "kw", "--ahead", "2h")
        [panel] = self.plot(OWN, "boards/a.csv").panels
        self.assertEqual(panel.titles[0], "time (UTC+01:00)")
        self.check(panel, panel.points("truth"), [(hour + 1, kw) for hour, kw in timed(log[-168:])])

    def test_each_group_and_target_has_its_panel(self) -> None:
        logs = {room: wave(range(400), level) for room, level in (("x", 10), ("y", 50), ("z", 90), ("last", 0))}
        self.write_table("boards/a.csv", ["time", "room", "kw", "lux"],
                         ([log[hour][0], room, log[hour][1], -2 * log[hour][1]]
                          for hour in range(400) for room, log in logs.items()))
        self.train("--forecast", "kw", "--forecast", "lux", "--group", "room", "--ahead", "1h,3h")
        picture = self.plot(OWN, "boards/a.csv")
        self.assertIn("at most 6 panels are drawn", picture.notes)
        rows = self.predict(OWN, "boards/a.csv")
        kinds = [(room, name, factor) for room in "xyz" for name, factor in (("kw", 1), ("lux", -2))]
        for panel, (room, name, factor) in zip(picture.panels[:-2], kinds, strict=True):
            self.assertEqual((panel.heading, panel.titles[1]), (room, name))
            self.check(panel, panel.points("truth"), [(hour, factor * kw) for hour, kw in timed(logs[room][-168:])])
            self.check(panel, panel.parts("forecast")[-1], column([r for r in rows if r["room"] == room][-2:], name))
        self.check(picture.panels[-1], picture.panels[-1].points("model"),
                   [(one["ahead_s"] / 60, one["mean_error"]) for one in self.figures["steps"][1::2]])
        self.assertEqual(picture.panels[-1].titles, ("ahead (min)", "error in lux"))

    def test_a_window_of_plain_rows_needs_no_times(self) -> None:
        values = [kw for _, kw in wave(range(400))]
        self.write_table("boards/a.csv", ["other", "kw"], ((row % 5, kw) for row, kw in enumerate(values)))
        self.write("job.toml", REGRESSION + 'data.targets = ["kw"]\ndata.ahead = 2\ndata.window.rows = 4\n'
                   "evaluate.holdout = 0.2\n")
        held = self.train()["quality"]["evaluated_samples"]
        [panel] = self.plot("m.safetensors", "boards/a.csv").panels
        self.assertEqual(panel.titles, ("row", "kw"))
        rows = [(float(row), kw) for row, kw in enumerate(values, 1)]
        self.check(panel, panel.points("truth"), rows[-168:])
        self.check(panel, panel.points("forecast"), [(int(row["line"]) + 1, float(row["kw"]))
                                                     for row in self.predict("m.safetensors", "boards/a.csv")[-168:]])
        [panel] = self.simulated().panels
        self.check(panel, panel.points("truth"), rows[-held:])

    def test_a_private_job_is_drawn_on_its_test_data(self) -> None:
        log = wave(range(301))
        for name in ("boards/a.csv", "test.csv"):
            self.write_table(name, ["time", "other", "kw"], ((time, 1, kw) for time, kw in log))
        self.write("job.toml", REGRESSION + 'data.targets = ["kw"]\ndata.features = ["other"]\ndata.ahead = 1\n'
                   "data.window = { rows = 2, step = 3 }\nprivacy.epsilon = 3\n"
                   "privacy.ranges = { kw = [0, 9], other = [0, 2] }\n")
        self.simulate("--boards", "boards", "--test", "test.csv", "--rounds", "5", "--plot", "simulated.svg")
        [panel] = self.simulated().panels
        self.check(panel, panel.points("truth"), timed(log[1::3]))

    def test_headings_say_if_a_forecast_is_not_the_usual_one(self) -> None:
        log = [(time, kw, "night" if hour % 24 < 6 else "day") for hour, (time, kw) in enumerate(wave(range(700)))]
        header = ["time", "kw", "tariff"]
        self.write_table("boards/a.csv", header, log)
        self.train("--forecast", "kw", "--ahead", "3h", "--known", "tariff", rounds=200)
        self.assertEqual(self.plot(OWN, "boards/a.csv").panels[0].heading, "the newest forecast lacks known inputs")
        future = [(time, "", tariff) for time, _, tariff in log[-3:]]
        self.write_table("log.csv", header, [*log[:-3], *future])
        [panel] = self.plot(OWN, "log.csv").panels
        self.assertEqual(panel.heading, "")
        self.check(panel, panel.points("forecast"), column(self.predict(OWN, "log.csv")[-168:], "kw"))
        self.write_table("log.csv", header, [*((time, 5 + row % 2 / 1000, tariff)
                                               for row, (time, _, tariff) in enumerate(log[:-3])), *future])
        self.assertEqual(self.plot(OWN, "log.csv").panels[0].heading, "some forecasts are the last value")

    def test_a_simulation_shows_only_held_out_forecasts(self) -> None:
        logs = {"a": wave(range(900)), "b": wave(range(1200), 20, seed=2)}
        for name, log in logs.items():
            self.write_table(f"boards/{name}.csv.1", ["time", "kw"], log[:-30])
            self.write_table(f"boards/{name}.csv", ["time", "kw"], log[-30:])
        self.write_table("boards/a.csv.2", ["time", "other"], wave(range(-50, 0)))
        self.write_table("b.csv", ["time", "kw"], logs["b"])
        self.write("job.toml", self.signet("init", "b.csv", "--forecast", "kw", "--ahead", "1h..6h").stdout)
        quality = self.train()["quality"]
        *boards, errors = self.simulated().panels
        for panel, (name, log) in zip(boards, logs.items(), strict=True):
            self.assertEqual(panel.heading, name)
            truth = panel.points("truth")
            self.assertAlmostEqual(len(truth), len(log) / 10 + 6, delta=10)
            self.check(panel, truth, timed(log[-len(truth):]))
            self.assertTrue(panel.parts("interval"))
        self.assertAlmostEqual(sum(error for _, error in errors.points("model")) / 6, quality["mean_error"],
                               delta=errors.y_pixel)
        self.simulate("--data", "b.csv", "--agents", "3", "--rounds", "9", "--plot", "simulated.svg")
        panel, _ = self.simulated().panels
        self.assertLess(len(panel.points("truth")), 130)
        self.simulate("--boards", "boards", "--test", "b.csv", "--rounds", "9", "--plot", "simulated.svg")
        panel, _ = self.simulated().panels
        self.check(panel, panel.points("truth"), timed(logs["b"][-168:]))


class Regressions(Plots):
    def setUp(self) -> None:
        super().setUp()
        draw = random.Random(1)
        self.rows = [(x := round(draw.uniform(0, 9), 3), 100 + 3 * x + draw.gauss(0, 1), -x) for _ in range(500)]
        self.write_table("boards/a.csv", ["x", "y", "z"], self.rows)
        self.write("job.toml", REGRESSION + 'data.targets = ["y", "z"]\nevaluate.holdout = 0.1\n')

    def test_each_sample_has_a_dot_at_its_true_and_predicted_value(self) -> None:
        self.write("job.toml", (self.folder / "job.toml").read_text() + 'data.normalise = "board"\n')
        self.train(rounds=300)
        rows = self.predict(OWN, "boards/a.csv")
        for at, (panel, name) in enumerate(zip(self.plot(OWN, "boards/a.csv").panels, "yz", strict=True), 1):
            self.assertEqual(panel.titles, ("true " + name, "predicted " + name))
            samples = [(truth[at], float(row[name])) for truth, row in zip(self.rows, rows)]
            dots = panel.points("sample")
            self.assertTrue(all(any(panel.shows([dot], [sample], 4.3) for dot in dots) for sample in samples))
            held = self.simulated().panels[at - 1].points("sample")
            self.assertTrue(20 < len(held) <= 60)
            self.assertTrue(all(any(panel.shows([dot], [sample]) for sample in samples) for dot in dots + held))
            self.check(panel, panel.points("perfect"), [(x, x) for x, _ in panel.points("perfect")])
        self.write_table("one.csv", ["x", "y", "z"], self.rows[:1])
        panel = self.plot(OWN, "one.csv").panels[0]
        self.check(panel, panel.points("sample"), [(self.rows[0][1], float(rows[0]["y"]))])

    def test_many_samples_make_a_small_file(self) -> None:
        self.train()
        draw = random.Random(2)
        self.write_table("many.csv", ["x", "y", "z"], ((f"{draw.uniform(0, 9):.2f}", f"{draw.uniform(100, 127):.2f}",
                                                        f"{draw.uniform(-9, 0):.2f}") for _ in range(100_000)))
        self.assertLess(self.plot("m.safetensors", "many.csv").bytes, 250_000)

    def test_huge_predictions_are_drawn_at_the_edge(self) -> None:
        self.write("job.toml", (self.folder / "job.toml").read_text() + 'data.outliers = "keep"\n')
        self.train()
        self.write_table("huge.csv", ["x", "y", "z"], [*self.rows, (3e38, 100, 0)])
        picture = self.plot("m.safetensors", "huge.csv")
        self.assertIn("edge of the plot: 2 values", picture.notes)
        self.assertLess(float(picture.panels[0].texts("y")[-1]), 200)

    def test_a_diverged_model_has_a_picture_that_says_so(self) -> None:
        self.simulate("--boards", "boards", "--method", "fedavg", "--rate", "1000", "--plot", "simulated.svg")
        self.assertRegex(self.simulated().notes, r"not numbers: [1-9]\d+ predictions")
        self.assertEqual(self.simulated().panels[0].points("sample"), [])

    def test_local_layers_are_those_of_each_board(self) -> None:
        self.write_table("boards/b.csv", ["x", "y", "z"], ((x, 230 - y, z) for x, y, z in self.rows))
        self.write("job.toml", (self.folder / "job.toml").read_text().replace(
            '{ type = "dense" }', '{ type = "dense", units = 4 }, { type = "dense", trainable = "local" }'))
        self.train(rounds=600)
        self.assertLess(max(abs(truth - found) for truth, found in self.simulated().panels[0].points("sample")), 5)

    def test_a_useless_path_is_refused_before_the_training(self) -> None:
        simulate = ("simulate", "job.toml", "--boards", "boards", "--rounds", "1000000000", "--plot")
        (self.folder / "folder.svg").mkdir()
        self.train()
        for command in (simulate, ("evaluate", "m.safetensors", "boards/a.csv", "--plot")):
            for path, code, words in (("boards/a.csv", 2, "a file that ends in .svg"),
                                      ("folder.svg", 3, "is not a file"), ("no/p.svg", 3, "folder no does not exist")):
                self.assertIn(words, self.signet(*command, path, code=code).stderr)
        self.assertIn("needs files", self.signet("evaluate", "m.safetensors", "-", "--plot", "p.svg", code=2).stderr)
        self.assertIn("--plot: cannot be combined with --trainer",
                      self.signet("simulate", "job.toml", "--trainer", "true", "--plot", "p.svg", code=2).stderr)
        self.write("job.toml", REGRESSION + 'data.targets = ["y", "z"]\n')
        self.assertIn("--plot needs test data", self.signet(*simulate, "p.svg", code=3).stderr)

    def test_the_result_is_shown_even_if_nothing_can_be_drawn(self) -> None:
        self.write_table("boards/a.csv", ["x", "y", "z"], self.rows[:30])
        done = self.signet("simulate", "job.toml", "--boards", "boards", "--plot", "p.svg", code=1)
        self.assertIn("no board has held-out samples", done.stderr)
        self.assertIn("digest", done.stdout)


class Anomalies(Plots):
    HEADER = ["time", "flow", "pressure", "fault"]

    def rows(self, count: int, faults: Sequence[range] = (), minutes: float = 1) -> list[list[object]]:
        draw = random.Random(count)
        return [[stamp(row * minutes / 60), round(draw.gauss(5, 1) + 30 * fault, 2), round(draw.gauss(2, 1), 2), fault]
                for row in range(count) for fault in [int(any(row in each for each in faults))]]

    def setUp(self) -> None:
        super().setUp()
        self.write_table("boards/a.csv", self.HEADER, self.rows(600))
        self.train("--anomalies", "--ignore", "fault")

    def check_scores(self, panel: Panel, log: str, *options: str) -> list[dict[str, str]]:
        rows = self.predict(OWN, log, *options)
        for name in ("score", "threshold"):
            self.check(panel, panel.points(name),
                       [(hours_of(stamp(at / 60)), math.log10(float(row[name]))) for at, row in enumerate(rows)])
        return rows

    def check_spans(self, panel: Panel, name: str, expected: Sequence[Sequence[int]]) -> None:
        self.check(panel, [(x, 0) for part in panel.parts(name) for x, _ in part[:2]],
                   [(hours_of(stamp(rows[end] / 60)), 0) for rows in expected for end in (0, -1)])

    def test_scores_threshold_alarms_and_faults_are_at_their_times(self) -> None:
        faults = (range(100, 120), range(400, 405))
        self.write_table("log.csv", self.HEADER, self.rows(700, faults))
        for options in ((), ("--fixed-threshold", "--false-alarms", "5%")):
            picture = self.plot(OWN, "log.csv", "--labels", "fault", *options)
            [panel] = picture.panels
            phases = [row["alarm"] in ("start", "on") for row in self.check_scores(panel, "log.csv", *options)]
            self.assertEqual(panel.heading, f"{self.figures['alarms']['count']} alarms")
            self.assertIn("2 of 2 events found", picture.notes)
            self.check_spans(panel, "fault", faults)
            if not options:
                self.check_spans(panel, "alarm", [list(at) for on, at in groupby(range(700), phases.__getitem__) if on])
        [panel] = self.simulated().panels
        self.check_scores(panel, "boards/a.csv")

    def test_a_long_log_keeps_its_peak_in_a_small_file(self) -> None:
        self.write_table("log.csv", self.HEADER, self.rows(100_000, [range(77_777, 77_778)]))
        picture = self.plot(OWN, "log.csv")
        self.assertLess(picture.bytes, 80_000)
        [panel] = picture.panels
        peak = (hours_of(stamp(77_777 / 60)), math.log10(self.figures["errors"]["largest"]))
        self.assertTrue(panel.shows([max(panel.points("score"), key=lambda point: point[1])], [peak], 1.3))

    def test_ticks_name_the_right_times_for_any_length(self) -> None:
        self.write("job.toml", LINEAR + 'model.loss = "reconstruction"\ndata.features = ["flow"]\n'
                   "data.window.rows = 1\n")
        for seconds in (0.01, 0.2, 3, 45, 600, 7200, 86400, 9 * 86400, 200 * 86400):
            self.write_table("boards/a.csv", self.HEADER, self.rows(100, minutes=seconds / 60))
            self.train(rounds=2)
            [panel] = self.simulated().panels
            self.check(panel, [(x, 0) for x, _ in panel.points("score")],
                       [(hours_of(stamp(row * seconds / 3600)), 0) for row in range(100)])

    def test_each_log_of_a_folder_has_its_panel(self) -> None:
        for name, faults in ("north", [range(5, 9)]), ("south", [range(30, 60)]):
            self.write_table(f"logs/{name}.csv", self.HEADER, self.rows(90, faults))
        self.assertEqual([panel.heading.split(",")[0] for panel in self.plot(OWN, "logs").panels],
                         ["logs/north.csv", "logs/south.csv"])
        self.simulate("--data", "boards/a.csv", "--agents", "2", "--rounds", "9", "--plot", "simulated.svg")
        self.assertEqual([(panel.titles[0], len(panel.points("score"))) for panel in self.simulated().panels],
                         [("sample", 300)] * 2)


class Classes(Plots):
    def train_classes(self, names: Sequence[str], count: int) -> Counter[tuple[str, str]]:
        draw = random.Random(1)
        rows = [(round(at % len(names) + draw.gauss(0, 0.5), 3), names[at % len(names)]) for at in range(count)]
        self.write_table("boards/a.csv", ["x", "kind"], rows)
        self.write("job.toml", LINEAR + f'data.label = "kind"\ndata.classes = {json.dumps(names, ensure_ascii=False)}\n'
                   "evaluate.holdout = 0.1\n")
        self.quality = self.train()["quality"]
        found = self.predict("m.safetensors", "boards/a.csv")
        return Counter((kind, row["class"]) for (_, kind), row in zip(rows, found, strict=True))

    def test_cells_count_the_samples_and_names_stay_text(self) -> None:
        names = ["</text><script>", "a &amp; b", "\"it's\" ]]>", "Küche 台所"]
        counts = self.train_classes(names, 800)
        picture = self.plot("m.safetensors", "boards/a.csv")
        self.assertEqual(picture.confusion(), {pair: str(count) for pair, count in counts.items()})
        self.assertEqual(picture.texts("recall"), [f"{counts[name, name] / 2:.1f} %" for name in names])
        cells = self.simulated().confusion()
        self.assertEqual(sum(map(int, cells.values())), self.quality["evaluated_samples"])
        right = sum(int(cells.get((name, name), 0)) for name in names)
        self.assertAlmostEqual(right / self.quality["evaluated_samples"], self.quality["accuracy"])

    def test_bytes_that_xml_cannot_hold_are_replaced(self) -> None:
        self.train_classes(["a", "b"], 200)
        draw = random.Random(1)
        cases = {b"\x01\x7f\n": 3, b"\xc2\x85": 2, b"\xff": 1, b"\xe2\x82": 2, b"\xc0\xbc": 2, b"\xe0\x80\xbc": 3,
                 b"\xed\xa0\x80": 3, b"\xef\xbf\xbf": 3, b"\xf4\x90\x80\x80": 4}
        for raw in [*cases, *(bytes(draw.randrange(128, 256) for _ in range(60)) for _ in range(10))]:
            name = os.fsdecode(b"<" + raw + b"&.csv")
            shutil.copy(self.folder / "boards/a.csv", self.folder / name)
            about = self.plot("m.safetensors", name).texts("note")[0]
            replaced = "\ufffd" * cases[raw] if raw in cases else ".*"
            self.assertRegex(about, f"^m.safetensors on <{replaced}&.csv$")

    def test_a_hundred_classes_show_those_with_the_most_mistakes(self) -> None:
        names = [f"a very long name of the class with the number {number:02}" for number in range(100)]
        counts = self.train_classes(names, 2000)
        picture = self.plot("m.safetensors", "boards/a.csv")
        *shown, rest = picture.texts("y")
        self.assertEqual((len(shown), rest), (19, "(81 others)"))
        self.assertTrue(all(len(name) < 25 for name in shown))
        short = {names[int(name[-2:])]: name for name in shown}
        mistakes = {name: sum(count for pair, count in counts.items() if pair.count(name) == 1) for name in names}
        self.assertGreaterEqual(min(mistakes[name] for name in short),
                                max(mistakes[name] for name in names if name not in short))
        expected: Counter[tuple[str, str]] = Counter()
        for (label, found), count in counts.items():
            if label in short or label != found:
                expected[short.get(label, rest), short.get(found, rest)] += count
        self.assertEqual(picture.confusion(), {pair: str(count) for pair, count in expected.items()})


if __name__ == "__main__":
    main()
