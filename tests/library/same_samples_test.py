"""Draws data, their format, dialect and keys from a seed, and trains on them. The agent, the coordinator, simulate,
doctor, evaluate, predict, the library and the ONNX export must all agree with the samples that were written.

Arguments: signet, signet-agent, signet-coordinator, predict_file, and optionally the number of seeds."""

import datetime
import gzip
import json
import os
import random
import re
import struct
import subprocess
import sys
import tempfile
import zipfile
import zlib
from pathlib import Path

try:
    import numpy as np
    import onnx
    from onnx import numpy_helper
except ImportError as error:
    print(f"skipped: {error}")
    sys.exit(4)

SIGNET, AGENT, COORDINATOR, LIBRARY = (os.path.abspath(path) for path in sys.argv[1:5])
ROWS, CODE = 72, -1  # The code is also a value of the features from times.


def run(*command, stdin=b"", check=True):
    done = subprocess.run(command, input=stdin, capture_output=True)
    assert done.returncode == 0 or not check, (command, done.stderr.decode())
    return done.stdout.decode(), done.stderr.decode()


class Case:
    """`raw` has the samples with their codes for missing values, and `samples` with NaN."""

    def __init__(self, seed):
        self.rng = random.Random(seed)
        self.format = ("csv", "npy", "csv", "idx", "csv", "images")[seed % 6]
        self.labels = np.arange(ROWS) * 3 // ROWS
        self.rows = np.random.RandomState(seed).randint(0, 50, (ROWS, 4)) + 20.0 * self.labels[:, None]
        self.keys, self.shape, self.files, self.window = [], None, 1, 1
        if self.format in ("csv", "npy"):
            self.rows[2::7, 1] = CODE
            self.keys.append(f'missing = [{CODE}, "offline"]')
            self.window = self.rng.choice([1, 4])
        missing = self.rows == CODE
        os.mkdir("data")
        self.path = getattr(self, "write_" + self.format)()
        gaps = self.rows.copy()
        gaps[:, :4][missing] = np.nan
        each = ROWS if self.format == "csv" else ROWS // self.files  # Dated tables are one log.
        ends = [row for row in range(ROWS) if row % each >= self.window - 1]
        self.raw, self.samples = (np.array([rows[end + 1 - self.window:end + 1].T.ravel() for end in ends])
                                  for rows in (self.rows, gaps))
        self.labels = self.labels[ends]
        if self.window > 1:
            self.keys.append(f"window = {{ rows = {self.window} }}")
            self.shape = [self.rows.shape[1], self.window]
        Path("job.toml").write_text("\n".join([
            'name = "m"', "round.agents = 1", "stop.rounds = 15", 'state.durability = "snapshot"',
            f"model.input = {self.shape or [self.rows.shape[1]]}",
            'model.layers = [{ type = "flatten" }, { type = "dense", units = 3 }]',
            "[data]", f'format = "{self.format}"', "classes = 3", *self.keys]))

    def coin(self):
        return self.rng.random() < 0.5

    def table(self, rows):
        separator, end = self.rng.choice(",;\t"), self.rng.choice(["\n", "\r\n", "\r"])
        quote, point = self.rng.choice(["", '"']), "." if separator == "," else self.rng.choice(".,")
        clock, order = self.rng.choice(["%Y-%m-%dT%H:%M:%S", "%d.%m.%Y %H:%M"]), self.rng.sample(range(6), 6)
        lines = [["time", "p", self.rng.choice("qQ"), "r", "s", "kind"]]
        for row in reversed(rows) if self.window > 1 and self.coin() else rows:
            cells = [self.rng.choice(["offline", "", "-1"]) if value == CODE else f"{value:.1f}".replace(".", point)
                     for value in self.rows[row]]
            time = datetime.datetime(2025, 3, 3) + datetime.timedelta(hours=row)
            lines.append([time.strftime(clock), *cells, str(self.labels[row])])
        text = "".join(separator.join(quote + line[i] + quote for i in order) + end for line in lines)
        return (self.rng.choice(["", "Shed" + end]) + text).encode(self.rng.choice(["utf-8", "utf-8-sig", "utf-16"]))

    def write_csv(self):
        self.keys += ['label = "kind"', 'features = ["p", "q", "r", "s"]']
        self.files = self.rng.choice([1, 3])
        each = ROWS // self.files
        for i in range(self.files):
            text, packed = self.table(range(i * each, (i + 1) * each)), self.coin()
            file = f"data/day-{9 + i}.csv" + ".gz" * packed
            Path(file).write_bytes(gzip.compress(text) if packed else text)
        if self.coin():
            self.keys.append('time = ["hour"]')
            angle = np.arange(ROWS) % 24 / 24 * 2 * np.pi
            self.rows = np.column_stack([self.rows, np.sin(angle), np.cos(angle)])
        return file if self.files == 1 else self.rng.choice(["data", "data/day-*"])

    def write_npy(self):
        features = self.rows
        if self.window == 1:
            self.keys.append('channels = "last"')
            self.shape = [2, 1, 2]
            features = features.reshape(-1, 2, 1, 2).transpose(0, 2, 3, 1)
        zipfile.ZIP64_LIMIT = 100  # Small files get the records of those beyond 2 GiB.
        self.rng.choice([np.savez, np.savez_compressed])("data/all.npz", X=features, Y=self.labels)
        return self.rng.choice(["data", "data/all.npz"])

    def write_idx(self):
        self.shape = [1, 2, 2]
        pixels, labels = self.rows.astype("u1").tobytes(), self.labels.astype("u1").tobytes()
        Path("data/all-images-idx3-ubyte").write_bytes(struct.pack(">4I", 2051, ROWS, 2, 2) + pixels)
        Path("data/all-labels-idx1-ubyte").write_bytes(struct.pack(">2I", 2049, ROWS) + labels)
        return self.rng.choice(["data", "data/all-images-idx3-ubyte"])

    def write_images(self):
        def chunk(body):
            return struct.pack(">I", len(body) - 4) + body + struct.pack(">I", zlib.crc32(body))

        self.shape = [1, 1, 4]
        for row, label in enumerate(self.labels):
            os.makedirs(f"data/{label}", exist_ok=True)
            Path(f"data/{label}/{row:03}.png").write_bytes(
                b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR" + struct.pack(">2I5B", 4, 1, 8, 0, 0, 0, 0))
                + chunk(b"IDAT" + zlib.compress(b"\0" + self.rows[row].astype("u1").tobytes())) + chunk(b"IEND"))
        return self.rng.choice(["data", "data/*/*.png"])


def by_onnx(samples):
    """Computes the graph by the definitions of its operators, because Debian bookworm has no runtime with Where."""
    operators = {"Equal": np.equal, "Where": np.where, "Sub": np.subtract, "Mul": np.multiply, "Identity": np.copy,
                 "Flatten": lambda x: x.reshape(len(x), -1), "Gemm": lambda x, w, b: x @ w.T + b,
                 "Softmax": lambda x: np.exp(x) / np.exp(x).sum(1, keepdims=True)}
    model = onnx.load("m.onnx")
    onnx.checker.check_model(model, full_check=True)
    values = {constant.name: numpy_helper.to_array(constant) for constant in model.graph.initializer}
    shape = [size.dim_value or -1 for size in model.graph.input[0].type.tensor_type.shape.dim]
    values["input"] = samples.astype("f4").reshape(shape)
    for node in model.graph.node:
        values[node.output[0]] = operators[node.op_type](*(values[name] for name in node.input))
    return values["probabilities"]


def train(case):
    """Returns the coordinator's report."""
    command = [COORDINATOR, "run", "job.toml", "--listen", "tcp://127.0.0.1:0", "--page", "", "--data", case.path,
               "--json", "run.json"]
    with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as coordinator:
        try:
            said = ""
            while not (listens := re.search(r"tcp://127\.0\.0\.1:[1-9]\d*", said)):
                line = coordinator.stderr.readline()
                assert line, said
                said += line
            address = listens[0]
            Path("agent.toml").write_text(f'name = "a"\ncoordinator = "{address}"\ndata.path = "{case.path}"\n')
            found = run(AGENT, "doctor", "--config", "agent.toml", check=False)[0]
            # Without the job, "offline" is an unknown word.
            assert f": {ROWS} " in found or "'offline' is not a number" in found, found
            log = run(AGENT, "run", "--config", "agent.toml")[1]
            assert coordinator.wait(60) == 0
        finally:
            coordinator.kill()
    assert f": {len(case.samples)} samples" in log, log
    simulated = run(SIGNET, "simulate", "job.toml", "--data", case.path, "--progress", "none")[1]
    columns = [[line.split()[-6:] for line in text.splitlines() if "  label  " in line] for text in (log, simulated)]
    counts = ", ".join(f"{label} {count}" for label, count in enumerate(np.bincount(case.labels)))
    assert columns == [[counts.split()]] * 2, columns
    return json.loads(Path("run.json").read_text())


def check(case):
    report = train(case)
    close = np.testing.assert_allclose
    lines = run(LIBRARY, "m.safetensors", case.path)[0].splitlines()
    samples, outputs = (np.array(line.split(), float) for line in lines)
    close(samples, case.samples.ravel(), atol=1e-6)
    run(SIGNET, "export", "m.safetensors", "--to", "m.onnx")
    expected = by_onnx(case.raw)
    close(outputs, expected.ravel(), atol=1e-4)
    predict = ["predict", "m.safetensors", "--json", "--probabilities"]
    printed = run(SIGNET, *predict, case.path)[0]
    close([[json.loads(line)[f"p_{i}"] for i in range(3)] for line in printed.splitlines()], expected, atol=1e-4)
    if os.path.isfile(case.path):
        assert run(AGENT, *predict, stdin=Path(case.path).read_bytes())[0] == printed
    loss = -np.log(expected[np.arange(len(expected)), case.labels]).mean()
    close(json.loads(run(SIGNET, "evaluate", "m.safetensors", case.path, "--json")[0])["loss"], loss, rtol=1e-3)
    close(report["test_loss"], loss, rtol=1e-3)


def check_units():
    """A model that was trained on watts converts kilowatts, and refuses amperes."""
    Path("log.csv").write_text("power,heat\n" + "".join(f"{10 * i} W,{20 + i / 10}\n" for i in range(300)))
    Path("job.toml").write_text(run(SIGNET, "init", "log.csv", "--target", "heat")[0])
    run(SIGNET, "simulate", "job.toml", "--data", "log.csv", "--export", "m.safetensors")
    Path("new.csv").write_text("power\n2.0 kW\n")
    sample, output = map(float, run(LIBRARY, "m.safetensors", "new.csv")[0].split())
    assert sample == 2000 and abs(output - 40) < 1, (sample, output)
    printed = json.loads(run(SIGNET, "predict", "m.safetensors", "new.csv", "--json")[0])
    np.testing.assert_allclose(output, printed["heat"], rtol=1e-4)
    Path("new.csv").write_text("power\n2.0 A\n")
    for command in [LIBRARY], [SIGNET, "predict"]:
        answer, refusal = run(*command, "m.safetensors", "new.csv", check=False)
        assert not answer and re.search(r"\bA\b.*\bW\b", refusal), (answer, refusal)


def check_empty_row():
    """With the model of check_units(): the row keeps its place, and gets the answer for the mean power."""
    Path("new.csv").write_text("power,heat\n1000 W,1\n,1\n2000 W,1\n")
    samples, outputs = np.loadtxt(run(LIBRARY, "m.safetensors", "new.csv")[0].splitlines())
    np.testing.assert_array_equal(samples, [1000, np.nan, 2000])
    np.testing.assert_allclose(outputs, [30, 35, 40], atol=1)


with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    check_units()
    check_empty_row()

for seed in range(int(sys.argv[5]) if len(sys.argv) > 5 else 12):
    with tempfile.TemporaryDirectory() as folder:
        print("seed", seed, flush=True)
        os.chdir(folder)
        os.environ.update(HOME=folder, XDG_STATE_HOME=folder)
        check(Case(seed))
