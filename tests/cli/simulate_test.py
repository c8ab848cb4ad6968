"""`signet simulate` with a file for each board: names, test data, comparisons and exported models."""

import random
from collections.abc import Sequence

from workbench import Workbench, main

LEVELS = {"cold": 5, "mild": 15, "warm": 25}
HOLDOUT = "[evaluate]\nholdout = 0.2\n"


def job(data: str, layers: str, inputs: int = 2, loss: str = "softmax_cross_entropy", more: str = HOLDOUT) -> str:
    return (f'name = "t"\n[data]\nformat = "csv"\n{data}\n[model]\ninput = [{inputs}]\nloss = "{loss}"\n'
            f"layers = [{layers}]\n[stop]\nrounds = 600\n{more}")


CLASSIFIER = ('label = "state"\nclasses = "gather"',
              '{ type = "dense", units = 16 }, { type = "relu" }, { type = "dense", units = 3 }')


class Simulate(Workbench):
    def write_states(self, name: str, states: Sequence[str], header: Sequence[str] = ("t", "h", "state")) -> None:
        draw = random.Random(name)
        rows = [{"t": LEVELS[state] + draw.gauss(0, 1), "state": state} for state in list(states) * 150]
        self.write_table(name, header, ([row.get(column, draw.random()) for column in header] for row in rows))

    def write_rooms(self) -> None:
        """No board has all classes, and one has another order of columns."""
        self.write_states("boards/cellar.csv", ["cold", "mild"])
        self.write_states("boards/living room/monday.csv", ["mild", "warm"], ("h", "state", "t"))
        self.write_states("test.csv", list(LEVELS))
        self.write("job.toml", job(*CLASSIFIER))

    def write_lines(self) -> None:
        for name, level in (("low", 0), ("best", 100)):
            self.write_table(f"boards/{name}.csv", ["x", "y"], ([i / 400, level + i / 100] for i in range(400)))
        self.write("half.csv", "x\n0.5\n")

    def test_federating_pays_if_boards_lack_classes(self) -> None:
        self.write_rooms()
        self.write("boards/README", "Two rooms")
        self.write("boards/.hidden.csv", "")
        result = self.simulate("--boards", "boards", "--test", "test.csv", "--compare", "--export", "m.onnx")
        self.assertEqual(result["agents"], 2)
        self.assertIn("these files are ignored: 'README'", result["log"])
        self.assertIn("round.agents = 4, but --boards has 2", result["log"])
        test, held_out = result["compare"]["test"], result["compare"]["held_out"]
        self.assertEqual(list(test["boards"]), ["cellar", "living-room"])
        self.assertEqual(test["samples"], 450)
        self.assertAlmostEqual(test["trivial"]["accuracy"], 1 / 3)
        self.assertAlmostEqual(test["alone"]["accuracy"], 2 / 3, delta=0.02)
        self.assertEqual(test["federated"]["accuracy"], result["test_accuracy"])
        for scores in (test["federated"], test["pooled_adam"], held_out["alone"], held_out["federated"]):
            self.assertGreater(scores["accuracy"], 0.97)
        self.assertRegex(result["out"], r"cellar alone +6\d\.\d\d %")
        self.assertRegex(result["out"], r"board +samples +trivial +alone +federated +pooled Adam")
        self.assertEqual(result["model_files"], ["m.safetensors", "m.onnx"])
        self.assertTrue((self.folder / "m.onnx").exists())
        self.write("new.csv", "h,t\n0.5,25\n0.5,5\n")
        self.assertEqual([row["class"] for row in self.predict("m.safetensors", "new.csv")], ["warm", "cold"])

    def test_held_out_samples_judge_votes_and_baselines(self) -> None:
        self.write_rooms()
        for method in ("vote", "adam"):
            result = self.simulate("--boards", "boards", "--method", method, "--export", "m.safetensors")
            self.assertGreater(result["test_accuracy"], 0.97)
            self.assertIn("(on the held-out samples of 2 boards)", result["out"])
            self.assertNotIn("not measured", result["log"])
        self.assertEqual(len(list(self.folder.glob("m.*safetensors"))), 2, "the first model is kept")

    def test_export_can_leave_out_the_operators_for_missing_values(self) -> None:
        self.write_rooms()
        self.simulate("--boards", "boards", "--export", "m.safetensors")
        self.signet("export", "m.safetensors", "--to", "filling.onnx")
        self.signet("export", "m.safetensors", "--to", "plain.onnx", "--no-missing")
        self.assertIn(b"Where", (self.folder / "filling.onnx").read_bytes())
        self.assertNotIn(b"Where", (self.folder / "plain.onnx").read_bytes())

    def test_sizes_follow_from_the_data_of_all_boards(self) -> None:
        self.write_rooms()
        given = self.simulate("--boards", "boards")
        self.write("job.toml", job(*CLASSIFIER).replace("input = [2]", "").replace(", units = 3", ""))
        self.assertEqual(self.simulate("--boards", "boards")["digest"], given["digest"])

    def test_test_data_among_the_boards_are_no_board(self) -> None:
        self.write_rooms()
        self.write_states("boards/later.csv", list(LEVELS))
        self.assertEqual(self.simulate("--boards", "boards", "--test", "./boards/later.csv")["agents"], 2)

    def test_each_board_gets_its_own_model_if_it_needs_one(self) -> None:
        self.write_lines()
        dense = '{ type = "dense", units = 1 }'
        for data, layers in (('normalise = "board"', dense),
                             ("", dense + ', { type = "dense", units = 1, trainable = "local" }')):
            self.write("job.toml", job('targets = ["y"]\n' + data, layers, 1, "mean_squared_error"))
            result = self.simulate("--boards", "boards", "--export", "m.safetensors", "--compare")
            self.assertEqual(result["model_files"], ["m.safetensors", "m.board-best.safetensors", "m.low.safetensors"])
            self.assertLess(result["test_mean_absolute_error"], 1.5)
            self.assertAlmostEqual(float(self.predict("m.low.safetensors", "half.csv")[0]["y"]), 2, delta=1)
            self.assertAlmostEqual(float(self.predict("m.board-best.safetensors", "half.csv")[0]["y"]), 102, delta=1)
            self.assertIn("board", self.signet("predict", "m.safetensors", "half.csv", code=3).stderr)

    def test_an_anomaly_model_has_the_threshold_of_all_boards(self) -> None:
        draw = random.Random(1)
        for name, noise in (("calm", 0.001), ("noisy", 0.05)):
            self.write_table(f"boards/{name}.csv", ["a", "b"],
                             ([x, x + draw.gauss(0, noise)] for x in (draw.random() for _ in range(1000))))
        layers = '{ type = "dense", units = 1 }, { type = "dense", units = 2 }'
        self.write("job.toml", job("", layers, 2, "reconstruction"))
        self.simulate("--boards", "boards", "--export", "m.safetensors")
        self.write("new.csv", "a,b\n0.5,0.55\n0.1,0.9\n")
        self.assertEqual([row["anomaly"] for row in self.predict("m.safetensors", "new.csv")], ["0", "1"])

    def test_errors_name_the_board_and_a_remedy(self) -> None:
        def refusal(*arguments: str, code: int) -> str:
            return self.signet("simulate", "job.toml", *arguments, code=code).stderr

        self.write_rooms()
        self.assertIn("cannot be combined with --data", refusal("--boards", "boards", "--agents", "3", code=2))
        self.assertIn("ends in .safetensors or .onnx", refusal("--boards", "boards", "--export", "m.pt", code=2))
        self.assertIn("no/m.safetensors", refusal("--boards", "boards", "--export", "no/m.safetensors", code=3))
        self.assertIn("give a folder that", refusal("--boards", "test.csv", code=4))
        self.assertIn("--test: there is no t.csv", refusal("--boards", "boards", "--test", "t.csv", code=4))
        (self.folder / "empty").mkdir()
        self.assertIn("has no boards", refusal("--boards", "empty", code=4))
        self.write("job.toml", "")
        self.assertIn("job.toml: is empty", refusal("--boards", "boards", code=3))
        self.write("job.toml", job(*CLASSIFIER, more="[round]\nquorum = 3\n"))
        self.assertIn("round.quorum is 3, but --boards has only 2", refusal("--boards", "boards", code=3))
        self.write("job.toml", job(*CLASSIFIER, more=""))
        self.assertIn("--compare needs test data", refusal("--boards", "boards", "--compare", code=3))
        self.write_states("boards/attic.csv", ["warm"], ("t", "humid", "state"))
        self.write_states("boards/shed.csv", ["cold"])
        self.assertIn("attic has other columns", refusal("--boards", "boards", code=4))


if __name__ == "__main__":
    main()
