"""Made-up tables, and a logger that remembers what it wrote."""

import os
import random
import time
from dataclasses import dataclass

COLUMNS = ["u", "v", "p", "q", "state"]
DAY_S = 86400


def header(columns: list[str]) -> str:
    return ",".join(columns) + "\n"


def rows(dice: random.Random, count: int, columns: list[str], shift: float = 0, state: str = "") -> str:
    """A fifth of the labels are wrong. Columns have different scales, and targets need a normalisation."""
    lines = []
    for _ in range(count):
        u, v = dice.random() + shift, dice.random()
        cells = {"u": f"{20 + 5 * u:.3f}", "v": f"{v:.3f}", "p": f"{900 + 50 * (u - v):.2f}", "q": f"{u * v:.3f}",
                 "state": state or ("high" if (u > v) != (dice.random() < 0.2) else "low")}
        lines.append(",".join(cells[column] for column in columns) + "\n")
    return "".join(lines)


@dataclass
class Written:
    text: str
    rows: int = 0  # 0 for a file that is no training data
    is_old: bool = False  # last changed more than a day ago


class Logger:
    """Writes log.csv and rotates it. `files` has all files in the order of their rows."""

    def __init__(self, folder: str, columns: list[str], dice: random.Random) -> None:
        self.folder, self.columns, self.dice = folder, columns, dice
        self.files: dict[str, Written] = {}
        self.rotations = 0
        self.wrote_all_headers = True
        os.makedirs(folder)

    def path(self, name: str) -> str:
        return os.path.join(self.folder, name)

    def add(self, name: str, text: str, count: int = 0) -> None:
        with open(self.path(name), "a", encoding="utf-8") as file:
            file.write(text)
        written = self.files.setdefault(name, Written(""))
        written.text += text
        written.rows += count

    def age(self, name: str, days: int) -> None:
        self.files[name].is_old = True
        os.utime(self.path(name), (time.time() - days * DAY_S,) * 2)

    def add_other_files(self, with_table: bool) -> None:
        others = {"notes.txt": "calibrated in May\n",
                  "test.csv": header(self.columns) + rows(self.dice, 20, self.columns)}
        if with_table:
            others["calibration.csv"] = "sensor,offset\n1,0.5\n2,0.25\n"
        for name, text in others.items():
            self.add(name, text)
            self.age(name, 90)

    def append(self, count: int, shift: float = 0, state: str = "", with_header: bool = True) -> None:
        self.wrote_all_headers &= with_header
        first = header(self.columns) if with_header and "log.csv" not in self.files else ""
        self.add("log.csv", first + rows(self.dice, count, self.columns, shift, state), count)

    def rotate(self, is_old: bool) -> None:
        """As logrotate does with dateext. A file is only made old if all before it are."""
        if "log.csv" not in self.files:
            return
        self.rotations += 1
        name = f"log.csv-202405{self.rotations:02}"
        os.rename(self.path("log.csv"), self.path(name))
        written = self.files.pop("log.csv")
        is_old &= all(earlier.is_old for earlier in self.files.values())
        self.files[name] = written
        if is_old:
            self.age(name, 40 - self.rotations)
