"""A PyTorch model on two unequal boards. Arguments: the folders of signet-agent, signet-coordinator and signet."""

import json
import os
import subprocess
import sys
import tempfile
import unittest

try:
    import torch
except ImportError:
    print("PyTorch is not installed")
    sys.exit(4)
HERE = os.path.abspath(__file__)
sys.dont_write_bytecode = True
sys.path.insert(0, os.path.join(os.path.dirname(HERE), "../../../python"))
sys.path.insert(0, os.path.join(os.path.dirname(HERE), "../../support"))

import signet  # noqa: E402
from ports import free_ports  # noqa: E402
from waiting import wait_for  # noqa: E402

nn, loss = torch.nn, torch.nn.functional.cross_entropy
torch.set_num_threads(1)
torch.manual_seed(2)
WORDS, X = torch.randint(4, (1600,)), torch.randn(1600, 2) + 6
Y = (X[:, 0] > 6).long()
X[800:, 1] += 4
JOB = """name = "mine"
model = { type = "external", start = "start.safetensors", loss = "softmax_cross_entropy" }
data.classes = 2
evaluate = { holdout = 0.1, every = 20 }
round = { agents = 2, quorum = 2 }
stop.rounds = 120
"""


class Model(torch.nn.Module):
    def __init__(self, order=1):
        super().__init__()
        parts = [("words", nn.Embedding(4, 2, padding_idx=1)), ("norm", nn.BatchNorm1d(2)), ("last", nn.Linear(2, 2))]
        for name, part in parts[::order]:
            self.add_module(name, part)
        self.frozen = nn.Linear(2, 2).requires_grad_(False)
        self.register_buffer("calls", torch.tensor(0))
        self.register_buffer("unused", torch.rand(100_000))  # takes several pieces to download

    def forward(self, words, x):
        self.calls += self.training
        x = self.norm(x)
        return self.last(x) + 0.1 * self.words(words) + self.frozen(x) * (self.calls % 7 + 10) / 100


def train():
    """Waits in the 50th round while the folder "hold" exists."""
    board, calls = signet.board()[0], iter(range(10 ** 9))

    def held_loss(outputs, targets):
        if outputs.requires_grad and next(calls) == 210 and os.path.exists("hold"):
            os.makedirs("held", exist_ok=True)
            wait_for(lambda: not os.path.exists("hold"), "the end of the hold", 300)
        return loss(outputs, targets)

    data = tuple(column.chunk(2)[board] for column in (WORDS, X, Y))
    signet.train(Model(1 - 2 * board), held_loss, data, held_out=data, shared=["calls"])


class Fleet(unittest.TestCase):
    def start(self, *command, **variables):
        process = subprocess.Popen(command, env=dict(os.environ, **variables))
        self.addCleanup(lambda: (process.terminate(), process.wait()))
        return process

    def loss_of_file(self, path):
        model = Model().eval()
        tensors, metadata = signet._read_safetensors(path)
        model.load_state_dict({name: torch.from_numpy(values) for name, values in tensors.items()})
        self.assertEqual(metadata["round"], metadata["buffers_round"])
        self.assertEqual(model.words.weight[1].tolist(), [0, 0])
        torch.testing.assert_close(model.norm.running_mean, X.mean(0), rtol=0, atol=0.1)
        torch.testing.assert_close(model.norm.running_var, X.var(0), rtol=0.1, atol=0)
        return loss(model(WORDS, X), Y).item()

    def test_all_files_have_the_model_that_was_evaluated(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        os.chdir(folder.name)
        with open("job.toml", "w", encoding="utf-8") as job:
            job.write(JOB)
        signet.save(Model(), "start.safetensors")
        address, trainer = f"tcp://127.0.0.1:{free_ports()}", f"'{sys.executable}' '{HERE}'"
        run = ("signet-coordinator", "run", "job.toml", "--listen", address, "--page", "", "--json", "report.json")
        for name in "hold", "0", "1":
            os.mkdir(name)
        coordinator = self.start(*run)
        agents = [self.start("signet-agent", "run", "--name", "board" + n, "--coordinator", address, "--trainer",
                             trainer, SIGNET_BOARD=n, STATE_DIRECTORY=os.path.abspath(n)) for n in "01"]
        processes = coordinator, *agents
        wait_for(lambda: os.path.exists("held") or any(one.poll() is not None for one in processes), "round 50", 300)
        self.assertEqual([one.poll() for one in processes], [None] * 3)
        coordinator.terminate()
        self.assertEqual(coordinator.wait(30), 0)
        self.loss_of_file("mine.safetensors")
        os.rmdir("hold")
        self.assertEqual([process.wait(60) for process in (self.start(*run), *agents)], [0] * 3)
        with open("report.json", encoding="utf-8") as report:
            result = json.load(report)
        reported = result["test_loss"]
        self.assertLess(reported, 0.3)
        self.assertAlmostEqual(self.loss_of_file("mine.safetensors"), reported, 4)
        for path in "0/model.safetensors", "1/model.safetensors":
            self.assertAlmostEqual(self.loss_of_file(path), result["quality"]["loss"], 4)

        os.replace("mine.safetensors", "start.safetensors")
        simulation = self.start("signet", "simulate", "job.toml", "--agents", "2", "--rounds", "2", "--rate", "1e-9",
                                "--trainer", trainer, "--json", "simulated.json", "--export", "again.safetensors")
        self.assertEqual(simulation.wait(60), 0)
        with open("simulated.json", encoding="utf-8") as report:
            self.assertAlmostEqual(json.load(report)["test_loss"], self.loss_of_file("again.safetensors"), 4)
        start, again = (signet._read_safetensors(name + ".safetensors")[0] for name in ("start", "again"))
        self.assertGreater(again.pop("calls"), start.pop("calls"))
        torch.testing.assert_close(again, start)


if "SIGNET_TRAINER" in os.environ:
    train()
elif __name__ == "__main__":
    os.environ["PATH"] = os.pathsep.join([*(os.path.abspath(folder) for folder in sys.argv[1:]), os.environ["PATH"]])
    unittest.main(argv=sys.argv[:1])
