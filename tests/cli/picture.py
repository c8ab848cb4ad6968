"""Reads the values back from a picture of --plot as a person does: by the texts of the ticks on its axes."""

import math
import re
from collections.abc import Callable
from datetime import datetime, timezone
from pathlib import Path
from xml.etree import ElementTree

SVG = "{http://www.w3.org/2000/svg}"
Point = tuple[float, float]


def hours_of(time: str) -> float:
    """Since 1970. A time without an offset is taken as UTC."""
    parsed = datetime.fromisoformat(time)
    return (parsed if parsed.tzinfo else parsed.replace(tzinfo=timezone.utc)).timestamp() / 3600


class Part:
    def __init__(self, element: ElementTree.Element) -> None:
        self.element = element

    def find(self, tag: str, name: str) -> list[ElementTree.Element]:
        return [one for one in self.element.iter(SVG + tag) if one.get("class") == name]

    def texts(self, name: str) -> list[str]:
        return [one.text or "" for one in self.find("text", name)]


class Panel(Part):
    """Dates are hours_of() the wall clock, and the values of a logarithmic axis are logarithms."""

    def __init__(self, element: ElementTree.Element) -> None:
        super().__init__(element)
        self.heading = "".join(self.texts("heading"))
        self.titles = (self.texts("x-title")[0], self.texts("y-title")[0])
        self.x, self.x_pixel = self.scale("x")
        self.y, self.y_pixel = self.scale("y")

    def tick_values(self, axis: str) -> list[float]:
        if axis == "y" or not self.titles[0].startswith("time") or "since" in self.titles[0]:
            is_logarithmic = axis == "y" and "logarithmic" in self.titles[1]
            return [math.log10(float(text)) if is_logarithmic else float(text) for text in self.texts(axis)]
        below = {one.get("x"): one.text for one in self.find("text", "x-below")}
        values, date = [], None
        for tick in self.find("text", "x"):
            text, date = tick.text or "", below.get(tick.get("x"), date)
            values.append(hours_of(f"{date}T{text}" if ":" in text else (text + "-01-01")[:10]))
        return values

    def scale(self, axis: str) -> tuple[Callable[[float], float], float]:
        """The value of a pixel, and the difference between two."""
        pixels, values = [float(one.attrib[axis]) for one in self.find("text", axis)], self.tick_values(axis)
        assert 2 <= len(values) <= 11 and values == sorted(set(values)), self.texts(axis)
        slope = (values[-1] - values[0]) / (pixels[-1] - pixels[0])
        for pixel, value in zip(pixels, values):
            assert abs(pixels[0] + (value - values[0]) / slope - pixel) < 0.2, self.texts(axis)
        return lambda pixel: values[0] + slope * (pixel - pixels[0]), abs(slope)

    def parts(self, name: str) -> list[list[Point]]:
        """The corners of each connected line or area."""
        return [[(self.x(float(x)), self.y(float(y))) for x, y in re.findall(r"([\d.]+) ([\d.]+)", part)]
                for path in self.find("path", name) for part in path.attrib["d"].split("M")[1:]]

    def points(self, name: str) -> list[Point]:
        return [point for part in self.parts(name) for point in part]

    def shows(self, drawn: list[Point], expected: list[Point], pixels: float = 0.3) -> bool:
        return len(drawn) == len(expected) and all(
            abs(x - true_x) <= pixels * self.x_pixel and abs(y - true_y) <= pixels * self.y_pixel
            for (x, y), (true_x, true_y) in zip(drawn, expected))


class Picture(Part):
    def __init__(self, path: Path) -> None:
        super().__init__(ElementTree.parse(path).getroot())
        self.bytes = path.stat().st_size
        self.notes = "\n".join(self.texts("note"))
        self.panels = [Panel(one) for one in self.find("g", "panel")]
        assert {one.tag.removeprefix(SVG) for one in self.element.iter()} <= {
            "svg", "title", "style", "rect", "g", "path", "text"}
        for line in self.element.iter(SVG + "path"):
            assert re.fullmatch(r"[MLZh\d. ]+", line.attrib["d"]), line.attrib["d"][:200]

    def confusion(self) -> dict[tuple[str, str], str]:
        """The texts of the cells by the names of their row and column."""
        rows = {one.get("y"): one.text or "" for one in self.find("text", "y")}
        columns = {one.get("x"): one.text or "" for one in self.find("text", "x")}
        return {(rows[one.get("y")], columns[one.get("x")]): one.text or "" for one in self.find("text", "count")}
