"""The relative links of all Markdown files lead to a file and, with an anchor, to one of its headings. Other files may
name only pages of docs/ that exist."""

import os
import re
import tempfile
import unittest
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import unquote

ROOT = Path(__file__).resolve().parents[2]
FENCED = re.compile(r"^ *```.*?^ *```", re.S | re.M)
CODE = re.compile(r"`[^`]*`")
LINK = re.compile(r"\]\(([^)\s]+)[^)]*\)")
HEADING = re.compile(r"^#+ +(.*?) *$", re.M)
PAGE = re.compile(r"(?<![\w/.-])docs/[\w-]+\.md(?:#[\w-]+)?")


def files_of(root: Path) -> Iterator[Path]:
    """All files but those of builds, caches and released versions."""
    for folder, folders, names in os.walk(root):
        folders[:] = [name for name in folders if name not in ("build", "node_modules")
                      and (not name.startswith(".") or name in (".ci", ".github"))
                      and not Path(folder, name, "CMakeCache.txt").exists()
                      and Path(folder) != root / "tests" / "golden"]
        yield from (Path(folder, name) for name in names)


def prose_of(page: Path) -> str:
    return FENCED.sub("", page.read_text(encoding="utf-8"))


def anchors_of(page: Path) -> set[str]:
    """The anchors as GitHub makes them. A repeated heading gets a number."""
    titles = (LINK.sub("", title).lower() for title in HEADING.findall(prose_of(page)))
    counts = Counter(re.sub(r"[^\w -]", "", title).replace(" ", "-") for title in titles)
    return {f"{anchor}-{i}" if i else anchor for anchor, count in counts.items() for i in range(count)}


def resolves(link: str, folder: Path, source: Path) -> bool:
    path, _, anchor = unquote(link).partition("#")
    target = folder / path if path else source
    return target.exists() and (not anchor or target.suffix != ".md" or anchor in anchors_of(target))


def broken_links(root: Path) -> list[str]:
    broken = set()
    for file in files_of(root):
        if file.parent == root / "tests" / "tidy":  # These tests make up pages.
            continue
        links = [(page, root) for page in PAGE.findall(file.read_text(encoding="utf-8", errors="replace"))]
        if file.suffix == ".md":
            links += [(link, file.parent) for link in LINK.findall(CODE.sub("", prose_of(file)))
                      if not re.match(r"[a-z]+:", link)]
        broken |= {f"{file.relative_to(root)}: {link}" for link, folder in links if not resolves(link, folder, file)}
    return sorted(broken)


class Links(unittest.TestCase):
    maxDiff = None

    def test_all_links_of_the_tree_resolve(self) -> None:
        self.assertIn(ROOT / "README.md", list(files_of(ROOT)))
        self.assertEqual(broken_links(ROOT), [])

    def test_missing_files_and_headings_are_found(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            root = Path(folder)
            (root / "docs").mkdir()
            (root / "docs/a.md").write_text('# Twice\n## Twice\n## Steps (`a.b = "c"`)\n```sh\n# Comment\n```\n')
            (root / "docs/b.md").write_text(
                "# Own\n[good](#own) [good](a.md#twice-1) [good](a.md#steps-ab--c) [good](../main.cpp)\n"
                "[outside](https://example.org/x.md) `[code](x.md)`\n```\n[code](y.md)\n```\n"
                "[two\nlines](a.md#twice-2) [bad](a.md#comment) [bad](#twice) ![bad](plot.svg)\n")
            (root / "main.cpp").write_text("// See docs/a.md and docs/c.md.\n")
            self.assertEqual(broken_links(root),
                             [f"docs/b.md: {link}" for link in ("#twice", "a.md#comment", "a.md#twice-2", "plot.svg")]
                             + ["main.cpp: docs/c.md"])


if __name__ == "__main__":
    unittest.main()
