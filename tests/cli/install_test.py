"""install_test.py BUILD CMAKE: installs a build into a prefix outside the sources, and uses only what is there."""

import gzip
import json
import os
import re
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/support"))
from ports import free_ports  # noqa: E402
from waiting import wait_for  # noqa: E402

ON_LINUX = sys.platform == "linux"


class Installed(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(dir="/tmp")  # The path of a socket must be short.
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.prefix = self.folder / "my programs"
        self.environment = dict(os.environ, PATH=f"{self.prefix}/bin:{os.environ['PATH']}", XDG_CACHE_HOME=folder.name)
        self.run_command(sys.argv[2], "--install", os.path.abspath(sys.argv[1]), "--prefix", self.prefix)

    def run_command(self, *command):
        done = subprocess.run(command, cwd=self.folder, env=self.environment, capture_output=True, text=True)
        self.assertEqual(done.returncode, 0, f"{command}\n{done.stdout}{done.stderr}")
        return done.stdout

    def start(self, *command):
        process = subprocess.Popen(command, cwd=self.folder, env=self.environment)
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def serve(self, port):
        process = self.start("signet-coordinator", "serve", "--listen", f"tcp://127.0.0.1:{port}", "--encryption", "on",
                             "--page", "")
        wait_for(lambda: process.poll() is not None or subprocess.run(
            ["signet", "status"], cwd=self.folder, env=self.environment, capture_output=True).returncode == 0,
            "the coordinator", pause_s=0.1)
        self.assertIsNone(process.poll())
        return process

    def write_job(self):
        self.run_command(sys.executable, ROOT / "examples/pumps/make_data.py")
        job = self.run_command("signet", "init", "boards", "--label", "state", "--name", "pumps")
        (self.folder / "job.toml").write_text(job)

    def check_model(self, model):
        result = json.loads(self.run_command("signet", "evaluate", model, "later.csv", "--json"))
        self.assertGreater(result["accuracy"], 0.95)

    def test_each_program_has_a_manual_page_and_completion(self):
        for name in ["signet", "signet-coordinator"] + ["signet-agent"] * ON_LINUX:
            page = gzip.decompress((self.prefix / f"share/man/man1/{name}.1.gz").read_bytes()).decode()
            self.assertRegex(page, "(?s)SH MANUAL.*share/doc/.*SH COMMANDS.*SH EXIT STATUS")
            self.assertTrue((self.prefix / "share/bash-completion/completions" / name).is_file())
            self.assertEqual(len(list(self.prefix.glob(f"share/zsh/*/_{name}"))), 1)

    def test_each_program_has_the_manual_where_its_help_says(self):
        for name in ["signet", "signet-coordinator"] + ["signet-agent"] * ON_LINUX:
            [place] = re.findall(r"PREFIX/(\S+/docs)", self.run_command(name, "--help"))
            installed = self.prefix / place
            self.assertEqual(installed.parent.name, name)
            self.assertEqual({file.relative_to(installed) for file in installed.rglob("*")},
                             {file.relative_to(ROOT / "docs") for file in (ROOT / "docs").rglob("*")})
            self.assertIn("docs/boards.md", (installed.parent / "README.md").read_text())

    def test_a_simulation_trains(self):
        self.write_job()
        self.run_command("signet", "simulate", "job.toml", "--boards", "boards", "--rounds", "300",
                         "--export", "model.safetensors")
        self.check_model("model.safetensors")

    def test_a_killed_coordinator_keeps_its_tokens_and_its_run(self):
        self.write_job()
        port = free_ports()
        coordinator = self.serve(port)
        self.run_command("signet", "token", "--name", "cellar")
        self.run_command("signet", "start", "job.toml")
        coordinator.kill()
        coordinator.wait()
        self.serve(port)
        self.assertIn("cellar", self.run_command("signet", "token", "--list"))
        self.assertIn("pumps", self.run_command("signet", "runs"))

    @unittest.skipUnless(ON_LINUX, "needs systemd")
    def test_units_point_to_the_prefix(self):
        units = "".join(unit.read_text() for unit in self.prefix.glob("lib/systemd/system/*.service"))
        programs = {Path(shlex.split(command)[0]) for command in re.findall(r"^ExecStart=(.*)", units, re.M)}
        self.assertEqual(programs, {*self.prefix.glob("bin/*"), Path("/usr/bin/python3")})
        [modules] = re.findall(r'"PYTHONPATH=(.*)"', units)
        self.assertTrue(Path(modules, "signet.py").is_file())

    @unittest.skipUnless(ON_LINUX, "needs the agent")
    def test_a_fleet_trains(self):
        self.write_job()
        self.serve(free_ports())
        for board in "east", "north", "west":
            (self.folder / board).mkdir()
            token = self.run_command("signet", "token", "--name", board).strip()
            self.run_command("signet-agent", "join", token, "--data", f"boards/{board}.csv",
                             "--config", f"{board}/agent.toml", "--no-start")
            self.start("signet-agent", "serve", "--config", f"{board}/agent.toml")
        self.run_command("signet", "start", "job.toml", "--rounds", "300", "--wait")
        for board in "east", "north", "west":
            self.check_model(f"{board}.pumps.safetensors")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
