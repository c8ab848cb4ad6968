"""The pip command of docs/trainer.md, in fresh virtual environments. Debian's wheels take the place of PyPI."""

import glob
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
WHEELS = "/usr/share/python-wheels"
SKIPPED = 4
SERIES = re.findall(r"set\(signet_series (.*)\)", (ROOT / "cmake/SignetVersion.cmake").read_text())[0]
COMMANDS = re.findall(r"<!-- pip-test: install -->\n```sh\n(.*?)```",
                      (ROOT / "docs/trainer.md").read_text(encoding="utf-8"), re.S)[0]
PROGRAM = """
import importlib.metadata as metadata, numpy, signet
signet.save(numpy.float32([1, -2]), "start.safetensors")
print(signet.__file__, metadata.version("signet-trainer"), metadata.requires("signet-trainer"),
      signet.load("start.safetensors").tolist())
"""


class Pip(unittest.TestCase):
    """A user with the sources in ~/signet."""

    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        self.home = Path(scratch.name).resolve()
        shutil.copytree(ROOT / "python", self.home / "signet/python",
                        ignore=shutil.ignore_patterns("build", "*.egg-info", "__pycache__"))
        shutil.copytree(ROOT / "cmake", self.home / "signet/cmake")

    def shell(self, commands):
        environment = {"HOME": str(self.home), "PATH": "/usr/bin:/bin", "LC_ALL": "C.UTF-8", "PIP_NO_INDEX": "1",
                       "PIP_CONFIG_FILE": os.devnull, "PIP_FIND_LINKS": WHEELS, "OPENBLAS_NUM_THREADS": "1"}
        done = subprocess.run(["bash", "-euc", commands], cwd=self.home, env=environment, text=True,
                              capture_output=True, check=False)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        return done.stdout

    def commit(self):
        self.shell("cd signet; git init -q; git add .; "
                   "git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m change")

    def expect_installed(self, version):
        (module,) = self.home.glob("venv/lib/python3*/site-packages/signet.py")
        self.assertEqual(module.read_bytes(), (ROOT / "python/signet.py").read_bytes())
        self.assertEqual([file.name for file in module.parent.glob("*.py")], ["signet.py"])
        self.assertEqual(self.shell(f"venv/bin/python -c '{PROGRAM}'"), f"{module} {version} ['numpy'] [1.0, -2.0]\n")

    def test_the_folder_is_installed(self):
        self.shell(COMMANDS)
        self.expect_installed(f"{SERIES}.0")

    def test_a_git_url_is_installed_and_upgraded(self):
        from_git = COMMANDS.replace("~/signet/python", f'"git+file://{self.home}/signet#subdirectory=python"')
        setup = self.home / "signet/python/setup.py"
        text = setup.read_text()
        setup.write_text(text.replace(f'SERIES = "{SERIES}"', 'SERIES = "0.9"'))
        self.commit()
        self.shell(from_git)
        self.expect_installed("0.9.1")
        setup.write_text(text)
        for commits in 2, 3:
            self.commit()
            self.shell(from_git.splitlines()[-1])
            self.expect_installed(f"{SERIES}.{commits}")


if __name__ == "__main__":
    has_wheels = all(glob.glob(f"{WHEELS}/{name}-*.whl") for name in ("pip", "setuptools", "wheel"))
    if not has_wheels or not os.path.exists("/usr/bin/git"):
        print("skipped: python3-venv, python3-wheel-whl or git is not installed")
        sys.exit(SKIPPED)
    unittest.main()
