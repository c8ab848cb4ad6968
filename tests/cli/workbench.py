"""A test case with an empty folder, in which it runs the program `signet` of this build. The first argument of the
test's process is the folder of that program."""

import csv
import io
import json
import os
import subprocess
import sys
import tempfile
import unittest
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]


class Workbench(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def run_command(self, command: Sequence[str], code: int = 0) -> "subprocess.CompletedProcess[str]":
        environment = dict(os.environ, PATH=os.path.abspath(sys.argv[1]) + os.pathsep + os.environ["PATH"],
                           LC_ALL="C.UTF-8", XDG_CACHE_HOME=str(self.folder / ".cache"))
        done = subprocess.run(command, cwd=self.folder, env=environment, capture_output=True, text=True,
                              errors="replace", check=False)
        self.assertEqual(done.returncode, code, f"{command}\n{done.stdout}\n{done.stderr}")
        return done

    def signet(self, *arguments: str, code: int = 0) -> "subprocess.CompletedProcess[str]":
        return self.run_command(["signet", *arguments], code)

    def simulate(self, *arguments: str) -> dict[str, Any]:
        """The JSON figures of job.toml, with the output and the log."""
        done = self.signet("simulate", "job.toml", "--json", "result.json", "--progress", "none", "--threads", "1",
                           *arguments)
        return {**json.loads((self.folder / "result.json").read_text()), "out": done.stdout, "log": done.stderr}

    def predict(self, *arguments: str) -> list[dict[str, str]]:
        return list(csv.DictReader(io.StringIO(self.signet("predict", *arguments).stdout)))

    def write(self, name: str, text: str) -> None:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")

    def write_table(self, name: str, header: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
        text = io.StringIO()
        csv.writer(text, lineterminator="\n").writerows([header, *rows] if header else rows)
        self.write(name, text.getvalue())


def main() -> None:
    unittest.main(argv=[sys.argv[0], *sys.argv[2:]])
