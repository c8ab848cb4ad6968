"""docs/commands.md is what the programs generate, and has everything that their help shows."""

import re
import sys
from pathlib import Path

from workbench import ROOT, Workbench, main

BUILD = Path(sys.argv[1]).resolve().parent
PROGRAMS = [BUILD / "cli/signet", BUILD / "agent/signet-agent", BUILD / "coordinator/signet-coordinator"]


class CommandsPage(Workbench):
    def generated(self) -> str:
        return self.run_command([str(ROOT / "tools/commands-page.sh"), str(BUILD)]).stdout

    def test_the_page_is_up_to_date(self) -> None:
        self.assertEqual((ROOT / "docs/commands.md").read_text(), self.generated(), "run ./dev commands")

    def test_each_option_of_each_command_has_a_row_of_two_cells(self) -> None:
        page = self.generated().replace("`--state`, `--control`, ", "`--state` | a |\n| `--control` | b |\n| ")
        sections = dict(re.findall(r"^### ([^\n]*)\n(.*?)^```\n", page, re.M | re.S))
        for program in PROGRAMS:
            [commands] = re.findall("one of: (.*)", self.run_command([str(program)], 2).stderr)
            for command in commands.split(", "):
                shown = self.run_command([str(program), "help", command]).stdout
                options = set(re.findall(r"^ {2,10}(--[a-z-]+)", shown, re.M)) - {"--help", "--version"}
                rows = re.findall(r"^\| `(--[a-z-]+)(?:\\\||[^|\n])*\| (?:\\\||[^|\n])+ \|$",
                                  sections.pop(f"{program.name} {command}"), re.M)
                self.assertEqual(set(rows), options, command)
        self.assertEqual(sections, {})


if __name__ == "__main__":
    main()
