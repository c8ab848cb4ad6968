"""Runs clang-tidy on the C++ files that changed since a revision. ./dev lint starts it in the root of the tree.

Most of clang-tidy's time goes into the headers of the standard library. The files of a CMake target are therefore
checked as one translation unit, and a file that has passed is not checked again until it, the configuration or
clang-tidy changes. The key of that cache leaves out included headers, so that a change of a central header does not
repeat the whole check; --fresh does that. The lines of a release are not checked again, so that a new check or a newer
clang-tidy applies to new code only.
"""
from __future__ import annotations

import argparse
import hashlib
import json
import os
import re
import shlex
import subprocess
import sys
import time
from collections import defaultdict
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple

CLANG_TIDY = "clang-tidy-22"
PATTERNS = ("*.cpp", "*.hpp", "*.inc")
INCLUDE = re.compile(r'^\s*#\s*include\s*["<]([^">]+)[">]', re.M)
HUNK = re.compile(r"^@@ \S+ \+(\d+)(?:,(\d+))? @@", re.M)
# The analyzer stops after this number of nodes in a function. Its default, 225000, takes several times as long.
ANALYZER_BOUND = ("-Xclang", "-analyzer-config", "-Xclang", "max-nodes=20000")
# Headers of libraries such as xxHash are the same for all processors.
ARM_FLAGS = ("--target=aarch64-linux-gnu", "-idirafter", "/usr/include")


class Compilation(NamedTuple):
    """How a source is compiled."""

    target: str
    flags: tuple[str, ...]


@dataclass
class Unit:
    """Sources that are compiled as one, each with the files to check in it: itself, or headers that it includes."""

    compilation: Compilation
    sources: dict[str, list[str]] = field(default_factory=dict)

    def files(self) -> list[str]:
        return [file for files in self.sources.values() for file in files]


def output_of(*command: str) -> str:
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout


def listed_files(*kinds: str) -> list[str]:
    names = output_of("git", "ls-files", "-z", "--exclude-standard", *kinds, "--", *PATTERNS).split("\0")
    return sorted({name for name in names if os.path.isfile(name)})


def code_of(text: str) -> list[str]:
    """The lines without includes and empty lines, which change when other files move."""
    return [line for line in text.splitlines() if line.strip() and not INCLUDE.match(line)]


def changed_files(since: str) -> list[str]:
    """All new files, and those outside tests/ whose code has changed. A file that was only moved has not changed."""
    changed = listed_files("--others")
    words = iter(output_of("git", "diff", "-z", "--name-status", "-M", "-l0", "--diff-filter=AMR", since, "--",
                           *PATTERNS).split("\0")[:-1])
    for status, before in zip(words, words):
        now = next(words) if status.startswith("R") else before
        if status == "A" or (not now.startswith("tests/") and
                             code_of(Path(now).read_text()) != code_of(output_of("git", "show", f"{since}:{before}"))):
            changed.append(now)
    return sorted(changed)


def shared_folders(first: str, second: str) -> int:
    return len(Path(os.path.commonpath([os.path.dirname(first), os.path.dirname(second)])).parts)


class Tree:
    """The C++ files: which includes which, and how they are compiled."""

    def __init__(self, build: Path) -> None:
        self.files = listed_files("--cached", "--others")
        self.includers: dict[str, list[str]] = defaultdict(list)
        for file in self.files:
            for included in INCLUDE.findall(Path(file).read_text()):
                self.includers[included].append(file)
        self.compilations: dict[str, Compilation] = {}
        for entry in json.loads((build / "compile_commands.json").read_text()):
            words = shlex.split(entry["command"])
            end = words.index("-o")
            # As findings, the compiler's warnings do not stop the other checks.
            flags = tuple(word for word in words[1:end] if word != "-Werror")
            target = words[end + 1].split("CMakeFiles/")[1].split(".dir/")[0]
            self.compilations.setdefault(os.path.relpath(entry["file"]), Compilation(target, flags))

    def source_of(self, file: str, preferred: set[str]) -> str:
        """The nearest source that includes a header, also through other headers; the file itself if there is none."""
        found, seen = [file], {file}
        for header in found:
            # The library's headers are included from its own folder.
            names = () if header.endswith(".cpp") else (header, header.split("/include/")[-1])
            more = sorted({includer for name in names for includer in self.includers[name]} - seen)
            found += more
            seen.update(more)
        return max((source for source in found if source.endswith(".cpp")), default=file,
                   key=lambda source: (shared_folders(source, file), source in preferred, source in self.compilations))

    def compilation_of(self, source: str) -> Compilation:
        """A source that is no part of this machine's build is checked alone, with the flags of its nearest one."""
        if source in self.compilations:
            return self.compilations[source]
        nearest = max((file for file in self.files if file in self.compilations),
                      key=lambda file: shared_folders(file, source))
        flags = tuple(flag for flag in self.compilations[nearest].flags if not flag.startswith("-m"))
        return Compilation(source, flags + (ARM_FLAGS if source in self.includers["arm_neon.h"] else ()))

    def units(self, files: list[str]) -> list[Unit]:
        units: dict[Compilation, Unit] = {}
        for file in files:
            source = self.source_of(file, set(files))
            compilation = self.compilation_of(source)
            units.setdefault(compilation, Unit(compilation)).sources.setdefault(source, []).append(file)
        return sorted(units.values(), key=lambda unit: -len(unit.sources))


def names_from(command: str, *arguments: str) -> set[str]:
    return set(output_of("git", command, "-z", "--name-only", *arguments).split("\0"))


def lines_changed(revision: str, file: str) -> list[list[int]]:
    """The first and the last line of each change. A deletion counts for the lines around it."""
    hunks = HUNK.findall(output_of("git", "diff", "-U0", "--no-renames", revision, "--", file))
    return [[max(int(first), 1), int(first) + (1 if count == "0" else int(count or 1) - 1)] for first, count in hunks]


class Passes:
    """The files that have passed, by content: those of a release, and those in a folder that all clones share."""

    def __init__(self, released: str | None) -> None:
        self.folder = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "signet/clang-tidy"
        self.folder.mkdir(parents=True, exist_ok=True)
        version = re.findall(r"version \S+", output_of(CLANG_TIDY, "--version"))
        self.settings = repr((version, Path(".clang-tidy").read_text(), ANALYZER_BOUND, ARM_FLAGS, released))
        self.released = released
        self.old_files = names_from("ls-tree", "-r", released) if released else set()
        self.changed = names_from("diff", "--no-renames", released) if released else set()

    def has_passed(self, file: str) -> bool:
        return (file in self.old_files and file not in self.changed) or self.mark_of(file).exists()

    def filter_of(self, file: str) -> dict[str, object]:
        """The lines of a file that need the check, as an entry of clang-tidy's --line-filter."""
        lines = {"lines": lines_changed(self.released, file)} if self.released and file in self.old_files else {}
        return {"name": os.path.abspath(file), **lines}

    def mark_of(self, file: str) -> Path:
        """A file that exists if the present content of `file` has passed."""
        return self.folder / hashlib.sha256(repr((self.settings, file, Path(file).read_bytes())).encode()).hexdigest()


class Checker:
    """Checks units, prints their findings, and records the files that pass."""

    def __init__(self, build: Path, passes: Passes, seconds: int) -> None:
        self.build, self.passes = build, passes
        self.deadline = time.monotonic() + seconds if seconds else None
        self.failed = False
        self.late: list[str] = []

    def run_clang_tidy(self, unit: Unit) -> subprocess.CompletedProcess[str]:
        first = next(iter(unit.sources))
        main, left_out = Path(first), []
        if len(unit.sources) > 1:
            # With this name, the analyzer follows the functions of included sources as well.
            main = self.build / f"UnifiedSource-{first.replace('/', '-')}"
            main.write_text("".join(f'#include "{os.path.abspath(source)}"\n' for source in unit.sources))
            left_out.append("-readability-redundant-declaration")  # A source may declare what another one defines.
        if all(file.startswith("tests/") for file in unit.files()):
            left_out.append("-clang-analyzer-*")  # It would spend its time in the macros of Catch2.
            left_out.append("-readability-container-size-empty")  # CHECK(text == "") prints the text if it fails.
            left_out.append("-bugprone-chained-comparison")  # That is how CHECK takes its expression apart.
        only_these = json.dumps([self.passes.filter_of(file) for file in unit.files()])
        return subprocess.run([CLANG_TIDY, "--quiet", "--config-file=.clang-tidy", f"--line-filter={only_these}",
                               f"--checks={','.join(left_out)}", str(main.resolve()),
                               "--", *unit.compilation.flags, *ANALYZER_BOUND],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)

    def check(self, unit: Unit) -> None:
        if self.deadline and time.monotonic() > self.deadline:
            self.late += unit.files()
            return
        marks = {file: self.passes.mark_of(file) for file in unit.files()}
        done = self.run_clang_tidy(unit)
        # Sources that the build compiles alone may define equal names.
        if "error: redefinition of" in done.stdout and len(unit.sources) > 1:
            for source, files in unit.sources.items():
                self.check(Unit(unit.compilation, {source: files}))
            return
        passed = unit.files()
        if done.returncode != 0:
            self.failed = True
            sys.stderr.write(f"{done.stdout}clang-tidy ended with {done.returncode} in {unit.compilation.target}\n")
            unnamed = [file for file in passed if f"{os.path.abspath(file)}:" not in done.stdout]
            # After a crash or a compiler's error, a file without findings may not have been checked.
            complete = done.returncode == 1 and unnamed != passed and "[clang-diagnostic-error]" not in done.stdout
            passed = unnamed if complete else []
        for file, mark in marks.items():
            if file in passed and mark == self.passes.mark_of(file):  # It may have been edited meanwhile.
                mark.touch()
            else:
                mark.unlink(missing_ok=True)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("modules", nargs="*", help="check all files in these folders instead")
    parser.add_argument("--since", required=True)
    parser.add_argument("--released", help="a revision that has passed this check")
    parser.add_argument("--build", type=Path, required=True, help="folder with compile_commands.json")
    parser.add_argument("--jobs", type=int, default=1)
    parser.add_argument("--seconds", type=int, default=0, help="start no unit after this time, and fail if one is left")
    parser.add_argument("--fresh", action="store_true", help="also check the files that have passed before")
    options = parser.parse_args()

    started, tree, passes = time.monotonic(), Tree(options.build), Passes(None if options.modules else options.released)
    files = ([file for file in tree.files if os.path.dirname(file) in options.modules] if options.modules
             else changed_files(options.since))
    files = [file for file in files if not file.startswith("core/platform/macos/")]  # They need Apple's headers.
    pending = [file for file in files if options.fresh or not passes.has_passed(file)]
    print(f"clang-tidy on {len(files)} files, {len(files) - len(pending)} of which passed before", flush=True)
    checker = Checker(options.build, passes, options.seconds)
    with ThreadPoolExecutor(options.jobs) as pool:
        list(pool.map(checker.check, tree.units(pending)))
    print(f"clang-tidy took {time.monotonic() - started:.1f} s", flush=True)
    if checker.failed:
        print("clang-tidy has findings, see above", file=sys.stderr)
    if checker.late:
        print(f"the time was up before clang-tidy checked: {' '.join(checker.late)}", file=sys.stderr)
    return 1 if checker.failed or checker.late else 0


if __name__ == "__main__":
    sys.exit(main())
