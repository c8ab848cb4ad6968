#!/usr/bin/env bash
# commands-page.sh BUILD: prints docs/commands.md, from the help texts of the programs in that build folder.
set -euo pipefail

build=${1:?usage: commands-page.sh BUILD}
cat <<'END'
# Commands

<!-- Generated from the programs' help texts. After changing one, run ./dev commands. -->

| program | runs on |
|---|---|
| [`signet`](#signet) | the coordinator's machine, to operate a fleet; any machine, to write, simulate and use models |
| [`signet-agent`](#signet-agent) | each board |
| [`signet-coordinator`](#signet-coordinator) | one machine of the fleet |

`PROGRAM COMMAND --help` prints a command's section of this page, and `PROGRAM --version` the version. `PROGRAM --generate WHAT` prints
the manual page (`man` or `markdown`), or a completion script (`bash` or `zsh`). [configuration.md](configuration.md) has the keys of
the files, and the [exit codes](configuration.md#exit-codes).
END
# Only `signet status` explains the options that all questions to the coordinator share.
# shellcheck disable=SC2016  # Markdown's backticks
shorten='/^### signet agents/,${/^\| `--state FILE`/{N;N;s/.*--control.*`--json`.*/| `--state`, `--control`, `--json` | as for [status](#signet-status) |/}}'
no_lists_of_links='/^- \[[a-z-]+\]\(#signet/d'
for program in cli/signet agent/signet-agent coordinator/signet-coordinator; do
  echo
  "$build/$program" --generate markdown | sed -E -e "$no_lists_of_links" -e "$shorten" | cat -s
done
