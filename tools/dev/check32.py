"""Compiles C++ files as for a 32-bit board, with its compiler. ./dev check32 starts it in the root of the tree.

It only reads the code, so -m32 needs no more than an empty header in place of the C library for 32 bits. Most of the
time goes into headers, so the files of a CMake target are compiled as one.
"""
from __future__ import annotations

import argparse
import re
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from tidy import PATTERNS, Tree, Unit, listed_files, output_of

COMPILER = "g++-12"
# Tests may convert to sizes of 32 bits, and 32-bit boards have no AVX.
NOT_FOR_BOARDS = re.compile(r"^(tests|tools)/|avx\d*\.cpp$")


def changed_files(since: str) -> list[str]:
    changed = output_of("git", "diff", "-z", "--name-only", "--diff-filter=d", since, "--", *PATTERNS)
    return sorted({*changed.split("\0")[:-1], *listed_files("--others")})


def units_for_boards(tree: Tree, files: list[str]) -> list[Unit]:
    """A header is compiled in the nearest source for boards that includes it."""
    def is_built(file: str) -> bool:
        return file in tree.compilations and not NOT_FOR_BOARDS.search(file)

    for includers in tree.includers.values():
        includers[:] = [file for file in includers if is_built(file) or not file.endswith(".cpp")]
    return tree.units([file for file in files if is_built(tree.source_of(file, set(files)))])


def flags_for_32_bits(build: Path) -> list[str]:
    headers = build / "headers32"
    (headers / "gnu").mkdir(parents=True, exist_ok=True)
    (headers / "gnu/stubs-32.h").touch()
    triplet, version = (output_of(COMPILER, option).strip() for option in ("-print-multiarch", "-dumpversion"))
    folders = headers, f"/usr/include/{triplet}/c++/{version}", f"/usr/include/{triplet}"
    return ["-m32", "-msse2", "-fsyntax-only", "-Werror", "-D_FILE_OFFSET_BITS=64", "-I.",
            *(f"-isystem{folder}" for folder in folders)]


def errors_in(sources: list[str], flags: list[str]) -> str:
    unit = "".join(f'#include "{file}"\n' for file in sources)
    done = subprocess.run([COMPILER, *flags, "-x", "c++", "-"], input=unit,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return f"{done.stdout}{COMPILER} ended with {done.returncode} in {' '.join(sources)}\n" if done.returncode else ""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--since", help="check only the files that have changed since this revision")
    parser.add_argument("--build", type=Path, required=True, help="folder with compile_commands.json")
    parser.add_argument("--jobs", type=int, default=1)
    options = parser.parse_args()

    tree, for_32_bits = Tree(options.build), flags_for_32_bits(options.build)
    units = units_for_boards(tree, changed_files(options.since) if options.since else tree.files)
    print(f"{sum(len(unit.files()) for unit in units)} files in {len(units)} units", flush=True)

    def check(unit: Unit) -> str:
        flags = [flag for flag in unit.compilation.flags if not flag.startswith("-m")] + for_32_bits
        errors = errors_in(list(unit.sources), flags)
        # Sources that the build compiles alone may define equal names.
        if "error: redefinition of" in errors and len(unit.sources) > 1:
            return "".join(errors_in([source], flags) for source in unit.sources)
        return errors

    with ThreadPoolExecutor(options.jobs) as pool:
        errors = "".join(pool.map(check, units))
    sys.stderr.write(errors)
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
