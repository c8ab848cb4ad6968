"""The anomaly jobs of `signet init`, from the logs to alarms, in all programs.

Arguments: the folder of signet, and the programs signet-agent, signet-coordinator and predict_file."""

import datetime
import json
import math
import os
import random
import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Any

from workbench import ROOT, Workbench, main

sys.path.append(str(ROOT / "tests/support"))
from ports import free_ports  # noqa: E402
from waiting import wait_for  # noqa: E402

try:
    import cv2
    import numpy as np
    import onnx
except ImportError as error:
    print(f"skipped: {error}")
    sys.exit(4)

AGENT, COORDINATOR, LIBRARY = (os.path.abspath(sys.argv.pop(2)) for _ in range(3))
COLUMNS = ["flow", "bar", "=amps"]
Rows = list[list[float]]


def stamp(minute: int) -> str:
    return f"{datetime.datetime(2025, 3, 3) + datetime.timedelta(minutes=minute):%Y-%m-%dT%H:%M:%S}"


def pump(count: int, seed: int, level: float = 30) -> Rows:
    """The pressure follows the flow; the current does not."""
    draw = random.Random(seed)
    return [[round(level + load, 2), round(2 + load / 2 + draw.gauss(0, 0.1), 2), round(draw.gauss(5, 0.3), 2)]
            for load in (draw.gauss(0, 1) for _ in range(count))]


def traffic(count: int, seed: int) -> Rows:
    """The first and the last column have long tails, and the last one has both signs."""
    draw = random.Random(seed)
    return [[round(draw.lognormvariate(6, 2.5)), round(draw.gauss(2, 0.1), 2),
             draw.choice((-1, 1)) * round(draw.lognormvariate(4, 2.5))] for _ in range(count)]


def with_fault(rows: Rows, first: int, end: int, column: int, change: float) -> Rows:
    for row in rows[first:end]:
        row[column] = round(row[column] + change, 2)
    return rows


def running_inputs(rows: Rows) -> Any:
    """Of one series, by the definition in docs/anomalies.md."""
    def mean(values: Any) -> float:
        pairs = [((15 / 17) ** back, value) for back, value in enumerate(values[::-1]) if not math.isnan(value)]
        return sum(w * value for w, value in pairs) / sum(w for w, _ in pairs) if pairs else math.nan

    table = np.array(rows, np.float32).astype(float)
    return np.array([[mean(c) if math.isnan(c[-1]) else c[-1] for c in window] + [mean(c) for c in window] +
                     [math.sqrt(mean(np.diff(c) ** 2)) for c in window]
                     for window in (table[max(0, end - 63):end + 1].T for end in range(len(rows)))])


class Anomalies(Workbench):
    def write_log(self, name: str, rows: Rows, first: int = 0) -> None:
        self.write_table(name, ["time", *COLUMNS],
                         ([stamp(first + i), *("" if math.isnan(v) else v for v in row)] for i, row in enumerate(rows)))

    def train(self, *options: str) -> None:
        """The flows of the boards differ by far more than a fault."""
        self.write_log("boards/a.csv", pump(600, 1))
        self.write_log("boards/b.csv", pump(600, 2, level=130))
        self.write("job.toml", self.signet("init", "boards/a.csv", "--anomalies", "--agents", "2", *options).stdout)
        self.simulate("--boards", "boards", "--rounds", "200", "--export", "m.safetensors")

    def answers(self, *arguments: str) -> list[dict[str, Any]]:
        return [json.loads(line) for line in self.signet("predict", *arguments, "--json").stdout.splitlines()]

    def scores(self, *arguments: str) -> list[float]:
        return [answer["score"] for answer in self.answers(*arguments)]

    def model(self, name: str) -> tuple[dict[str, str], list[Any]]:
        data = (self.folder / name).read_bytes()
        start = 8 + int.from_bytes(data[:8], "little")
        header = json.loads(data[8:start])
        return header.pop("__metadata__"), [
            np.frombuffer(data[start:][slice(*t["data_offsets"])], "<f4").reshape(t["shape"]) for t in header.values()]

    def test_the_score_is_that_of_its_definition(self) -> None:
        self.train()
        rows = with_fault(pump(300, 3), 250, 260, 0, 6)
        for row in rows[5::9]:
            row[1] = math.nan
        for row in rows[100:180]:
            row[2] = math.nan
        self.write_log("new.csv", rows)
        about, (w0, b0, w1, b1, w2, b2, w3, b3) = self.model("m.a.safetensors")
        fleet_mean, fleet = (np.array(json.loads(about[key])) for key in ("mean", "deviation"))
        normal = running_inputs(pump(600, 1))

        def inputs_and_errors(raw: Any) -> tuple[Any, Any]:
            x = (np.where(np.isnan(raw), np.nanmean(normal, 0), raw) - fleet_mean) / fleet
            return x, np.maximum((np.maximum(x @ w0.T + b0, 0) @ w1.T + b1) @ w2.T + b2, 0) @ w3.T + b3 - x

        own, own_errors = inputs_and_errors(normal)
        scale = np.maximum(own.std(0), np.clip(np.tile(fleet_mean[6:], 3) / fleet, 0.01, 0.3))
        inverse = np.linalg.inv(np.cov((own / scale).T, bias=True) + 0.05 * np.eye(9))

        def terms(x: Any, errors: Any) -> Any:
            z = (x - own.mean(0)) / scale
            return np.array([(z @ inverse * z).sum(1), (((errors - own_errors.mean(0)) / scale) ** 2).mean(1)]).T

        expected = terms(*inputs_and_errors(running_inputs(rows))) / np.maximum(1, terms(own, own_errors).mean(0))
        scores = {answer["line"] - 2: answer["score"] for answer in self.answers("m.a.safetensors", "new.csv")}
        self.assertLessEqual({*range(109), *range(180, 300)}, set(scores))  # Between these, a column is dead.
        np.testing.assert_allclose(list(scores.values()), expected.mean(1)[list(scores)], rtol=1e-3)
        self.assertIn("running mean", self.signet("predict", "m.a.safetensors", "new.csv").stderr)
        library = self.run_command([LIBRARY, "m.a.safetensors", "new.csv"]).stdout.splitlines()[1]
        np.testing.assert_allclose([float(word) for word in library.split()], expected.mean(1), rtol=1e-3)

    def test_alarms_name_their_columns_and_are_counted(self) -> None:
        self.train()
        rows = with_fault(with_fault(pump(700, 3), 100, 105, 2, 4), 300, 305, 0, -8)
        self.write_log("new.csv", rows)
        answers = self.answers("m.a.safetensors", "new.csv", "--false-alarms", "0.2%")
        self.assertEqual([(a["line"] - 2, a["causes"]) for a in answers if a["alarm"] == "start"],
                         [(100, ["=amps"]), (300, ["flow"])])
        self.assertEqual([a["causes"] for a in answers if a["alarm"] == "end"], [["=amps"], ["flow"]])
        table = self.predict("m.a.safetensors", "new.csv")
        self.assertEqual(list(table[0]), "line score anomaly most_different threshold alarm causes".split())
        self.assertEqual((table[100]["most_different"], table[100]["causes"]), ("'=amps", "'=amps"))

        # The second fault has no label, and the event at row 500 no fault.
        labels = ["" if i < 10 else int(100 <= i < 105 or 500 <= i < 510) for i in range(700)]
        self.write_table("labelled.csv", [*COLUMNS, "fault", "note", "spare"],
                         ([*row, label, "fine", ""] for row, label in zip(rows, labels)))
        options = ["evaluate", "m.a.safetensors", "labelled.csv", "--false-alarms", "0.2%"]
        above = sum(a["anomaly"] for a, label in zip(answers, labels) if label == 0)
        normal, faulty = ([a["score"] for a, label in zip(answers, labels) if label == kind] for kind in (0, 1))
        counts = json.loads(self.signet(*options, "--labels", "fault", "--json").stdout)["alarms"]
        self.assertAlmostEqual(counts.pop("auc"), np.mean([[f > n for f in faulty] for n in normal]), places=3)
        self.assertEqual(counts, {"count": 2, "false": 1, "normal_samples": 675, "normal_above_threshold": above,
                                  "faulty_samples": 15, "faulty_above_threshold": 5, "events": 2, "events_found": 1})
        self.assertRegex(self.signet(*options, "--labels", "fault").stdout,
                         r"false alarms +1 of 2 alarms; .* of 675 normal samples.*\n +events found +1 of 2")
        self.assertRegex(self.signet(*options).stdout, "false alarms +2, if all samples are normal")
        for column, words in (("flow", "is an input"), ("note", "0 or false"), ("spare", "is empty"), ("x", "'x'")):
            self.assertIn(words, self.signet(*options, "--labels", column, code=4).stderr)

    def test_faults_that_are_reconstructed_badly_cast_no_doubt_on_the_model(self) -> None:
        self.train()
        rows = with_fault(with_fault(pump(130, 3), 30, 130, 0, 9000), 30, 130, 1, -900)
        self.write_table("labelled.csv", [*COLUMNS, "fault", "none"],
                         ([*row, int(i >= 30), 0] for i, row in enumerate(rows)))
        options = ["evaluate", "m.a.safetensors", "labelled.csv", "--labels"]
        self.assertIn("better than the trivial", self.signet(*options, "none").stdout)
        text = self.signet(*options, "fault").stdout
        self.assertNotIn("trivial", text)
        self.assertRegex(text, r"faults found +100 of 100 faulty samples \(100(\.0+)? %\)\n +AUC +1\.0000")
        result = json.loads(self.signet(*options, "fault", "--json").stdout)
        self.assertEqual((result["verdict"], result["warnings"]), ("", []))
        self.assertIsNone(json.loads(self.signet(*options, "none", "--json").stdout)["alarms"]["auc"])

    def test_the_alarm_of_a_lasting_fault_lasts(self) -> None:
        self.train()
        self.write_log("new.csv", with_fault(pump(500, 3), 100, 500, 2, 4))
        following = self.answers("m.a.safetensors", "new.csv")
        self.assertEqual({a["alarm"] for a in following[110:]}, {"on"})
        self.assertAlmostEqual(following[-1]["threshold"] / following[90]["threshold"], 10, places=3)
        fixed = self.answers("m.a.safetensors", "new.csv", "--fixed-threshold")
        self.assertEqual({(a["anomaly"], a["threshold"]) for a in fixed[110:]}, {(1, fixed[90]["threshold"])})

    def test_series_follow_groups_files_and_gaps(self) -> None:
        self.train()
        rows = pump(200, 3)
        self.write_log("whole.csv", rows)
        self.write_log("rest.csv", rows[80:])
        whole, rest = (self.scores("m.a.safetensors", name) for name in ("whole.csv", "rest.csv"))
        for name, lost, expected in (("log-2.csv", 10, whole), ("log-2.csv", 20, whole[:80] + rest),
                                     ("other.csv", 0, whole), ("other.csv", -40, whole[:80] + rest)):
            self.write_log("log-1.csv", rows[:80])
            self.write_log(name, rows[80:], 80 + lost)
            self.assertEqual(self.scores("m.a.safetensors", "log-1.csv", name), expected)

        def write_groups(name: str, **groups: Rows) -> None:
            self.write_table(name, ["time", "unit", *COLUMNS], (
                [stamp(i), group, *own[i]] for i in range(len(groups["x"])) for group, own in groups.items()))

        write_groups("fleet/a.csv", x=pump(300, 1), y=pump(300, 2))
        self.write("job.toml", self.signet("init", "fleet/a.csv", "--anomalies", "--group", "unit").stdout)
        self.simulate("--boards", "fleet", "--rounds", "50", "--export", "g.safetensors")
        write_groups("both.csv", x=rows, y=with_fault(pump(200, 4), 50, 200, 2, 4))
        write_groups("one.csv", x=rows)
        both, one = ([{**a, "line": 0} for a in self.answers("g.a.safetensors", n)] for n in ("both.csv", "one.csv"))
        self.assertEqual(both[::2], one)
        self.assertEqual((both[121]["unit"], both[121]["anomaly"]), ("y", 1))

    def test_a_new_board_gets_its_baseline_from_normal_rows(self) -> None:
        self.train()
        self.assertFalse([key for key in self.model("m.safetensors")[0] if "baseline" in key])
        self.assertRegex(self.signet("predict", "m.safetensors", "boards/a.csv").stderr, "no baseline.*--normal FILE")
        self.write_log("new.csv", pump(100, 3))
        own = self.signet("predict", "m.a.safetensors", "new.csv")
        self.assertEqual(own.stderr, "")
        self.signet("export", "m.safetensors", "--normal", "boards/a.csv", "--to", "new.safetensors")
        for arguments in (["new.safetensors"], ["m.b.safetensors", "--normal", "boards/a.csv"]):
            self.assertEqual(self.signet("predict", *arguments, "new.csv").stdout, own.stdout)

    def test_a_constant_board_raises_no_alarm_until_it_changes(self) -> None:
        self.write_log("boards/idle.csv", [[30, 2, 5]] * 200)
        self.train()
        self.assertIn('["flow", "bar", "=amps"]', self.signet("init", "boards/idle.csv", "--anomalies").stdout)
        self.write_log("new.csv", [[30.0, 2, 5]] * 400 + [[30.0, 2, 6]])
        for options in ((), ("--fixed-threshold",)):
            self.assertEqual([a["anomaly"] for a in self.answers("m.idle.safetensors", "new.csv", *options)],
                             [0] * 400 + [1])

    def test_running_inputs_need_a_reconstruction_and_a_window(self) -> None:
        self.write_log("a.csv", pump(200, 1))
        job = self.signet("init", "a.csv", "--anomalies").stdout
        for old, new, words in (("rows = 64", "rows = 7", "at least 8 rows"),
                                ('"reconstruction"', '"mean_squared_error"', "is for anomalies")):
            self.write("job.toml", job.replace(old, new))
            self.assertIn(words, self.signet("simulate", "job.toml", "--data", "a.csv", code=3).stderr)
        self.write("job.toml", self.signet("init", "a.csv", "--target", "bar").stdout)
        self.simulate("--data", "a.csv", "--rounds", "5", "--export", "m.safetensors")
        for arguments in (["export", "m.safetensors", "--normal", "a.csv", "--to", "n.onnx"],
                          ["evaluate", "m.safetensors", "a.csv", "--labels", "flow"]):
            self.assertIn("needs a model that finds anomalies", self.signet(*arguments, code=4).stderr)

    def test_onnx_takes_raw_rows(self) -> None:
        for width in (1, 3, 40):
            rows = np.random.RandomState(width).normal(1000, 1, (300, width)).round(2)
            self.write_table("boards/a.csv", [f"c{i}" for i in range(width)], rows.tolist())
            self.write("job.toml", self.signet("init", "boards/a.csv", "--anomalies").stdout)
            self.simulate("--boards", "boards", "--rounds", "30", "--export", f"m{width}.safetensors")
            for model in (f"m{width}.safetensors", f"m{width}.a.safetensors"):
                for name, options in (("gaps.onnx", ()), ("m.onnx", ("--no-missing",))):
                    self.signet("export", model, *options, "--to", name)
                    onnx.checker.check_model(onnx.load(str(self.folder / name)), full_check=True)
                net = cv2.dnn.readNetFromONNX(str(self.folder / "m.onnx"))
                net.setInput(np.array([rows[end - 63:end + 1].T[:, None, :] for end in range(63, 300)], np.float32))
                np.testing.assert_allclose(net.forward("score").ravel(), self.scores(model, "boards/a.csv")[63:],
                                           rtol=1e-3, atol=1e-4)

    def train_on_traffic(self, seed: int) -> None:
        self.write_log("boards/a.csv", traffic(900, seed))
        self.write_log("boards/b.csv", traffic(900, seed + 10))
        self.write("job.toml", self.signet("init", "boards", "--anomalies").stdout)
        self.assertIn('[{ log = "flow" }, "bar", { log = "=amps" }]', (self.folder / "job.toml").read_text())
        self.simulate("--boards", "boards", "--rounds", "100", "--seed", str(seed), "--export", "m.safetensors")

    def test_long_tails_raise_few_false_alarms_and_hide_no_lasting_flood(self) -> None:
        false = []
        for seed in (1, 2, 3):
            self.train_on_traffic(seed)
            flood = [[1e4 * flow, bar, amps] for flow, bar, amps in traffic(600, seed + 30)]
            self.write_log("new.csv", traffic(3000, seed + 20) + flood)
            flags = [answer["anomaly"] for answer in self.answers("m.a.safetensors", "new.csv")]
            false.append(np.mean(flags[:3000]))
            self.assertGreater(np.mean(flags[3000:]), 0.97)
        self.assertLess(np.mean(false), 0.015)

    def test_running_inputs_are_computed_from_the_logarithms_everywhere(self) -> None:
        self.train_on_traffic(1)
        self.assertEqual(self.model("m.a.safetensors")[0]["data_format"], "csv 11")
        rows = traffic(200, 5)
        self.write_log("new.csv", rows)
        scores = self.scores("m.a.safetensors", "new.csv")
        library = self.run_command([LIBRARY, "m.a.safetensors", "new.csv"]).stdout.splitlines()[1]
        np.testing.assert_allclose([float(word) for word in library.split()], scores, rtol=1e-3)
        for name, options in (("gaps.onnx", ()), ("m.onnx", ("--no-missing",))):
            self.signet("export", "m.a.safetensors", *options, "--to", name)
            onnx.checker.check_model(onnx.load(str(self.folder / name)), full_check=True)
        net = cv2.dnn.readNetFromONNX(str(self.folder / "m.onnx"))
        net.setInput(np.array([np.array(rows[end - 63:end + 1]).T[:, None, :] for end in range(63, 200)], np.float32))
        np.testing.assert_allclose(net.forward("score").ravel(), scores[63:], rtol=1e-3, atol=1e-4)

        def of_logarithms(rows: Rows) -> Rows:
            return [[math.log1p(flow), bar, math.copysign(math.log1p(abs(amps)), amps)] for flow, bar, amps in rows]

        means = np.nanmean(running_inputs(of_logarithms(traffic(900, 1))), 0)
        np.testing.assert_allclose(json.loads(self.model("m.a.safetensors")[0]["missing"]), means, atol=1e-3)

    def test_the_level_of_one_board_neither_hides_nor_makes_a_tail(self) -> None:
        self.write_log("boards/a.csv", [[flow, bar, 5 + bar] for flow, bar, _ in traffic(900, 1)])
        self.write_log("boards/b.csv", [[1e9 * bar, bar, 5 + bar] for _, bar, _ in traffic(900, 2)])
        self.write_log("boards/c.csv", [[bar, 1e3 * bar, 5 + bar] for _, bar, _ in traffic(90, 3)])
        self.assertIn('[{ log = "flow" }, "bar", "=amps"]', self.signet("init", "boards", "--anomalies").stdout)

    def test_single_errors_and_tails_below_one_get_no_logarithm(self) -> None:
        rows = [[flow / 1e9, bar, 1e6 + 100 * bar] for flow, bar, _ in traffic(900, 1)]
        rows[7][1] = 5000
        self.write_log("a.csv", rows)
        self.assertIn('["flow", "bar", "=amps"]', self.signet("init", "a.csv", "--anomalies").stdout)

    def start(self, name: str, *command: str) -> "subprocess.Popen[bytes]":
        with open(self.folder / f"{name}.out", "w") as out, open(self.folder / f"{name}.log", "w") as log:
            process = subprocess.Popen(command, cwd=self.folder, stdout=out, stderr=log)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def wait_for(self, name: str, is_done: Callable[[str], bool]) -> str:
        read = (self.folder / name).read_text
        return wait_for(lambda: [text] if is_done(text := read()) else None, name, story=read)[0]

    def test_agents_keep_their_baselines_to_themselves(self) -> None:
        self.train()
        address = f"tcp://127.0.0.1:{free_ports()}"
        programs = [self.start("run", COORDINATOR, "run", "job.toml", "--listen", address, "--page", "")]
        programs += [self.start(name, AGENT, "run", "--name", name, "--data", f"boards/{name}.csv", "--coordinator",
                                address) for name in "ab"]
        self.assertEqual([program.wait(120) for program in programs], [0, 0, 0], (self.folder / "run.log").read_text())
        self.assertNotIn("baseline_mean", self.model("anomalies.safetensors")[0])
        for name in "ab":
            data = f"boards/{name}.csv"
            self.assertEqual(self.answers(f"{name}.anomalies.safetensors", data),
                             self.answers("anomalies.safetensors", data, "--normal", data))

    def test_the_service_answers_as_predict_after_restarts_rotations_and_new_models(self) -> None:
        self.train()
        rows = with_fault(with_fault(pump(480, 3), 100, 480, 2, 1), 395, 400, 0, -30)
        self.write_log("whole.csv", rows)
        self.write_log("drifted.csv", rows[200:390])
        self.signet("export", "m.safetensors", "--normal", "drifted.csv", "--to", "next.safetensors")
        expected = self.answers("m.a.safetensors", "whole.csv")[:420]
        expected += self.answers("next.safetensors", "whole.csv")[420:]
        self.assertEqual({a["alarm"] for a in expected[395:410]}, {"start", "on"})
        self.assertGreater(expected[390]["threshold"], 2 * expected[90]["threshold"])
        self.write_log("log.csv.1", rows[:300])
        self.write_log("log.csv", rows[300:390], 300)

        def check(first: int, end: int) -> None:
            known = len((self.folder / "service.out").read_text().splitlines())
            with open(self.folder / "log.csv", "a") as log:
                log.writelines(",".join(map(str, [stamp(i), *rows[i]])) + "\n" for i in range(first, end))
            text = self.wait_for("service.out", lambda text: text.count("\n") >= known + end - first)
            self.assertEqual(without_places([json.loads(line) for line in text.splitlines()[known:]]),
                             without_places(expected[first:end]))

        for first, end in ((390, 398), (398, 410)):
            service = self.start("service", AGENT, "predict", "m.a.safetensors", "--follow", "log.csv", "--json")
            self.wait_for("service.log", lambda text: "waiting for new samples" in text)
            check(first, end)
            if end < 410:
                service.terminate()
                service.wait()
        for old, new in (("log.csv.1", "log.csv.2"), ("log.csv", "log.csv.1")):
            Path(self.folder, old).rename(self.folder / new)
        self.write_log("log.csv", [])
        check(410, 420)
        Path(self.folder, "next.safetensors").rename(self.folder / "m.a.safetensors")
        self.wait_for("service.log", lambda text: text.count("using the model") == 2)
        check(420, 480)


def without_places(answers: Sequence[dict[str, Any]]) -> list[dict[str, Any]]:
    return [{key: value for key, value in answer.items() if key not in ("line", "time")} for answer in answers]


if __name__ == "__main__":
    main()
