#!/usr/bin/python3
"""Exact numbers of instructions of counted_work.cpp on an ARM processor, under qemu-user.

./dev bench arm [ARCH...] [--check | --save] [--profile] [--only WORK]

Counts are no timings: they ignore caches, and the cost of each instruction.
"""
import argparse
import pathlib
import subprocess
import sys

TABLE = pathlib.Path(__file__).with_name("arm_instructions.txt")
HEAD = """\
# Instructions of each work of tests/bench/counted_work.cpp, in code of g++ 12. These are no timings.
# ./dev bench arm --save writes this file, and ./dev bench arm --check compares with it.
"""
# The emulator, its processor, and the number of the system call sched_yield.
MACHINES = {"arm64": ("qemu-aarch64", "cortex-a72", 124), "armhf": ("qemu-arm", "cortex-a7", 158),
            "armv6": ("qemu-arm", "arm1176", 158)}
TOLERANCE = 1.03  # for updates of the C library

Table = dict[str, dict[str, int]]  # by work, then "multiply-adds" or an architecture


def run(build: pathlib.Path, arch: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    emulator, processor, mark = MACHINES[arch]
    command = [f"/usr/bin/{emulator}", "-cpu", processor, "-L", str(build / f"sysroot-{arch}"),
               "-plugin", f"{build / 'instruction_plugin.so'},mark={mark}",
               "./counted_work", *arguments]
    # The environment moves the stack, and with it the alignment of arrays.
    empty: dict[str, str] = {}
    done = subprocess.run(command, cwd=build / arch / "tests/bench", env=empty, capture_output=True, text=True,
                          check=False)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} ended with {done.returncode}: {done.stderr[-500:]}")
    return done


def measure(build: pathlib.Path, arch: str, work: str) -> tuple[int, dict[str, int]]:
    """The multiply-adds of the work, and its instructions by function."""
    done = run(build, arch, work)
    lines = done.stderr.split("\n\n")[1].splitlines()
    return int(done.stdout), {name: int(count) for count, name in (line.split(" ", 1) for line in lines)}


def print_profile(functions: dict[str, int]) -> None:
    total = sum(functions.values())
    for name in sorted(functions, key=functions.__getitem__, reverse=True)[:8]:
        plain = subprocess.run(["c++filt", "-p", name], capture_output=True, text=True, check=True).stdout
        print(f"  {100 * functions[name] / total:5.1f} %  {plain.strip().replace('(anonymous namespace)::', '')[:100]}")


def read_table() -> Table:
    names, *rows = [line.split() for line in TABLE.read_text().splitlines() if not line.startswith("#")]
    return {row[0]: dict(zip(names[1:], map(int, row[1:]))) for row in rows}


def write_table(table: Table) -> None:
    names = ["multiply-adds", *MACHINES]
    lines = [f"{'work':18}" + "".join(f"{name:>14}" for name in names)]
    lines += [f"{work:18}" + "".join(f"{row.get(name, 0):>14}" for name in names) for work, row in table.items()]
    TABLE.write_text(HEAD + "\n".join(lines) + "\n")


def main() -> None:
    parser = argparse.ArgumentParser(prog="./dev bench arm")
    parser.add_argument("--build", type=pathlib.Path, required=True, help=argparse.SUPPRESS)
    parser.add_argument("arch", nargs="+", choices=list(MACHINES))
    action = parser.add_mutually_exclusive_group()
    action.add_argument("--check", action="store_true", help="fail if a count differs from the saved one by 3 %%")
    action.add_argument("--save", action="store_true", help=f"write the counts to {TABLE.name}")
    parser.add_argument("--profile", action="store_true", help="show the functions with most instructions")
    parser.add_argument("--only", metavar="WORK", help="count only the works whose names contain this")
    options = parser.parse_args()
    table, changed = read_table(), []
    print(f"{'work':18} {'arch':6} {'instructions':>14} {'multiply-adds':>14} {'ratio':>6} {'to saved':>9}")
    for arch in options.arch:
        works = [work for work in run(options.build, arch).stdout.split() if (options.only or "") in work]
        if not works:
            sys.exit(f"there is no work with '{options.only}' in its name")
        for work in works:
            multiply_adds, functions = measure(options.build, arch, work)
            count, row = sum(functions.values()), table.setdefault(work, {})
            change = count / row[arch] if row.get(arch) else float("inf")
            print(f"{work:18} {arch:6} {count:>14,} {multiply_adds:>14,} {count / multiply_adds:>6.2f} {change:>9.3f}",
                  flush=True)
            if options.profile:
                print_profile(functions)
            if not 1 / TOLERANCE <= change <= TOLERANCE:
                changed.append(f"{work} on {arch}")
            row.update({"multiply-adds": multiply_adds, arch: count})
    if options.save:
        write_table(table)
    if options.check and changed:
        sys.exit(f"the counts have changed: {', '.join(changed)}; if that is intended, run ./dev bench arm --save")


if __name__ == "__main__":
    main()
