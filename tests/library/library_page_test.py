"""Builds the examples of docs/library.md in a folder of their own, and runs them.

Arguments: how the library gets there (installed, built, fetched or cloned), CMake, the build folder, and signet.
"fetched" takes the working tree; "cloned" takes the last commit, and compiles each file alone and optimised.
"""

import json
import math
import os
import re
import shutil
import struct
import subprocess
import sys
import tempfile
import unittest

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
WAY, CMAKE, BUILD, SIGNET = sys.argv[1:]
BLOCK = re.compile(r"<!-- library-test: ([\w.]+) -->\n```\w+\n(.*?)```(?:\n\n```text\n(.*?)```)?", re.S)
SKIPPED = 4
FROM_GIT = ("fetched", "cloned")

INSTALLED = {
    "include/signet/error.hpp", "include/signet/input.hpp", "include/signet/model.hpp", "include/signet/trainer.hpp",
    "include/signet/predictions.hpp", "include/signet/vote.hpp",
    "libsignet-input.a", "libsignet-model.a", "libsignet-trainer.a", "libsignet-vote.a",
    "cmake/signet/signetConfig.cmake", "cmake/signet/signetConfigVersion.cmake", "cmake/signet/signetTargets.cmake",
}

JOB = """name = "line"
[model]
type = "external"
parameters = 3
start = "start.safetensors"
[round]
agents = 2
[stop]
rounds = 400
"""

WEIGHTS, BIAS = [[0, 0, 0], [3, 0, 0], [0, 0, 3]], [0, -1, -1]
MEAN, DEVIATION = [30, 1000, 0.25], [8, 4, 0.25]
STATE = {
    "format": "signet", "job": "state", "round": "300", "digest": "0123456789abcdef", "data_format": "csv",
    "input": "[3]", "layers": '[{"type": "dense", "units": 3}]', "loss": "softmax_cross_entropy", "outputs": "3",
    "mean": json.dumps(MEAN), "deviation": json.dumps(DEVIATION), "missing": json.dumps(MEAN),
}


def probabilities(sample):
    """Of the model above, by its formula."""
    x = [0 if math.isnan(value) else (value - mean) / deviation
         for value, mean, deviation in zip(sample, MEAN, DEVIATION)]
    powers = [math.exp(sum(w * value for w, value in zip(row, x)) + bias) for row, bias in zip(WEIGHTS, BIAS)]
    return [power / sum(powers) for power in powers]


def run(*command, folder=None):
    """Returns what the command prints; it must succeed."""
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        raise AssertionError(f"{command} ended with {done.returncode}:\n{done.stdout}{done.stderr}")
    return done.stdout


def write(path, text):
    """Writes a text file."""
    with open(path, "w", encoding="utf-8") as file:
        file.write(text)


def write_tensors(path, metadata, tensors):
    """Writes a safetensors file of (name, shape, values)."""
    header, values = {"__metadata__": metadata}, b""
    for name, shape, numbers in tensors:
        packed = struct.pack(f"<{len(numbers)}f", *numbers)
        header[name] = {"dtype": "F32", "shape": shape, "data_offsets": [len(values), len(values) + len(packed)]}
        values += packed
    text = json.dumps(header).encode()
    with open(path, "wb") as file:
        file.write(struct.pack("<Q", len(text)) + text + values)


def commit_tree(folder):
    """A git repository of the tree as it is, with what is not committed yet."""
    files = run("git", "-C", ROOT, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")
    for name in filter(lambda name: os.path.isfile(os.path.join(ROOT, name)), files):
        copy = os.path.join(folder, name)
        os.makedirs(os.path.dirname(copy), exist_ok=True)
        shutil.copy(os.path.join(ROOT, name), copy)
    run("git", "init", "--quiet", "--initial-branch=main", folder)
    run("git", "-C", folder, "add", "--all")
    run("git", "-C", folder, "-c", "user.name=test", "-c", "user.email=test@example.org", "commit", "--quiet",
        "--message=Tree")


class LibraryPage(unittest.TestCase):
    """The page as a reader follows it."""

    def setUp(self):
        with open(os.path.join(ROOT, "docs", "library.md"), encoding="utf-8") as page:
            self.blocks = {name: (text, output) for name, text, output in BLOCK.findall(page.read())}
        if WAY in FROM_GIT:  # The same folder each time, so that the compiler cache knows the files.
            self.scratch = f"{BUILD}/tests/library/{WAY}"
            shutil.rmtree(self.scratch, ignore_errors=True)
        else:
            scratch = tempfile.TemporaryDirectory()
            self.addCleanup(scratch.cleanup)
            self.scratch = scratch.name
        self.example, self.build = self.scratch + "/example", self.scratch + "/example/build"
        os.makedirs(self.example, exist_ok=True)
        for name in ("CMakeLists.txt", "vote.cpp", "state.cpp", "line.cpp"):
            write(f"{self.example}/{name}", self.blocks[name][0])

    def find_installed(self):
        """The installed package, which is moved afterwards, and has nothing else than the page says."""
        run(CMAKE, "--install", BUILD, "--component", "library", "--prefix", self.scratch + "/first")
        prefix = self.scratch + "/moved"
        os.rename(self.scratch + "/first", prefix)
        files = {os.path.relpath(os.path.join(folder, name), prefix) for folder, _, names in os.walk(prefix)
                 for name in names}
        files = {re.sub(r"^lib/([\w-]+-linux-\w+/)?", "", name) for name in files}
        self.assertEqual({name for name in files if not re.search(r"signetTargets-\w+\.cmake$", name)}, INSTALLED)
        return ["-DCMAKE_PREFIX_PATH=" + prefix]

    def fetch_from(self, repository):
        """Makes the library a part of the example's build."""
        fetch = self.blocks["fetch"][0].replace("https://example.org/signet.git", "file://" + repository)
        project = self.blocks["CMakeLists.txt"][0].replace("find_package(signet REQUIRED)\n", fetch)
        self.assertIn("file://", project)
        write(self.example + "/CMakeLists.txt", project)

    def clone(self):
        """This repository's last commit, in a release build."""
        repository = self.scratch + "/signet.git"
        run("git", "init", "--quiet", "--bare", "--initial-branch=main", repository)
        run("git", "-C", repository, "fetch", "--quiet", "--update-shallow", ROOT, "HEAD:main")
        self.fetch_from(repository)
        return ["-DCMAKE_BUILD_TYPE=Release", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"]

    def fetch(self):
        """The working tree."""
        repository = self.scratch + "/signet.git"
        os.mkdir(repository)
        commit_tree(repository)
        self.fetch_from(repository)
        # Neither optimised nor for a debugger, which would take the compiler several times as long.
        # Without the packages that pictures and compressed data need.
        return ["-DCMAKE_DISABLE_FIND_PACKAGE_ZLIB=ON", "-DCMAKE_BUILD_TYPE=Debug", "-DCMAKE_CXX_FLAGS_DEBUG=",
                "-DCMAKE_UNITY_BUILD=ON", "-DCMAKE_EXPORT_COMPILE_COMMANDS=ON"]

    def check_guest(self):
        """A fetched library leaves the project alone: no flags, no tests, nothing to install."""
        with open(self.build + "/compile_commands.json", encoding="utf-8") as file:
            own = [entry["command"] for entry in json.load(file) if " -o CMakeFiles/" in entry["command"]]
        self.assertEqual(len(own), 3)
        for command in own:
            self.assertNotRegex(command, " -ffp-contract| -W| -march")
        run(CMAKE, "--install", self.build, "--prefix", self.scratch + "/nothing")
        self.assertFalse(os.path.exists(self.scratch + "/nothing"))

    def test_the_examples_print_what_the_page_says(self):
        options = {"installed": self.find_installed, "built": lambda: ["-Dsignet_DIR=" + BUILD],
                   "fetched": self.fetch, "cloned": self.clone}[WAY]()
        run(CMAKE, "-S", self.example, "-B", self.build, "-G", "Ninja", *options)
        run(CMAKE, "--build", self.build, "--parallel", "2")
        if WAY in FROM_GIT:
            self.check_guest()
        self.assertEqual(run(self.build + "/vote"), self.blocks["vote.cpp"][1])
        self.check_model()
        self.check_trainer()

    def check_model(self):
        """state.cpp, with a model whose outputs are known."""
        write_tensors(self.build + "/state.safetensors", STATE,
                      [("0.dense.weight", [3, 3], sum(WEIGHTS, [])), ("0.dense.bias", [3], BIAS)])
        lines = run(self.build + "/state", folder=self.build).splitlines()
        self.assertEqual(len(lines), 2)
        for line, sample in zip(lines, ([36.1, 1004.2, 0.12], [math.nan, 1004.2, 0.61])):
            for printed, expected in zip(line.split(), probabilities(sample), strict=True):
                self.assertAlmostEqual(float(printed), expected, places=4)

    def check_trainer(self):
        """line.cpp fits its line."""
        write(self.build + "/line.toml", JOB)
        write_tensors(self.build + "/start.safetensors", {}, [("parameters", [3], [1, 1, -1])])
        command = self.blocks["simulate"][0].split()
        self.assertEqual(command[0], "signet")
        run(SIGNET, *command[1:], "--json", "run.json", folder=self.build)
        with open(self.build + "/run.json", encoding="utf-8") as file:
            report = json.load(file)
        self.assertLess(report["train_loss"], 0.001, report)


if __name__ == "__main__":
    if WAY in FROM_GIT and not os.path.exists(os.path.join(ROOT, ".git")):
        print("skipped: this tree is no git repository")
        sys.exit(SKIPPED)
    unittest.main(argv=sys.argv[:1])
