"""The README and the written pages of docs/ together stay within one number of words, as `wc -w` counts them. New text
displaces text that has become needless, or whose home is elsewhere; CONTRIBUTING.md lists the homes."""

import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
GENERATED = {"docs/commands.md", "docs/configuration.md"}
WORDS_MAX = 60_311


def written_words(root):
    pages = [root / "README.md", *root.glob("docs/**/*.md")]
    return sum(len(page.read_text(encoding="utf-8").split()) for page in pages
               if page.relative_to(root).as_posix() not in GENERATED)


class ManualLength(unittest.TestCase):
    def test_the_manual_is_within_its_limit(self):
        self.assertLessEqual(written_words(ROOT), WORDS_MAX)

    def test_new_pages_count_and_generated_ones_do_not(self):
        with tempfile.TemporaryDirectory() as folder:
            root = Path(folder)
            (root / "docs/deep").mkdir(parents=True)
            for name in "README.md", "docs/deep/new.md", "docs/commands.md":
                (root / name).write_text("one two\nthree\n")
            self.assertEqual(written_words(root), 6)


if __name__ == "__main__":
    unittest.main()
