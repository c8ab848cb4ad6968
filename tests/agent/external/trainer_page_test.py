"""The commands of docs/trainer.md with the programs of this build. Arguments: the part (numpy or torch), and the
folders of signet-agent, signet-coordinator and signet."""

import os
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__)))))
sys.path.insert(0, os.path.join(ROOT, "tests", "support"))
from ports import free_ports  # noqa: E402

PROGRAMS = os.pathsep.join(os.path.abspath(folder) for folder in sys.argv[2:])
BLOCK = re.compile(r"<!-- (\w+)-test: (\w+) -->\n```\w+\n(.*?)```(?:\n\n```text\n(.*?)```)?", re.S)
SKIPPED = 4
FLOWER_TASK = """import torch

def Net():
    return torch.nn.Sequential(torch.nn.Linear(4, 32), torch.nn.ReLU(), torch.nn.Linear(32, 10))

def load_data(partition_id, num_partitions, batch_size):
    rows = [{"img": row, "label": row[:3].argmax()} for row in torch.randn(600, 4)[partition_id::num_partitions]]
    return [torch.utils.data.DataLoader(part, batch_size) for part in (rows[60:], rows[:60])]
"""


def has_module(name):
    """Whether the system's Python, which runs the page's programs, has this module."""
    found = subprocess.run(["/usr/bin/python3", "-c", "import " + name], stderr=subprocess.DEVNULL, check=False)
    return found.returncode == 0


class Page(unittest.TestCase):
    """A reader who follows the page in an empty folder."""

    def setUp(self):
        with open(os.path.join(ROOT, "docs", "trainer.md"), encoding="utf-8") as page:
            self.blocks = {(part, name): (text, output) for part, name, text, output in BLOCK.findall(page.read())}
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.folder = scratch.name
        self.port = free_ports()
        self.environment = dict(os.environ, PATH=PROGRAMS + os.pathsep + os.environ["PATH"], LC_ALL="C.UTF-8",
                                PYTHONPATH=os.path.join(ROOT, "python"), PYTHONDONTWRITEBYTECODE="1",
                                OPENBLAS_NUM_THREADS="1")

    def write(self, name, text):
        """Writes a file of the page."""
        with open(os.path.join(self.folder, name), "w", encoding="utf-8") as file:
            file.write(text)

    def start(self, commands, **streams):
        """Starts commands of the page, with the system's Python and a free port."""
        commands = commands.replace("python3 ", "/usr/bin/python3 ")
        return subprocess.Popen(["bash", "-euo", "pipefail", "-c", commands], cwd=self.folder, env=self.environment,
                                text=True, **streams)

    def run_commands(self, commands):
        """Returns what commands of the page print; they must succeed."""
        with self.start(commands, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
            out, errors = process.communicate()
        self.assertEqual(process.returncode, 0, out + errors)
        return out

    def test_two_boards_fit_a_line(self):
        text = {name: block[0] for (part, name), block in self.blocks.items() if part == "trainer"}
        with open(os.path.join(ROOT, "python", "examples", "line.py"), encoding="utf-8") as program:
            self.assertEqual(text["program"], program.read())
        self.write("line.py", text["program"])
        out = self.run_commands(text["run"])
        self.assertTrue(out.endswith(self.blocks["trainer", "run"][1]), out)
        self.assertIn("vote, 2 agents, 3 parameters", out)

    def follow_the_next_run(self, text):
        """The page's program goes on answering while the board takes another model."""
        command = "cd attic; " + text["use"].split("|")[1]
        with self.start(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as program:
            print("0,0,3,0", file=program.stdin, flush=True)
            self.assertEqual(program.stdout.readline(), "2\n")
            self.assertIn("in use on 'attic', 'cellar'", self.run_commands(text["train"].strip() + " --rounds 200"))
            self.assertEqual(program.communicate("3,0,0,0\n0,3,0,0\n"), ("0\n1\n", "the board has a new model\n"))

    def test_two_boards_train_a_pytorch_model(self):
        text = {name: block[0] for (part, name), block in self.blocks.items() if part == "torch"}
        self.write("mine.toml", text["job"])
        self.write("train.py", text["program"])
        size, error = (line.rsplit(" ", 1) for line in self.run_commands(text["start"]).splitlines())
        self.assertIn(" ".join(size), self.blocks["torch", "start"][1])
        self.assertLess(float(error[1]), 1e-4)

        plain = text["program"][text["program"].index("def load"):text["program"].index("\n\nif __name__")]
        self.write("train.py", text["program"].replace(plain, text["unequal"]))
        self.assertIn("vote, 10 agents, 259 parameters", self.run_commands(text["simulate"]))
        self.write("task.py", FLOWER_TASK)
        self.write("train.py", text["flower"])
        self.assertRegex(self.run_commands(text["flower_run"]), r"(?s)2 agents, 490 parameters.*accuracy +(0\.9|9|1)")
        self.write("train.py", text["program"])
        self.run_commands(text["start"])
        self.write("predict.py", text["predict"])

        # Keys as on a network, but on this machine alone.
        local = f"tcp://127.0.0.1:{self.port} --encryption on --page ''"
        with self.start(text["coordinator"].replace("tcp://0.0.0.0:7300", local)) as coordinator:
            boards = []
            try:
                for board in ("attic", "cellar"):
                    token = self.run_commands("until signet status >status; do sleep 0.1; done; " + text["token"])
                    commands = text["board"].replace("TOKEN", token.strip() + " --name " + board)
                    commands = commands.replace("signet-agent serve", "exec signet-agent serve")
                    boards.append(self.start(f"mkdir {board}; cp train.py {board}; cd {board}; {commands}"))
                self.assertIn("in use on 'attic', 'cellar'", self.run_commands(text["train"]))
                self.assertEqual(self.run_commands("cp predict.py attic; cd attic; " + text["use"]),
                                 self.blocks["torch", "use"][1])
                self.follow_the_next_run(text)
            finally:
                for process in (coordinator, *boards):
                    process.terminate()
                    process.wait()
        word, accuracy = self.run_commands(text["result"]).split()
        self.assertEqual(word, "accuracy")
        self.assertGreater(float(accuracy), 0.95)


if __name__ == "__main__":
    if not has_module(sys.argv[1]):
        print(sys.argv[1], "is not installed")
        sys.exit(SKIPPED)
    unittest.main(argv=[sys.argv[0], "-k", "pytorch" if sys.argv[1] == "torch" else "line"])
