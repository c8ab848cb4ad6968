"""Jobs for faults with a column of labels: `init --faults`, levels in `simulate`, and `--normal`."""

import json
import random
from datetime import datetime, timedelta

from workbench import Workbench, main

COLUMNS = ("flow", "amps", "bar")
FAULTS = {"leak": "flow", "jam": "amps", "clog": "bar"}  # Each raises one reading.
# The levels, the share of the time in which the machine runs, and the fault that it has had.
PUMPS = {"barn": ((30, 52, 41), 1, "leak"), "well": ((38, 44, 45), 0.4, "jam"), "yard": ((34, 48, 37), 0.7, "clog")}
LATER = ["leak"] * 50 + ["jam"] * 50 + ["clog"] * 50 + ["normal"] * 2000


def log_rows(seed, levels, running, states, size=7):
    dice = random.Random(seed)
    for minute, state in enumerate(states):
        rests = state == "normal" and minute % 200 >= 200 * running
        values = [abs(dice.gauss(0, 0.1)) if rests else dice.gauss(level + size * (FAULTS.get(state) == column), 1)
                  for column, level in zip(COLUMNS, levels)]
        yield [datetime(2026, 5, 1) + timedelta(minutes=minute), *(round(value, 2) for value in values), state]


class Faults(Workbench):
    def write_log(self, name, rows):
        self.write_table(name, ["time", *COLUMNS, "state"], rows)

    def write_fleet(self, pumps=PUMPS):
        for pump, (levels, running, fault) in pumps.items():
            states = ["normal"] * 3000 + [fault] * 40 + ["normal"] * 3000
            self.write_log(f"boards/{pump}.csv", log_rows(pump, levels, running, states))
            self.write_log(f"{pump}.csv", log_rows("later " + pump, levels, running, LATER))

    def init(self, *options, code=0):
        done = self.signet("init", "boards", "--label", "state", *options, code=code)
        self.write("job.toml", done.stdout)
        return done

    def edit_job(self, old, new):
        text = (self.folder / "job.toml").read_text()
        self.assertIn(old, text)
        self.write("job.toml", text.replace(old, new))

    def train(self, *options):
        return self.simulate("--boards", "boards", "--export", "m.safetensors", *options)

    def classes(self, model, data, *options):
        return [row["class"] for row in self.predict(model, data, *options)]

    def card(self, model):
        content = (self.folder / model).read_bytes()
        return json.loads(content[8:8 + int.from_bytes(content[:8], "little")])["__metadata__"]

    def check_answers(self, answers):
        pairs = list(zip(LATER, answers, strict=True))
        for fault in FAULTS:
            self.assertGreaterEqual(pairs.count((fault, fault)), 40, fault)
        self.assertGreaterEqual(pairs.count(("normal", "normal")), 1990)

    def test_unlike_pumps_name_each_others_faults(self):
        self.write_fleet()
        said = self.init("--faults")
        self.assertIn('normal_class = "normal"', said.stdout)
        self.assertRegex(said.stdout, r'normalise = "level"  # delete this line .* frost')
        self.assertNotIn("warning", said.stderr)
        result = self.train("--compare")
        self.assertNotIn("left out of the normalisation", result["log"])
        shared = self.card("m.safetensors")
        for pump, (levels, _, _) in PUMPS.items():
            self.check_answers(self.classes(f"m.{pump}.safetensors", f"{pump}.csv"))
            own = self.card(f"m.{pump}.safetensors")
            self.assertEqual(own["deviation"], shared["deviation"])
            for found, level in zip(json.loads(own["mean"]), levels, strict=True):
                self.assertAlmostEqual(found, level, delta=0.1)

        # A fourth pump has never trained, and its log has no labels.
        self.write_table("new.csv", ["time", *reversed(COLUMNS)],
                         ([row[0], *row[3:0:-1]] for row in log_rows("new", (60, 20, 70), 0.5, ["normal"] * 1000)))
        self.write_log("later.csv", log_rows("new later", (60, 20, 70), 0.5, LATER))
        for command in ("predict", "m.safetensors", "later.csv"), ("evaluate", "m.safetensors", "later.csv"), \
                ("export", "m.safetensors", "--to", "m.onnx"):
            self.assertRegex(self.signet(*command, code=3).stderr, "lacks the normal level .* --normal FILE")
        answers = self.classes("m.safetensors", "later.csv", "--normal", "new.csv")
        self.check_answers(answers)
        self.signet("export", "m.safetensors", "--normal", "new.csv", "--to", "new.safetensors")
        self.assertEqual(self.classes("new.safetensors", "later.csv"), answers)
        self.signet("export", "m.safetensors", "--normal", "new.csv", "--to", "new.onnx")
        evaluation = json.loads(self.signet("evaluate", "m.safetensors", "later.csv", "--normal", "new.csv",
                                            "--json").stdout)
        self.assertAlmostEqual(evaluation["accuracy"], sum(a == b for a, b in zip(answers, LATER)) / len(LATER), 4)
        self.assertIn("has its normalisation already",
                      self.signet("predict", "m.barn.safetensors", "later.csv", "--normal", "new.csv", code=3).stderr)

    def test_a_far_fault_of_another_board_is_no_reason_for_doubt(self):
        for pump, fault in ("barn", "clog"), ("well", "normal"):
            states = ["normal"] * 20_000 + [fault] * 40 + ["normal"] * 1000
            self.write_log(f"boards/{pump}.csv", log_rows(pump, PUMPS[pump][0], 1, states, size=25))
        self.init("--faults")
        self.train()
        self.write_log("later.csv", log_rows("later", PUMPS["well"][0], 1, ["clog"] * 50, size=25))
        said = self.signet("predict", "m.well.safetensors", "later.csv")
        self.assertEqual((said.stdout.count("clog"), said.stderr), (50, ""))
        self.write_log("later.csv", log_rows("later", (38, 44, 450), 1, ["normal"] * 50))
        said = self.signet("predict", "m.well.safetensors", "later.csv")
        self.assertIn("outside the model's training range", said.stderr)

    def test_windows_are_centred_too(self):
        self.write_fleet({pump: (levels, 1, fault) for pump, (levels, _, fault) in PUMPS.items()})
        self.init("--faults", "--window", "4")
        self.train()
        answers = self.classes("m.barn.safetensors", "barn.csv")
        self.check_answers(["normal"] * (len(LATER) - len(answers)) + answers)

    def test_a_plain_classifier_of_unlike_pumps_gets_a_warning(self):
        self.write_fleet({pump: (levels, 1, fault) for pump, (levels, _, fault) in PUMPS.items()})
        self.assertRegex(self.init().stderr, r"warning: the class 'clog' occurs only in 'boards/yard.csv'.*--faults")
        self.write_fleet({pump: ((30, 52, 41), running, fault) for pump, (_, running, fault) in PUMPS.items()})
        self.assertNotIn("--faults", self.init().stderr)
        self.write_fleet({pump: (levels, 1, "clog") for pump, (levels, _, _) in PUMPS.items()})
        self.assertNotIn("--faults", self.init().stderr)

    def test_a_far_fault_is_neither_clipped_nor_a_giveaway(self):
        for pump in "ab":
            states = ["ok"] * 30_000 + ["clog"] * 25 + ["ok"] * 1000
            rows = list(log_rows(pump, (30, 52, 41), 1, states, size=500))
            rows[7][1] = 65535
            self.write_log(f"boards/{pump}.csv", rows)
        plain, faults = self.init().stderr, self.init("--faults")
        self.assertIn("gives the answer away", plain)
        self.assertRegex(plain, "of 'bar' .* are clipped")
        self.assertIn('normal_class = "ok"', faults.stdout)
        self.assertNotIn("gives the answer away", faults.stderr)
        self.assertNotRegex(faults.stderr, "of 'bar' .* clipped")
        self.assertRegex(faults.stderr, r"1 reading of 'flow' \(65535\) .* clipped")

    def test_another_unit_and_test_data_get_warnings(self):
        self.write_fleet()
        self.init("--faults")
        self.write_fleet({**PUMPS, "barn": ((30, 52, 4100), 1, "leak")})
        result = self.simulate("--boards", "boards", "--test", "well.csv", "--rounds", "5")
        log = result["log"]
        self.assertRegex(log, r"agent barn: its column 'bar' is \d+ times as large")
        self.assertNotIn('"board"', log)
        self.assertNotIn("The values of", result["out"])
        self.assertIn("all test rows are judged by one level", log)

    def test_a_board_in_psi_is_named(self):
        def result():
            return " ".join(self.simulate("--boards", "boards", "--rounds", "5")["out"].split())

        self.write_fleet({pump: (levels, 1, fault) for pump, (levels, _, fault) in PUMPS.items()})
        self.init("--faults")
        self.assertNotIn("five times", result())
        rows = log_rows("yard", (34, 48, 37), 1, ["normal"] * 6000 + ["clog"] * 40)
        self.write_log("boards/yard.csv", ([*row[:3], 14.5 * row[3], row[4]] for row in rows))
        self.assertIn("The values of 'bar' on 'yard' are at least five times", result())
        self.edit_job('normalise = "level"', "")
        self.assertNotIn("five times", result())

    def test_pumps_with_one_speed_each_are_no_switches(self):
        speeds = {"barn": 35, "well": 42, "yard": 50}
        for pump, (levels, _, fault) in PUMPS.items():
            rows = log_rows(pump, levels, 0.6, ["normal"] * 3000 + [fault] * 40)
            self.write_table(f"boards/{pump}.csv", ["time", *COLUMNS, "state", "hertz"],
                             (row + [speeds[pump] * (row[1] > 5)] for row in rows))
        self.init("--faults")
        self.train("--rounds", "5")
        for pump, speed in speeds.items():
            self.assertEqual(json.loads(self.card(f"m.{pump}.safetensors")["mean"])[3], speed)

    def test_a_pump_that_runs_rarely_gets_a_warning(self):
        self.write_fleet({**PUMPS, "well": ((38, 44, 45), 0.03, "jam")})
        self.assertRegex(self.init("--faults").stderr,
                         "well.csv: the level of 'flow', 'amps', 'bar' may be wrong.* too rarely.* an unmarked fault")
        self.write_fleet({**PUMPS, "well": ((38, 44, 45), 0.1, "jam")})
        self.assertNotIn("may be wrong", self.init("--faults").stderr)
        self.train()
        self.check_answers(self.classes("m.well.safetensors", "well.csv"))

    def test_groups_and_names_of_machines(self):
        for board in "ab":
            self.write_table(f"boards/{board}.csv", ["time", *COLUMNS, "state", "machine", "site"],
                             (row + [f"pump{machine}", board] for rows in zip(*(
                                 log_rows(board + name, (30, 52, 41), 1, ["normal"] * 500 + ["clog"] * 40)
                                 for name in "12")) for machine, row in enumerate(rows)))
        said = self.init("--faults")
        self.assertIn("all groups of 'machine' on a board share one level", said.stderr)
        self.assertRegex(said.stderr, "site .*each board has a single word")

    def test_jobs_and_boards_that_cannot_have_levels_are_refused(self):
        self.write_fleet()
        job = self.init("--faults").stdout
        for old, new, cause in (
                ('normal_class = "normal"', "", "name their class in data.normal_class"),
                ('classes = "gather"', 'classes = ["ok", "clog"]', "is not among data.classes"),
                ('{ type = "dense" }', '{ type = "dense", trainable = "local" }', "not for local layers"),
                ("\n[data]", "privacy.epsilon = 3\n[data]", "data.normalise.*one sample would affect")):
            self.write("job.toml", job)
            self.edit_job(old, new)
            self.assertRegex(self.signet("simulate", "job.toml", "--boards", "boards", code=3).stderr, cause)
        self.write("job.toml", job)
        self.write_log("boards/barn.csv", log_rows("barn", (30, 52, 41), 1, ["leak"] * 500))
        cause = "barn.*0 samples of the normal class 'normal'.*while it is healthy"
        self.assertRegex(self.signet("simulate", "job.toml", "--boards", "boards", code=4).stderr, cause)
        self.assertRegex(self.init("--faults", code=4).stderr, cause)
        self.assertIn("--faults names classes", self.signet("init", "boards", "--faults", "--anomalies", code=2).stderr)


if __name__ == "__main__":
    main()
