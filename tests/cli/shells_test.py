"""Manual pages in groff, completion in real shells, and colours on a terminal."""

import os
import pty
import re
import select
import subprocess
import sys
from pathlib import Path

from workbench import ROOT, Workbench, main

BUILD = Path(sys.argv[1]).resolve().parent
PROGRAMS = [BUILD / "cli/signet", BUILD / "agent/signet-agent", BUILD / "coordinator/signet-coordinator"]
COMPLETED = {"signet sim": "signet simulate", "signet help sim": "signet help simulate",
             "signet --vers": "signet --version", "signet simulate job.toml --compa": "job.toml --compare",
             "signet start jo": "signet start job.toml", "signet-agent join --config jo": "--config job.toml",
             "signet-agent join --name jo": "--name jo", "signet-coordinator serve --che": "serve --check"}


class Shells(Workbench):
    def output(self, *command):
        return self.run_command(command).stdout

    def on_terminal(self, *command, **variables):
        ours, theirs = pty.openpty()
        process = subprocess.Popen(command, stdin=theirs, stdout=theirs, stderr=theirs, cwd=self.folder,
                                   env={"PATH": os.defpath, "HOME": str(self.folder), "TERM": "dumb", **variables},
                                   start_new_session=True)
        for cleanup in lambda: os.close(ours), lambda: os.close(theirs), process.wait, process.kill:
            self.addCleanup(cleanup)
        return ours

    def read_until(self, terminal, pattern):
        text = ""
        while not (found := re.search(pattern, text)):
            self.assertTrue(select.select([terminal], [], [], 60)[0], text)
            text += os.read(terminal, 4096).decode()
        return found[1]

    def check_completion(self, shell, options, setup):
        self.write("job.toml", "")
        for program in PROGRAMS:
            self.write("_" + program.name, self.output(program, "--generate", shell))
            setup += f'; {program.name}() {{ echo "<<{program.name} $*>>"; }}'
        self.write("setup", setup + "; PS1=ready:")
        terminal = self.on_terminal(shell, *options)
        os.write(terminal, b". ./setup\n")
        self.read_until(terminal, "(ready:)")
        for typed, expected in COMPLETED.items():
            os.write(terminal, typed.encode() + b"\t\n")
            self.assertRegex(self.read_until(terminal, "(?s)<<(.*)>>.*ready:"), expected + "$")

    def test_bash_completes_commands_options_and_paths(self):
        self.check_completion("bash", ["--norc"], "for script in _signet*; do . ./$script; done")

    def test_zsh_completes_commands_options_and_paths(self):
        self.check_completion("zsh", ["-f"], "fpath=($PWD $fpath); autoload compinit; compinit -u -D")

    def test_zsh_completes_after_source_with_and_without_compinit(self):
        for before in "", "autoload compinit; compinit -u -D; ":
            self.check_completion("zsh", ["-f"], before + "for script in _signet*; do source <(cat $script); done")

    def test_a_manual_page_has_each_option_of_each_command(self):
        for program in PROGRAMS:
            rest = ROOT / program.parent.name / "deploy" / (program.name + ".man")
            self.write("page", self.output(program, "--generate", "man") + rest.read_text())
            page = self.run_command(["groff", "-man", "-ww", "-Tascii", "-P-cbou", "page"])
            self.assertEqual(page.stderr, "")
            sections = dict(re.findall(r"^   (\S+)\n((?:    .*\n|\n)*)", page.stdout, re.M))
            [commands] = re.findall("one of: (.*)", self.run_command([program], 2).stderr)
            self.assertEqual(list(sections), commands.split(", "))
            for command, section in sections.items():
                options = set(re.findall(r"--[a-z-]+", self.output(program, "help", command)))
                self.assertEqual(options - {"--version"}, {"--help", *re.findall(r"--[a-z-]+", section)})

    def test_another_shell_is_refused(self):
        self.assertIn("allowed: man, bash, zsh", self.signet("--generate", "fish", code=2).stderr)

    def test_no_color_removes_the_colours(self):
        for value, coloured in ("", True), ("1", False):
            terminal = self.on_terminal(PROGRAMS[0], "predict", "none", TERM="xterm", NO_COLOR=value)
            self.assertEqual("\x1b[" in self.read_until(terminal, "(.*error.*)\n"), coloured)


if __name__ == "__main__":
    main()
