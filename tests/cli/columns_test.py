"""The jobs of `signet init` for wide tables, columns with a long tail, and columns with many words."""

import json
import math
import random
import tomllib
from typing import Any

import numpy as np

from library import network_outputs
from workbench import Workbench, main

HEADER = ["delay", "size", "kind"]


class Columns(Workbench):
    def setUp(self) -> None:
        super().setUp()
        self.dice = random.Random(2)

    def init(self, *options: str) -> dict[str, Any]:
        done = self.signet("init", "boards/a.csv", *options)
        self.log = done.stderr
        self.write("job.toml", done.stdout)
        return tomllib.loads(done.stdout)

    def train(self, model: str = "m.safetensors") -> dict[str, Any]:
        return self.simulate("--boards", "boards", "--rounds", "200", "--export", model)

    def accuracy(self) -> float:
        return float(json.loads(self.signet("evaluate", "m.safetensors", "later.csv", "--json").stdout)["accuracy"])

    def uploads(self, count: int) -> list[tuple[float, int, str]]:
        sizes = [int(self.dice.lognormvariate(6, 4)) for _ in range(count)]
        return [(round(self.dice.gauss(9, 2), 1), size, "small" if size < 200 else "large") for size in sizes]

    def train_on_uploads(self) -> dict[str, Any]:
        self.write_table("boards/a.csv", HEADER, self.uploads(1500) + [(9, -999, "small")] * 5)
        self.assertEqual(self.init("--label", "kind")["data"]["features"], ["delay", {"log": "size"}])
        return self.train()

    def change_job(self, old: str, new: str) -> None:
        self.write("job.toml", (self.folder / "job.toml").read_text().replace(old, new))

    def test_a_threshold_among_the_small_values_of_a_long_tail_is_learned(self) -> None:
        self.train_on_uploads()
        self.assertRegex(self.log, "size +feature .*logarithm")
        self.write_table("later.csv", HEADER[::-1], [row[::-1] for row in self.uploads(500)])
        self.assertGreater(self.accuracy(), 0.97)
        self.change_job('{ log = "size" }', '"size"')
        self.train()
        self.assertLess(self.accuracy(), 0.8)

    def test_the_library_and_onnx_take_the_original_values(self) -> None:
        self.train_on_uploads()
        self.assertIn(b'"data_format":"csv 6"', (self.folder / "m.safetensors").read_bytes().replace(b'": "', b'":"'))
        rows = [(8.5, size) for size in (0, 170, 190, 200, 215, 240, -200, 5e7, -999, math.nan)]
        self.write_table("later.csv", HEADER[:2], rows)
        shares = [float(row["p_" + name]) for row in self.predict("m.safetensors", "later.csv", "--probabilities")
                  for name in ("large", "small")]
        self.assertTrue(any(0.05 < share < 0.95 for share in shares))
        np.testing.assert_allclose(network_outputs(self, "m.safetensors", "later.csv"), shares, atol=1e-3)
        try:
            import cv2
            import onnx
            from onnx import numpy_helper
        except ImportError as error:
            self.skipTest(str(error))
        self.signet("export", "m.safetensors", "--no-missing", "--to", "m.onnx")
        net = cv2.dnn.readNetFromONNX(str(self.folder / "m.onnx"))
        net.setInput(np.array(rows[:-2], np.float32))
        np.testing.assert_allclose(net.forward("probabilities").ravel(), shares[:-4], atol=1e-3)
        self.signet("export", "m.safetensors", "--to", "missing.onnx")
        model = onnx.load(str(self.folder / "missing.onnx"))
        onnx.checker.check_model(model, full_check=True)
        # OpenCV lacks the operators that fill in missing values.
        operators: dict[str, Any] = {"Mul": np.multiply, "Add": np.add, "Sub": np.subtract, "Log": np.log,
                                     "Relu": lambda x: np.maximum(x, 0), "Equal": np.equal, "Where": np.where}
        values = {one.name: numpy_helper.to_array(one) for one in model.graph.initializer}
        values["input"] = np.array(rows, np.float32)
        for node in model.graph.node:
            if "mean" in node.input:
                break
            filled = values[node.output[0]] = operators[node.op_type](*(values[name] for name in node.input))
        expected = [(delay, math.copysign(math.log1p(abs(size)), size)) for delay, size in rows[:-2]]
        np.testing.assert_allclose(filled, expected + [(8.5, values["missing"][1])] * 2, rtol=1e-5)

    def test_messages_quote_the_original_values(self) -> None:
        self.assertRegex(self.train_on_uploads()["log"], r"size +feature +0 to \S+e\+")
        self.write_table("later.csv", HEADER[:2], [(9, 50000), (9, 3e30)])
        self.assertRegex(self.signet("predict", "m.safetensors", "later.csv").stderr,
                         r"1 value of 'size' \(3e\+30\) is outside the model's training range of 0 to \S+e\+")

    def test_a_starting_model_with_other_logarithms_gives_no_normalisation(self) -> None:
        self.train_on_uploads()
        self.change_job("[model]", '[model]\nstart = "m.safetensors"')
        self.assertIn("inputs are normalised as in", self.train("same.safetensors")["log"])
        self.change_job('{ log = "size" }', '"size"')
        log = self.train("other.safetensors")["log"]
        self.assertIn("other logarithms", log)
        self.assertNotIn("inputs are normalised as in", log)

    def test_single_errors_signed_values_and_proportional_targets_get_no_logarithm(self) -> None:
        self.write_table("boards/a.csv", ["level", "balance", "size", "cost", "delay"], [
            (65535 if i == 7 else self.dice.randrange(20, 30), size * self.dice.choice((-1, 1)), size, size / 8, delay)
            for i, (delay, size, _) in enumerate(self.uploads(600))])
        self.assertEqual(self.init("--target", "delay", "--ignore", "cost")["data"]["features"],
                         ["level", "balance", {"log": "size"}])
        for options in ("--target", "cost"), ("--forecast", "delay", "--ahead", "1"):
            self.assertNotIn({"log": "size"}, self.init(*options)["data"]["features"])

    def test_a_column_of_a_hundred_words_is_an_input(self) -> None:
        for name, count in ("boards/a", 3000), ("later", 300):
            ports = self.dice.choices(range(100), k=count)
            self.write_table(name + ".csv", ["delay", "service", "note", "kind"],
                             [(self.dice.random(), f"svc{port}x", f"n{self.dice.randrange(280)}x", port % 3)
                              for port in ports])
        self.assertEqual(self.init("--label", "kind")["data"]["categories"], ["service"])
        self.train()
        self.assertGreater(self.accuracy(), 0.97)
        outputs = np.reshape(network_outputs(self, "m.safetensors", "later.csv"), (-1, 3))
        self.assertGreater(np.mean(outputs.argmax(1) == np.array(ports) % 3), 0.97)

    def wide_job(self, columns: int = 100, telling: int = 60, period: int = 2,
                 filled: float = 1) -> tuple[str, int, int | None]:
        """Each `period`-th row has the class b, which shifts the first `telling` columns."""
        def row(is_b: bool) -> list[object]:
            values = [round(self.dice.gauss(2 * (is_b and i < telling), 1), 2) for i in range(columns)]
            return [*(value if self.dice.random() < filled else "" for value in values), "ab"[is_b]]

        self.write_table("boards/a.csv", [*map("c{}".format, range(columns)), "kind"],
                         (row(i % period == 0) for i in range(200)))
        job = self.init("--label", "kind")
        return job["model"]["layers"][0]["type"], job["stop"]["rounds"], job["training"].get("batch")

    def test_a_wide_classifier_has_no_ramps_and_a_fifth_of_the_rounds_if_many_columns_matter(self) -> None:
        self.assertEqual(self.wide_job(), ("dense", 200, 320))
        self.assertEqual(self.wide_job(period=1, filled=0.2), ("dense", 200, 320))
        for keys in {"columns": 99}, {"telling": 40}, {"period": 10}, {"period": 1}:
            self.assertEqual(self.wide_job(**keys), ("ramps", 1000, None), keys)


if __name__ == "__main__":
    main()
