"""The README and the pages of docs/ stay within their numbers of words, as `wc -w` counts them. Before you raise a
limit, look for facts whose home is elsewhere; CONTRIBUTING.md lists the homes."""

import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GENERATED = {"docs/commands.md", "docs/configuration.md"}
WORDS_MAX = {
    "README.md": 950,
    "docs/anomalies.md": 650,
    "docs/architecture.md": 2300,
    "docs/boards.md": 1000,
    "docs/building.md": 1600,
    "docs/checks.md": 1500,
    "docs/data.md": 4450,
    "docs/faults.md": 1600,
    "docs/first-model.md": 950,
    "docs/fleets.md": 1250,
    "docs/forecasts.md": 900,
    "docs/formats.md": 7550,
    "docs/glossary.md": 950,
    "docs/home-assistant.md": 1350,
    "docs/init.md": 1600,
    "docs/library.md": 950,
    "docs/model.md": 1200,
    "docs/monitoring.md": 650,
    "docs/operations.md": 1050,
    "docs/performance.md": 2600,
    "docs/privacy.md": 900,
    "docs/results.md": 4600,
    "docs/rules.md": 5300,
    "docs/runs.md": 950,
    "docs/security.md": 2100,
    "docs/sound.md": 800,
    "docs/trainer-reference.md": 2400,
    "docs/trainer.md": 1500,
    "docs/troubleshooting.md": 3250,
    "docs/upgrading.md": 1000,
    "docs/voting.md": 3600,
}


def findings(root: Path, words_max: dict[str, int]) -> list[str]:
    words = {page.relative_to(root).as_posix(): len(page.read_text(encoding="utf-8").split())
             for page in [root / "README.md", *root.glob("docs/**/*.md")]}
    found = [f"{name} has a limit, but does not exist" for name in words_max if name not in words]
    for name in words.keys() - GENERATED:
        if name not in words_max:
            found.append(f"{name} has no limit")
        elif words[name] > words_max[name]:
            found.append(f"{name} has {words[name]} words, but its limit is {words_max[name]}")
    return sorted(found)


class PageLengths(unittest.TestCase):
    maxDiff = None

    def test_each_page_is_within_its_limit(self) -> None:
        self.assertEqual(findings(ROOT, WORDS_MAX), [])

    def test_long_unlisted_and_missing_pages_are_found(self) -> None:
        with tempfile.TemporaryDirectory() as folder:
            root = Path(folder)
            (root / "docs").mkdir()
            for name in "README.md", "docs/full.md", "docs/new.md", "docs/commands.md":
                (root / name).write_text("one two\nthree\n")
            self.assertEqual(findings(root, {"README.md": 2, "docs/full.md": 3, "docs/gone.md": 3}),
                             ["README.md has 3 words, but its limit is 2",
                              "docs/gone.md has a limit, but does not exist", "docs/new.md has no limit"])


if __name__ == "__main__":
    unittest.main()
