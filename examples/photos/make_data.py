"""Writes made-up pictures of three cameras to boards/, and one more of each shape to new/."""

import random
import struct
import zlib
from pathlib import Path

SIDE = 64
SHAPES = ("cross", "disc", "ring")
draw = random.Random(1)


def covers(shape: str, x: float, y: float) -> bool:
    """True if the shape of radius 1 around the origin has this point."""
    if shape == "cross":
        return min(abs(x), abs(y)) < 0.2 and max(abs(x), abs(y)) < 1
    return (0.5 if shape == "ring" else 0) <= x * x + y * y < 1


def chunk(kind: bytes, content: bytes) -> bytes:
    return struct.pack(">I", len(content)) + kind + content + struct.pack(">I", zlib.crc32(kind + content))


def write_picture(path: Path, shape: str, background: int) -> None:
    left, top, radius = draw.uniform(22, 42), draw.uniform(22, 42), draw.uniform(14, 20)
    colour = bytes(draw.randrange(150, 256) for _ in range(3))
    rows = bytearray()
    for y in range(SIDE):
        rows.append(0)  # PNG's filter "none"
        for x in range(SIDE):
            inside = covers(shape, (x - left) / radius, (y - top) / radius)
            rows += colour if inside else bytes([background + draw.randrange(30)]) * 3
    header = struct.pack(">IIBBBBB", SIDE, SIDE, 8, 2, 0, 0, 0)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", zlib.compress(rows))
                     + chunk(b"IEND", b""))


for kind in SHAPES:
    for board, light in (("belt", 20), ("gate", 50), ("shelf", 80)):
        for number in range(40):
            write_picture(Path("boards", board, kind, f"{number}.png"), kind, light)
    write_picture(Path("new", kind + ".png"), kind, 40)
