"""The commands of docs/model.md, in their order, with the programs of this build. Arguments: the folders of signet,
signet-agent and signet-coordinator. Blocks below <!-- model-test: NAME --> are run; python ones need NumPy."""

import os
import re
import subprocess
import sys
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
sys.path.insert(0, os.path.join(ROOT, "tests", "support"))
from ports import free_ports  # noqa: E402

PROGRAMS = os.pathsep.join(os.path.abspath(folder) for folder in sys.argv[1:])
BLOCK = re.compile(r"<!-- model-test: ([\w-]+) -->\n```(\w+)\n(.*?)```(?:\n\n```text\n(.*?)```)?", re.S)


def has_numpy():
    command = ["/usr/bin/python3", "-c", "import numpy"]
    return subprocess.run(command, stderr=subprocess.DEVNULL, check=False).returncode == 0


class ModelPage(unittest.TestCase):
    """One scene after the other: each needs the files of those before it."""

    def run_block(self, folder, language, text):
        shell = ["bash", "-euo", "pipefail", "-c"] if language == "sh" else ["/usr/bin/python3", "-c"]
        board = os.path.join(folder, "board")
        os.makedirs(board, exist_ok=True)
        environment = dict(os.environ, PATH=PROGRAMS + os.pathsep + os.environ["PATH"], LC_ALL="C.UTF-8",
                           STATE_DIRECTORY=board)
        done = subprocess.run(shell + [text], cwd=folder, env=environment, capture_output=True, text=True,
                              check=False)
        self.assertEqual(done.returncode, 0, f"{text}\n{done.stdout}\n{done.stderr}")
        return done.stdout

    def test_the_commands_do_what_the_page_says(self):
        with open(os.path.join(ROOT, "docs", "model.md"), encoding="utf-8") as page:
            blocks = BLOCK.findall(page.read())
        at = f"tcp://127.0.0.1:{free_ports()}"
        out = {}
        with tempfile.TemporaryDirectory() as folder:
            self.run_block(folder, "sh", f"bash '{ROOT}/tests/cli/model_page_models.sh' {at}")
            out["continue"] = self.run_block(folder, "sh", "signet evaluate state-4.safetensors more/test")
            for name, language, text, _ in blocks:
                # A service's folder is one of this test's.
                text = text.replace("sudo ", "").replace("/var/lib/signet-agent", os.path.join(folder, "board"))
                out[name] = self.run_block(folder, language, text)
            self.check(folder, out)

    def check(self, folder, out):
        self.assertGreater(float(re.search(r"accuracy +([\d.]+) %", out["evaluate"]).group(1)), 97)
        lines = out["predict"].splitlines()
        self.assertRegex(lines[0], "^class,probability$")
        self.assertRegex(lines[4], '^{"class": 1, "probability": 0.9')
        self.assertRegex(lines[5], '^{"class": 2, "probability": 0.9')
        self.assertEqual(out.get("python", "[1 2]\n"), "[1 2]\n")
        self.assertGreater(float(re.search(r"accuracy +([\d.]+) %", out["continue"]).group(1)), 97)
        self.assertIn("score,anomaly,most_different\n", out["detect"])
        piped = self.run_block(folder, "sh", "cat readings.csv | signet-agent predict normal.safetensors --json")
        self.assertGreater(piped.count('"anomaly": 1'), 1000)
        # The last model that the boards took part in has a class more than these readings.
        self.assertEqual(len(out["board"].splitlines()), 2001)
        self.assertRegex(out["board"], "^class,probability\n")
        # Of normal samples about 1 % are called anomalies, of the others nearly all.
        found = self.run_block(folder, "sh", "signet predict normal.safetensors test/test.csv").splitlines()[1:]
        with open(os.path.join(folder, "test", "test.csv"), encoding="utf-8") as table:
            states = [line.strip()[-1] for line in table][1:]
        share = {kind: [] for kind in (True, False)}
        for line, state in zip(found, states, strict=True):
            share[state == "0"].append(line.split(",")[1] == "1")
        self.assertLess(sum(share[True]) / len(share[True]), 0.03)
        self.assertGreater(sum(share[False]) / len(share[False]), 0.95)
        for name in ("state.onnx", "state-complete.onnx"):
            self.assertGreater(os.path.getsize(os.path.join(folder, name)), 500)


if __name__ == "__main__":
    if not has_numpy():
        print("skipped: NumPy is not installed")
        sys.exit(4)
    unittest.main(argv=sys.argv[:1])
