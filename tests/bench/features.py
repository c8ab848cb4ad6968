"""The processor time of each feature, on a small and a large seeded input, beside a peer or a limit.

At size 1, a table has about 200,000 rows or 12 MB, and a folder 300 sounds or 45 photos. Everything computes on one
thread. With --beside, both builds get the same inputs, jobs and models, and the last column says whether their outputs
are equal."""
from __future__ import annotations

import argparse
import json
import os
import re
import sys
import tempfile
from pathlib import Path
from typing import Any, Sequence

os.environ |= {"OMP_NUM_THREADS": "1", "OPENBLAS_NUM_THREADS": "1"}  # NumPy reads them when it is imported.
sys.dont_write_bytecode = True
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from feature_bench import Bench  # noqa: E402
from feature_fleet import Build, Cost  # noqa: E402
from feature_uses import USES  # noqa: E402


def measure(options: argparse.Namespace, size: float, folder: Path) -> list[dict[str, Any]]:
    rows: list[dict[str, Any]] = []

    def report(name: str, costs: Sequence[Cost], peer_s: float, peer: str) -> None:
        own, other = costs[0], costs[-1]
        rows.append({"name": name, "size": size, "seconds": own.seconds, "peer": peer, "peer_seconds": peer_s})
        line = f"{name:<26}{size:5g}{1e3 * own.seconds:10.2f}{own.seconds / peer_s:9.2f}  {peer:<19}"
        if len(costs) > 1:
            is_equal = own.output == other.output if own.output else None
            rows[-1] |= {"beside_seconds": other.seconds, "equal_output": is_equal}
            line += f"{1e3 * other.seconds:10.2f}{own.seconds / other.seconds:7.2f}  "
            line += {True: "equal", False: "differs", None: ""}[is_equal]
        print(line.rstrip(), flush=True)

    folder.mkdir()
    builds = [Build(build) for build in (options.build, options.beside) if build]
    bench = Bench(builds, folder, options.seed, size, options.repeats, options.only.search, report)
    for use, argument, names in USES:
        if any(map(bench.wants, names)):
            use(bench, argument)
    return rows


def main() -> None:
    parser = argparse.ArgumentParser(prog="./dev bench features", description=__doc__)
    parser.add_argument("--build", required=True, help="build folder (./dev fills it in)")
    parser.add_argument("--beside", metavar="BUILD", help="another build folder, for the last columns")
    parser.add_argument("--only", type=lambda text: re.compile(text), default="", metavar="REGEX",
                        help="rows such as 'read/|anomalies'")
    parser.add_argument("--sizes", type=lambda text: [float(size) for size in text.split(",")], default=[0.05, 1],
                        metavar="S,S...", help="factors for the rows and files of the inputs (0.05,1)")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--repeats", type=int, default=1, help="report the least time of this many (1)")
    parser.add_argument("--keep", metavar="FOLDER", help="leave the inputs, jobs and models in this new folder")
    parser.add_argument("--json", metavar="FILE", help="write the rows as JSON")
    options = parser.parse_args()
    if not any(options.only.search(name) for _, _, names in USES for name in names):
        parser.error("--only: no row has such a name")
    if min(options.sizes) < 0.05 or options.repeats < 1:
        parser.error("a size must be at least 0.05, and --repeats at least 1")
    print(f"{'use':<26}{'size':>5}{'ms':>10}{'times':>9}  {'the peer or limit':<19}"
          + (f"{'beside, ms':>10}{'ratio':>7}  output" if options.beside else ""))
    # In the build folder, because /tmp may lie in memory.
    with tempfile.TemporaryDirectory(dir=options.build) as scratch:
        folder = Path(options.keep or scratch).resolve()
        folder.mkdir(parents=True, exist_ok=True)
        rows = [row for size in options.sizes for row in measure(options, size, folder / f"size-{size:g}")]
    if options.json:
        Path(options.json).write_text(json.dumps(rows))


if __name__ == "__main__":
    main()
