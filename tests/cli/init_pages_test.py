"""Compares the jobs and reports that the manual shows with those of `signet init`. The line <!-- init-test: EXAMPLE -->
marks such a block. It must be consecutive lines of what the page's last `signet init` command before it prints for the
data of examples/EXAMPLE: of the job for a toml block, and of the report for a text block."""

import re
import sys

from workbench import ROOT, Workbench, main

PAGES = [ROOT / "README.md", *sorted(ROOT.glob("docs/*.md")), *sorted(ROOT.glob("examples/*/README.md"))]
MARKED = re.compile(r"<!-- init-test: (\w+) -->\n```(toml|text)\n(.*?)```", re.S)


def unmarked(page: str) -> list[str]:
    """The paragraphs that announce an output of init, and are followed by a block without a mark."""
    leads = re.findall(r"((?:.+\n)+)\n```(?:toml|text)\n", page)
    return [lead for lead in leads if re.search(r"\binit\b[^`]*`(\]\(.*?\))?\s+(prints|reports|writes)", lead)]


class InitPages(Workbench):
    def test_marked_blocks_are_what_init_prints(self) -> None:
        kinds = set()
        for path in PAGES:
            page = path.read_text()
            for block in MARKED.finditer(page):
                example, kind, shown = block.groups()
                kinds.add(kind)
                command = re.findall(r"(?:^|`)signet (init [^`>\n]+)", page[:block.start()], re.M)[-1]
                with self.subTest(page=path.name, command=command):
                    self.setUp()
                    self.run_command([sys.executable, str(ROOT / "examples" / example / "make_data.py")])
                    done = self.signet(*command.split())
                    self.assertIn("\n" + shown, "\n" + (done.stdout if kind == "toml" else done.stderr))
        self.assertEqual(kinds, {"toml", "text"})

    def test_each_output_of_init_is_marked(self) -> None:
        for path in PAGES:
            self.assertEqual(unmarked(path.read_text()), [], path.name)

    def test_a_missing_mark_is_found(self) -> None:
        for lead in "`signet init DATA` prints:\n", "[`init`](init.md) writes\nthis job:\n", "`init` reports:\n":
            self.assertEqual(unmarked(f"# Title\n\n{lead}\n```toml\n```\n"), [lead])
            self.assertEqual(unmarked(f"{lead}\n<!-- init-test: sounds -->\n```toml\n```\n"), [])


if __name__ == "__main__":
    main()
