#pragma once

#include <string>
#include <vector>

namespace signet {

struct OptionHelp {
  std::string name;   ///< such as "--data"; "" for a positional argument
  std::string value;  ///< such as "DIR"; "" for a flag
  std::string text;
  bool required = false, repeats = false;
  std::string group = {};  ///< the heading above it; "" for the usual options, which come first
};

struct CommandHelp {
  std::string name, text;
  std::string examples;  ///< a heading, and a line for each
  std::vector<OptionHelp> options;
};

/// The contents of a program's --help, and of that of its commands.
struct ProgramHelp {
  std::string name, text;
  std::vector<OptionHelp> options;
  std::vector<CommandHelp> commands;
};

/// Sentences that say where the manual is installed with `program`.
std::string manual_place(const std::string& program);

/// The program's section of docs/commands.md.
std::string markdown_page(const ProgramHelp& program);

/// The first sections of a page in the format of man(7). The build appends deploy/PROGRAM.man.
std::string man_page(const ProgramHelp& program);

/// Scripts that complete commands, options and paths.
std::string bash_completion(const ProgramHelp& program);
std::string zsh_completion(const ProgramHelp& program);

}  // namespace signet
