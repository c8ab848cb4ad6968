"""A model for each board (training.adapt): in a simulation, with real processes, and after a kill."""

import json
import random
import re
import struct
import subprocess
import sys
from pathlib import Path
from typing import Any

from library import library_rows
from service import Service
from workbench import ROOT, Workbench, main

sys.path.insert(0, str(ROOT / "tests/support"))
from ports import free_ports  # noqa: E402
from waiting import wait_for  # noqa: E402

OFFSETS = {"attic": -3.0, "cellar": 3.0}
# The keys that a simulation need not reproduce.
OF_THE_RUN = dict.fromkeys(["run", "local_start", "board_holdout", "offered_digest", "board_samples", "run_name",
                            "run_test_accuracy", "run_test_loss", "run_test_mean_error",
                            "board_mistakes", "board_balanced_mistakes", "board_mean_error"], "")
PRIVATE_JOB = re.findall(r"```toml\n(name = .*?)```", (ROOT / "docs/privacy.md").read_text(), re.S)[0]


class Adapt(Workbench):
    def setUp(self) -> None:
        """Two sensors with different offsets, which their readings do not show."""
        super().setUp()
        self.address = f"tcp://127.0.0.1:{free_ports()}"
        rng = random.Random(1)
        for board, offset in OFFSETS.items():
            for folder in ("boards", "later"):
                rows = [(round(rng.uniform(0, 30), 2), round(rng.uniform(20, 90), 1), rng.choice(["dry", "wet"]))
                        for _ in range(1000)]
                self.write_table(f"{folder}/{board}.csv", ["raw", "humidity", "air", "dust"],
                                 [(raw, "" if i % 17 == 0 else humidity, air, round(raw + offset + (air == "wet"), 2))
                                  for i, (raw, humidity, air) in enumerate(rows)])
        self.init("--target", "dust")

    def init(self, *options: str) -> str:
        job = self.signet("init", "boards/attic.csv", "--agents", "2", *options).stdout
        self.write("job.toml", re.sub(r"stop\.rounds = \d+", "stop.rounds = 150", job))
        return job

    def edit_job(self, old: str, new: str) -> None:
        job = (self.folder / "job.toml").read_text()
        self.assertIn(old, job)
        self.write("job.toml", job.replace(old, new, 1))

    def start(self, program: str, log: str, *arguments: str) -> "subprocess.Popen[bytes]":
        path = Path(sys.argv[1]).resolve().parent / program / f"signet-{program}"
        with open(self.folder / f"{log}.log", "ab") as file:
            process = subprocess.Popen([path, "run", *arguments], cwd=self.folder, stdout=file, stderr=file)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def agent(self, board: str) -> "subprocess.Popen[bytes]":
        return self.start("agent", board, "--name", board, "--data", f"boards/{board}.csv",
                          "--coordinator", self.address)

    def coordinator(self) -> "subprocess.Popen[bytes]":
        return self.start("coordinator", "coordinator", "job.toml", "--listen", self.address, "--json", "report.json")

    def train(self) -> Any:
        processes = [self.coordinator(), *map(self.agent, OFFSETS)]
        self.assertEqual([process.wait(120) for process in processes], [0, 0, 0],
                         self.log("coordinator") + self.log("attic"))
        return json.loads((self.folder / "report.json").read_text())

    def log(self, name: str) -> str:
        return (self.folder / f"{name}.log").read_text()

    def wait_for(self, name: str, pattern: str) -> None:
        wait_for(lambda: re.search(pattern, self.log(name), re.S), pattern, pause_s=0.001, story=lambda: self.log(name))

    def metadata(self, name: str) -> Any:
        content = (self.folder / name).read_bytes()
        return json.loads(content[8:8 + struct.unpack("<Q", content[:8])[0]])["__metadata__"]

    def evaluate(self, model: str, board: str) -> Any:
        return json.loads(self.signet("evaluate", model, f"later/{board}.csv", "--json").stdout)

    def export(self, *arguments: str) -> dict[str, Any]:
        return self.simulate("--boards", "boards", "--export", "m.safetensors", *arguments)

    def test_each_board_gets_a_model_that_knows_its_offset(self) -> None:
        result = self.export()
        self.assertEqual(result["model_files"], ["m.safetensors", "m.attic.safetensors", "m.cellar.safetensors"])
        self.assertEqual([board["name"] for board in result["boards"]], list(OFFSETS))
        for board in result["boards"]:
            name = board["name"]
            shared, own = self.evaluate("m.safetensors", name), self.evaluate(f"m.{name}.safetensors", name)
            self.assertEqual((shared["adapted"], own["adapted"]), (False, True))
            self.assertLess(own["mean_error"], 0.5)
            self.assertLess(board["adapted_mean_error"], 0.5)
            self.assertGreater(min(shared["mean_error"], board["mean_error"]), 2)
            self.assertEqual(self.metadata(f"m.{name}.safetensors")["adapted_from"], result["digest"])
        self.assertEqual(result["quality"]["adapted_boards"], 2)
        self.assertRegex(result["out"], r"board +samples +shared +adapted\n +attic +\d+ +[23]\.\d+ +0\.\d+\n")
        self.assertIn("adapted to the samples of one board",
                      self.signet("evaluate", "m.attic.safetensors", "later/attic.csv").stdout)
        self.assertIn("may reveal those samples",
                      self.signet("export", "m.attic.safetensors", "--to", "attic.onnx").stderr)
        self.assertIn(b"adapted_from", (self.folder / "attic.onnx").read_bytes())
        self.assertRegex(self.export("--compare")["out"], r"pooled Adam +adapted\n +attic( +[\d.]+){5} +0\.\d+\n")
        self.edit_job("[model]\n", '[model]\nstart = "m.attic.safetensors"\n')
        self.assertIn("is adapted to the samples of one board",
                      self.simulate("--boards", "boards", "--rounds", "2")["log"])

    def test_adaptation_changes_neither_the_shared_model_nor_other_jobs(self) -> None:
        adapted = self.simulate("--boards", "boards")
        self.edit_job('adapt = "yes"', "")
        plain = self.export()
        self.assertEqual((plain["digest"], plain["model_files"], plain["boards"]),
                         (adapted["digest"], ["m.safetensors"], []))
        self.assertNotIn("adapted", plain["out"])
        self.assertNotIn("adapt", self.init("--anomalies"))

    def test_targets_of_a_usual_size_are_normalised_only_for_an_adaptation(self) -> None:
        for board in OFFSETS:
            self.write_table(f"boards/{board}.csv", ["raw", "dust"], [(i * 37 % 101, 8 * (i % 2)) for i in range(400)])
        self.init("--target", "dust")
        self.export("--rounds", "2")
        metadata = self.metadata("m.safetensors")
        self.assertEqual((metadata["target_mean"], metadata["target_deviation"]), ("[4]", "[4]"))
        self.edit_job('adapt = "yes"', "")
        self.export("--rounds", "2")
        self.assertNotIn("target_mean", self.metadata("m.safetensors"))

    def test_a_warning_about_the_shared_model_points_to_the_adapted_ones(self) -> None:
        rng = random.Random(4)
        for board, offset in OFFSETS.items():
            self.write_table(f"boards/{board}.csv", ["raw", "dust"],
                             [(raw, raw + offset) for raw in (rng.uniform(0, 4) for _ in range(1000))])
        self.init("--target", "dust")
        quality = self.simulate("--boards", "boards")["quality"]
        self.assertEqual(quality["verdict"], "no_better")
        self.assertIn("adapted models are better: use those", quality["warnings"][0])

    def check_real_run(self, job: str) -> Any:
        simulated, report = self.export(), self.train()
        self.assertEqual((report["boards"], report["replicas_equal"]), (simulated["boards"], True))
        for board in OFFSETS:
            real, exported = self.metadata(f"{board}.{job}.safetensors"), self.metadata(f"m.{board}.safetensors")
            self.assertEqual({**real, **OF_THE_RUN}, {**exported, **OF_THE_RUN})
        return report

    def test_a_real_run_gives_the_models_and_results_of_the_simulation(self) -> None:
        report = self.check_real_run("dust")
        self.assertRegex(self.log("coordinator"), r"shared +adapted\n +attic")
        self.assertRegex(self.log("attic"), r"is adapted to the 1000 samples.*\n(.*\n)*.*the model is in ")
        status = json.loads(self.signet("status", "--json", code=9).stdout)
        self.assertEqual(status["quality"]["adapted_mean_error"], report["quality"]["adapted_mean_error"])
        self.assertLess(status["quality"]["adapted_mean_error"], 0.5)
        agents = json.loads(self.signet("agents", "--json", code=9).stdout)["agents"]
        self.assertEqual([agent["adapted_mean_error"] for agent in agents],
                         [board["adapted_mean_error"] for board in report["boards"]])
        self.assertIn(", adapted error 0.", self.signet("agents", code=9).stdout)

    def test_so_does_one_with_windows_own_scales_and_local_layers(self) -> None:
        self.init("--target", "dust", "--window", "3")
        self.edit_job("[data]\n", '[data]\nnormalise = "board"\n')
        self.edit_job('{ type = "dense" }', '{ type = "dense", trainable = "local" }')
        self.check_real_run("dust")
        self.assertIn("adapted_from", self.metadata("attic.dust.safetensors"))

    def check_derived_inputs(self, job: str, steps: int = 1) -> None:
        """In a real run, after a kill of all programs, in the library, and in the service."""
        self.check_real_run(job)
        self.edit_job("stop.rounds = 150", "stop.rounds = 900")
        self.write("coordinator.log", "")
        for earlier in self.folder.glob(f"*.{job}.safetensors"):  # The new model might be declined.
            earlier.unlink()
        killed = [self.coordinator(), *map(self.agent, OFFSETS)]
        self.wait_for("coordinator", r"joined with.*joined with")
        for process in killed:
            process.kill()
            process.wait()
        self.assertTrue(self.train()["replicas_equal"])
        model = f"attic.{job}.safetensors"
        self.assertIn("adapted_from", self.metadata(model))
        shared = [self.metadata(path.name) for path in self.folder.glob(f"{job}.*safetensors")]
        self.assertIn(self.metadata(model)["adapted_from"], [one["digest"] for one in shared])
        expected = [float(row["dust"]) for row in self.predict(model, "later/attic.csv")]
        for row, value in zip(library_rows(self, model, "later/attic.csv"), expected, strict=True):
            self.assertAlmostEqual(row["dust"], value, places=3)
        lines = (self.folder / "later/attic.csv").read_text().splitlines(keepends=True)
        self.write("log.csv", "".join(lines[:-5]))
        service = Service(self, model, "log.csv")
        with open(self.folder / "log.csv", "a") as log:
            log.writelines(lines[-5:])
        service.wait_for_answers(5 * steps)
        self.assertEqual([answer["dust"] for answer in service.answers()], expected[-5 * steps:])

    def test_so_does_a_forecast(self) -> None:
        self.init("--forecast", "dust", "--ahead", "2")
        self.check_derived_inputs("dust-forecast-2")

    def test_so_does_a_curve(self) -> None:
        self.init("--forecast", "dust", "--ahead", "1..3")
        self.check_derived_inputs("dust-forecast-1-3", steps=3)
        self.assertIn("held_out_errors", self.metadata("attic.dust-forecast-1-3.safetensors"))
        self.assertNotIn("held_out_errors", self.metadata("dust-forecast-1-3.safetensors"))

    def test_so_do_the_statistics_of_windows(self) -> None:
        self.assertIn('derive = "statistics"', self.init("--target", "dust", "--window", "16"))
        self.check_derived_inputs("dust")

    def test_a_board_that_lacks_a_class_keeps_the_shared_model_and_says_why(self) -> None:
        cellar = self.folder / "boards/cellar.csv"
        cellar.write_text(cellar.read_text().replace("dry", "wet"))
        self.init("--label", "air")
        report = self.check_real_run("air")
        self.assertEqual([board["adapted_accuracy"] is None for board in report["boards"]], [False, True])
        self.assertEqual(self.metadata("cellar.air.safetensors")["digest"], report["digest"])
        self.assertNotIn("adapted_from", self.metadata("cellar.air.safetensors"))
        reason = "keeps the shared model: it has 0 samples of the class 'dry', and needs 10 of every class"
        self.assertIn(f"this board {reason}", self.log("cellar"))
        self.assertIn(f"cellar {reason}", self.simulate("--boards", "boards")["log"])

    def test_the_copy_of_a_private_model_claims_no_epsilon_and_is_not_reported(self) -> None:
        """The rooms differ, because a board keeps a shared model that its copy cannot improve."""
        rng = random.Random(2)
        for board, limit in zip(OFFSETS, (900, 1100), strict=True):
            rows = [(round(rng.uniform(15, 30), 1), rng.randrange(400, 1600)) for _ in range(2000)]
            self.write_table(f"boards/{board}.csv", ["celsius", "co2", "state"],
                             [(*row, "occupied" if row[1] > limit else "empty") for row in rows])
        self.write("job.toml", 'training.adapt = "yes"\n' + re.sub(r"agents = \d+", "agents = 2", PRIVATE_JOB))
        self.export()
        report = self.train()
        self.assertEqual((report["boards"], report["quality"]["adapted_boards"]), ([], 0))
        for shared, own in (("m.safetensors", "m.attic.safetensors"), (report["model"], "attic.rooms.safetensors")):
            self.assertIn("privacy_epsilon", self.metadata(shared))
            self.assertEqual(self.metadata(own)["adapted_from"], self.metadata(shared)["digest"])
            self.assertEqual([key for key in self.metadata(own) if key.startswith("privacy")], [])


if __name__ == "__main__":
    main()
