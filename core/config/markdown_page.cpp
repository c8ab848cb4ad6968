#include <string_view>

#include "core/config/program_help.hpp"

namespace signet {
namespace {

/// Text that Markdown shows as it is, also in a table. Backticks keep their meaning.
std::string markdown_text(std::string_view text) {
  std::string escaped;
  bool in_code = false;
  for (const char c : text) {
    if (c == '`') in_code = !in_code;
    if (c == '|' || (!in_code && (c == '*' || c == '<' || c == '['))) escaped += '\\';
    escaped += c;
  }
  return escaped;
}

std::string option_row(const OptionHelp& option) {
  std::string usage = option.name;
  if (!option.value.empty()) usage += (usage.empty() ? "" : " ") + option.value;
  if (option.name.empty() && option.repeats) usage += "...";
  return "| " + markdown_text("`" + usage + "`") + (option.required ? " (required)" : "") + " | " +
         markdown_text(option.text) + " |\n";
}

std::string markdown_section(const std::string& program, const CommandHelp& command) {
  std::string tables;
  const OptionHelp* previous = nullptr;
  for (const OptionHelp& option : command.options) {
    if (option.name == "--help" || option.name == "--version") continue;
    if (previous == nullptr || previous->group != option.group)
      tables += (previous == nullptr ? "" : "\n") +
                (option.group.empty() ? "" : option.group + ":\n\n") +
                "| argument | meaning |\n|---|---|\n";
    tables += option_row(option);
    previous = &option;
  }
  if (!tables.empty()) tables += "\n";
  return "\n### " + program + " " + command.name + "\n\n" + markdown_text(command.text) + "\n\n" +
         tables + "```text\n" + command.examples + "\n```\n";
}

}  // namespace

std::string markdown_page(const ProgramHelp& program) {
  std::string text = "## " + program.name + "\n\n" + markdown_text(program.text) + "\n\n";
  for (const CommandHelp& command : program.commands)
    text += "- [" + command.name + "](#" + program.name + "-" + command.name + ")\n";
  for (const CommandHelp& command : program.commands)
    text += markdown_section(program.name, command);
  return text;
}

}  // namespace signet
