"""data.memory bounds each kind of job: ten times the data need only the bytes per sample that docs/data.md states.

The first three arguments are the folders of the programs. Further ones select kinds."""
from __future__ import annotations

import re
import sys
import tempfile
import unittest
from dataclasses import dataclass
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / "support"))
from large_data import init_job, train_briefly, write_log, write_sounds  # noqa: E402
from own_fleet import OwnFleet, peak_bytes  # noqa: E402

PROGRAMS, SELECTED = sys.argv[1:4], sys.argv[4:]
ROWS, SOUNDS = 50_000, 300
SAMPLE_BYTES, BUFFER_BYTES = 40, 4_000_000
FORECAST = "--forecast y --ahead 1h --ignore state"


@dataclass
class Kind:
    data: str
    options: str
    derives: bool = True
    settings: str = ""


KINDS = {
    "rows": Kind("fast", "--label state"),
    "statistics": Kind("fast", "--label state --window 1024"),
    "regression": Kind("fast", "--target z --window 1024"),
    "windows": Kind("fast", "--label state --window 32", derives=False),
    "groups": Kind("groups", "--label state --window 1024 --group pump"),
    "group-windows": Kind("groups", "--label state --window 32 --group pump", derives=False),
    "newest-first": Kind("reversed", "--label state --window 1024"),
    "forecast": Kind("slow", FORECAST + " --known z"),
    "anomalies": Kind("slow", "--anomalies --ignore state"),
    "keep-samples": Kind("reversed", "--label state --window 256", settings="data.keep = 1000"),
    "keep-age": Kind("fast", "--label state --window 1024", settings='data.keep = "20000 days"'),
    "sounds": Kind("sounds", ""),
}


def write_data(folder: Path, times: int) -> None:
    rows = range(times * ROWS)
    write_log(folder / "fast/log.csv", rows)
    write_log(folder / "reversed/log.csv", rows[::-1])
    write_log(folder / "groups/log.csv", rows, groups=3)
    write_log(folder / "slow/log.csv", rows, step_ms=3_600_000)
    write_sounds(folder / "sounds", range(times * SOUNDS), seconds=1)


class MemoryTest(unittest.TestCase):
    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)

    def samples_and_peak(self, kind: Kind, times: int) -> tuple[int, int]:
        with OwnFleet(PROGRAMS) as fleet:
            job = init_job(fleet, self.folder / "1" / kind.data, kind.options)
            if not kind.derives:
                job = re.sub(r"(?m)^(derive|stretch|normalise) = .*", "", job)
            fleet.add_board("board", "--data", str(self.folder / str(times) / kind.data),
                            settings=f'data.memory = "1 MB"\n{kind.settings}')
            return train_briefly(fleet, job), peak_bytes(fleet.agents["board"])

    def test_agent(self) -> None:
        for times in 1, 10:
            write_data(self.folder / str(times), times)
        for name in SELECTED or KINDS:
            with self.subTest(name):
                (few, low), (many, high) = (self.samples_and_peak(KINDS[name], times) for times in (1, 10))
                print(f"{name}: {few} samples in {low / 1e6:.1f} MB, {many} in {high / 1e6:.1f} MB", flush=True)
                self.assertLess(high - low, BUFFER_BYTES + SAMPLE_BYTES * (many - few))

    @unittest.skipIf(SELECTED, "only some kinds are selected")
    def test_init(self) -> None:
        write_log(self.folder / "log.csv", range(14 * ROWS))
        with OwnFleet(PROGRAMS) as fleet:  # The samples have 160 MB.
            fleet.run("sh", "-c", f"ulimit -d 120000; signet init {self.folder}/log.csv --label state --window 16")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1])
