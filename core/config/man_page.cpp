#include <string_view>

#include "core/config/program_help.hpp"

namespace signet {
namespace {

/// Text that roff prints as it is, so that commands can be copied from the page.
std::string roff_text(std::string_view text) {
  std::string escaped;
  for (const char c : text) {
    if (c == '.' && (escaped.empty() || escaped.back() == '\n')) escaped += "\\&";
    switch (c) {
      case '\\': escaped += "\\e"; break;
      case '-': escaped += "\\-"; break;
      case '\'': escaped += "\\(aq"; break;
      case '`': escaped += "\\(ga"; break;
      default: escaped += c;
    }
  }
  return escaped;
}

std::string bold(const std::string& text) {
  return "\\fB" + roff_text(text) + "\\fR";
}

std::string option_usage(const OptionHelp& option) {
  if (option.value.empty()) return bold(option.name);
  const std::string value = "\\fI" + roff_text(option.value) + "\\fR";
  return option.name.empty() ? value + (option.repeats ? "..." : "")
                             : bold(option.name) + " " + value;
}

std::string command_usage(const ProgramHelp& program, const CommandHelp& command) {
  std::string text = bold(program.name + " " + command.name);
  for (const OptionHelp& option : command.options) {
    if (option.required)
      text += " " + option_usage(option);
    else if (option.name.empty())
      text += " [" + option_usage(option) + "]";
  }
  return text + " [\\fIOPTION\\fR...]\n.br\n";
}

std::string option_entry(const OptionHelp& option) {
  return ".TP\n" + option_usage(option) + "\n" + roff_text(option.text) + "\n";
}

std::string command_section(const CommandHelp& command) {
  std::string text = ".SS " + roff_text(command.name) + "\n" + roff_text(command.text) + "\n";
  std::string group;
  for (const OptionHelp& option : command.options) {
    if (option.name == "--help" || option.name == "--version") continue;
    if (option.group != group) text += ".PP\n" + roff_text(option.group) + ":\n";
    group = option.group;
    text += option_entry(option);
  }
  return text + ".PP\n.nf\n" + roff_text(command.examples) + "\n.fi\n";
}

}  // namespace

std::string manual_place(const std::string& program) {
  return "Pages of the manual, such as docs/boards.md, are in PREFIX/share/doc/" + program +
         "/docs.\nPREFIX is /usr for the packages, /opt/signet for the archive, and by default "
         "/usr/local for CMake.";
}

std::string man_page(const ProgramHelp& program) {
  const std::string name = roff_text(program.name);
  std::string text = ".TH " + name + " 1 \"\" Signet Signet\n.nh\n.ad l\n";
  text += ".SH NAME\n" + name + " \\- " + roff_text(program.text) + "\n.SH SYNOPSIS\n";
  for (const CommandHelp& command : program.commands) text += command_usage(program, command);
  text += bold(program.name) + " \\fIOPTION\\fR\n";
  text += ".SH MANUAL\n" + roff_text(manual_place(program.name)) + "\n.SH OPTIONS\n";
  for (const OptionHelp& option : program.options) text += option_entry(option);
  text += ".SH COMMANDS\n";
  for (const CommandHelp& command : program.commands) text += command_section(command);
  return text;
}

}  // namespace signet
