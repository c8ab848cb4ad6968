"""Random PyTorch models in simulations: the file must have the model whose result was reported.
Argument: the folder of signet."""

import json
import os
import random
import subprocess
import sys
import tempfile
import unittest
import warnings
from pathlib import Path

try:
    import torch
    from torch import nn
    from torch.ao import quantization
    from torch.nn.utils import parametrizations, prune
except ImportError:
    print("skipped: PyTorch is not installed")
    sys.exit(4)
HERE = Path(__file__).resolve()
sys.dont_write_bytecode = True
sys.path.insert(0, str(HERE.parents[3] / "python"))

import signet  # noqa: E402

loss = nn.functional.cross_entropy
torch.set_num_threads(1)
warnings.filterwarnings("error", "signet:")
# Each start draws other constants.
warnings.filterwarnings("ignore", "signet: the values of the run's model replace")
WIDTH, CLASSES, LAYERS_IN_MODEL, LARGE_VALUES = 12, 4, 4, 400_000


def dense():
    return nn.Linear(WIDTH, WIDTH)


def tied():
    first, second = dense(), dense()
    second.weight = first.weight
    return nn.Sequential(first, nn.Tanh(), second)


def frozen_norm():
    norm = nn.BatchNorm1d(WIDTH).requires_grad_(False)
    norm.running_mean.normal_(std=0.3)
    return norm


def large():
    layer = nn.Identity()
    layer.register_buffer("table", torch.rand(LARGE_VALUES))
    return layer


class Half(nn.Sequential):
    def forward(self, inputs):
        return super().forward(inputs.bfloat16())


class Buffers(nn.Module):
    """Has buffers that float32 or JSON would change."""

    def __init__(self):
        super().__init__()
        self.register_buffer("keys", torch.randint(2 ** 62, (WIDTH,)))
        self.register_buffer("floor", torch.where(torch.rand(WIDTH) < 0.7, -torch.inf, -0.5))
        self.register_buffer("offset", 1e9 + torch.rand(WIDTH, dtype=torch.float64))

    def forward(self, inputs):
        return inputs.maximum(self.floor) + self.keys % 3 / 3 + (self.offset - 1e9).float()


class Average(nn.Module):
    """Assigns to its buffers."""

    def __init__(self):
        super().__init__()
        self.register_buffer("level", torch.randn(WIDTH))
        self.register_buffer("calls", torch.tensor(0))

    def forward(self, inputs):
        if self.training:
            self.level, self.calls = 0.9 * self.level + 0.1 * inputs.detach().mean(0), self.calls + 1
        return inputs - self.level + self.calls % 5 / 10


class Queue(nn.Module):
    """Keeps rows that the predictions do not need."""

    def __init__(self):
        super().__init__()
        self.register_buffer("rows", torch.zeros(4, WIDTH))

    def forward(self, inputs):
        self.rows = torch.cat([self.rows, inputs.detach()])[-4:]
        return inputs


POOL = {
    "frozen": lambda: dense().requires_grad_(False),
    "frozen norm": frozen_norm,
    "tied": tied,
    "half": lambda: Half(dense().bfloat16()),
    "frozen half": lambda: Half(dense().bfloat16().requires_grad_(False)),
    "batch norm": lambda: nn.BatchNorm1d(WIDTH),
    "dropout": lambda: nn.Dropout(0.1),
    "spectral": lambda: nn.utils.spectral_norm(dense()),
    "parametrised spectral": lambda: parametrizations.spectral_norm(dense()),
    "orthogonal": lambda: parametrizations.orthogonal(dense()),
    "pruned": lambda: prune.random_unstructured(dense(), "weight", 0.3),
    "quantised": quantization.FakeQuantize,
    "quantised by channel": lambda: quantization.FakeQuantize(
        quantization.MovingAveragePerChannelMinMaxObserver, ch_axis=1),
    "buffers": Buffers,
    "average": Average,
    "queue": Queue,
    "pruned norm": lambda: prune.random_unstructured(nn.BatchNorm1d(WIDTH), "bias", 0.3),
    "weight norm": lambda: nn.utils.weight_norm(dense()),
}


class Stack(nn.ModuleList):
    def forward(self, values):
        for layer in self:
            values = layer(values.float())
        return values


def model_of(layers, seed):
    torch.manual_seed(seed)
    return Stack([dense(), *(dict(POOL, large=large)[name]() for name in layers), nn.ReLU(), nn.Linear(WIDTH, CLASSES)])


def rows(seed, count):
    """Sorted by class. The halves differ only in their level, which BatchNorm removes from a batch of one half."""
    draw = torch.Generator().manual_seed(seed)
    levels, kinds = 2 * torch.randn(2, 2, WIDTH, generator=draw)
    classes = torch.arange(CLASSES).repeat_interleave(count // CLASSES)
    return levels[classes // 2] + kinds[classes % 2] + torch.randn(count, WIDTH, generator=draw), classes


def train():
    """Each start has other random values. With a file "crash", a trainer ends once in the middle of the run."""
    case, (board, boards) = json.loads(Path("case.json").read_text()), signet.board()
    data = tuple(column.chunk(boards)[board] for column in rows(case["seed"], 800))
    crashes = board == 0 and os.path.exists("crash")
    if crashes:
        os.remove("crash")
    model = model_of(case["layers"], 100 + board)
    shared = [name for name in model.state_dict() if name.endswith((".level", ".calls"))]
    if os.path.exists("shares constants"):
        shared += [name for name, _ in model.named_buffers()
                   if name in model.state_dict() and not name.endswith(".rows")]
    signet.train(model, loss, data, held_out=rows(case["seed"], 60), rounds=70 if crashes else None, shared=shared)


def without_untrained_tensors(path):
    """Makes a starting file as version 0.11 wrote it."""
    content = Path(path).read_bytes()
    end = 8 + int.from_bytes(content[:8], "little")
    header = json.loads(content[8:end])
    buffers = json.loads(header["__metadata__"]["signet_tensors"])["buffers"]
    header["__metadata__"]["signet_tensors"] = json.dumps({"buffers": buffers})
    text = json.dumps(header).encode()
    Path(path).write_bytes(len(text).to_bytes(8, "little") + text + content[end:])


class Models(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.chdir, os.getcwd())
        os.chdir(folder.name)

    def simulate(self, layers, seed, rounds, keys=""):
        """Trains start.safetensors, and checks the file. Returns the model, and the simulation's report."""
        Path("case.json").write_text(json.dumps({"layers": layers, "seed": seed}))
        Path("job.toml").write_text(f"""name = "mine"
seed = {seed}
model = {{ type = "external", start = "start.safetensors" }}
evaluate.holdout = 0.1
round.agents = 2
stop.rounds = {rounds}
{keys}
""")
        done = subprocess.run([SIGNET, "simulate", "job.toml", "--trainer", f"'{sys.executable}' '{HERE}'", "--json",
                               "report.json", "--export", "end.safetensors"],
                              capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotRegex(done.stderr, "seed|left out|Traceback")
        report, model = json.loads(Path("report.json").read_text()), model_of(layers, 7).eval()
        signet.load("end.safetensors", model)
        self.assertFalse(any(layer.rows.any() for layer in model if isinstance(layer, Queue)))
        inputs, classes = rows(seed, 60)
        self.assertAlmostEqual(loss(model(inputs), classes).item(), report["test_loss"], delta=1e-5)
        self.assertRegex(done.stdout, "peak memory .* without the trainers")
        return model, report

    def test_the_loaded_model_has_the_reported_loss(self):
        for seed in 1, 2:
            names = random.Random(seed).sample(list(POOL), len(POOL))
            for at in range(0, len(names), LAYERS_IN_MODEL):
                layers = names[at:at + LAYERS_IN_MODEL]
                with self.subTest(layers):
                    signet.save(model_of(layers, seed), "start.safetensors")
                    if seed == 2:
                        without_untrained_tensors("start.safetensors")
                        Path("shares constants").touch()
                    keys = 'vote.feedback = "rotated"' if at == LAYERS_IN_MODEL else ""
                    self.simulate(layers, seed, 6 if keys else 25, keys)

    def test_constants_are_sent_once(self):
        signet.save(model_of(["large"], 1), "start.safetensors")
        _, report = self.simulate(["large"], 1, 40)
        self.assertLess(report["bytes_up_per_agent"], 4 * LARGE_VALUES / 20)
        self.assertLess(report["bytes_down_per_agent"], 4 * LARGE_VALUES * 1.05)

    def test_batch_norm_learns_on_unequal_boards_through_a_restart_and_a_continued_run(self):
        def statistics_after(rounds):
            model, _ = self.simulate(["batch norm"], seed, rounds)
            inputs, classes = rows(seed, 2000)
            self.assertGreater((model(inputs).argmax(1) == classes).float().mean(), 0.97)
            return model[1].running_mean

        for seed in 1, 2, 3:
            with self.subTest(seed):
                signet.save(model_of(["batch norm"], seed), "start.safetensors")
                Path("crash").touch()
                first = statistics_after(150)
                os.replace("end.safetensors", "start.safetensors")
                self.assertTrue(statistics_after(20).equal(first))


if "SIGNET_TRAINER" in os.environ:
    train()
elif __name__ == "__main__":
    SIGNET = os.path.abspath(os.path.join(sys.argv[-1], "signet"))
    unittest.main(argv=sys.argv[:1])
