#include <algorithm>
#include <array>
#include <string_view>

#include "core/config/program_help.hpp"

namespace signet {
namespace {

/// Options with the value DIR take single files as well.
bool takes_path(const OptionHelp& option) {
  constexpr std::array<std::string_view, 8> kPaths{"COMMAND", "DATA", "DIR",   "FILE",
                                                   "FOLDER",  "JOB",  "MODEL", "PATH"};
  return std::ranges::find(kPaths, option.value) != kPaths.end();
}

/// Sets the variables of the function in bash_completion().
std::string bash_variables(const std::vector<OptionHelp>& options) {
  std::string names, plain;
  for (const OptionHelp& option : options) {
    if (option.name.empty()) continue;
    names += option.name + " ";
    if (!option.value.empty() && !takes_path(option)) plain += option.name + " ";
  }
  return "options='" + names + "' no_paths=' " + plain + "' ;;\n";
}

/// The first clause of a help, for use between single quotes.
std::string zsh_text(std::string_view text) {
  std::string escaped;
  for (const char c :
       text.substr(0, std::min({text.find(". "), text.find("; "), text.find('\n')}))) {
    if (std::string_view("[]:\\").contains(c)) escaped += '\\';
    escaped += c == '\'' ? "'\\''" : std::string(1, c);
  }
  return escaped;
}

std::string zsh_arguments(const std::vector<OptionHelp>& options) {
  std::string text = "_arguments";
  for (const OptionHelp& option : options) {
    text += option.repeats ? " \\\n    '*" : " \\\n    '";
    if (!option.name.empty())
      text += option.name + (option.value.empty() ? "[" : "=[") + zsh_text(option.text) + "]";
    if (!option.value.empty())
      text += ":" + zsh_text(option.value) + (takes_path(option) ? ":_files" : ": ");
    text += "'";
  }
  return text;
}

}  // namespace

std::string bash_completion(const ProgramHelp& program) {
  std::string function = "_" + program.name, commands, cases;
  std::ranges::replace(function, '-', '_');
  for (const CommandHelp& command : program.commands) {
    commands += command.name + " ";
    cases += "    " + command.name + ") " + bash_variables(command.options);
  }
  return function + "() {\n  local options no_paths commands='" + commands +
         "'\n  case ${COMP_WORDS[1]} in\n" + cases + "    *) " + bash_variables(program.options) +
         R"bash(  esac
  COMPREPLY=()
  if [[ $2 == -* ]]; then
    COMPREPLY=($(compgen -W "$options" -- "$2"))
  elif ((COMP_CWORD == 1)) || [[ $3 == help ]]; then
    COMPREPLY=($(compgen -W "$commands" -- "$2"))
  elif [[ $no_paths != *" $3 "* ]]; then
    return 0 # bash completes a path
  fi
  compopt +o default 2>/dev/null
}
complete -o default -F )bash" +
         function + " " + program.name + "\n";
}

std::string zsh_completion(const ProgramHelp& program) {
  // In a folder of fpath, the file is the body of this function, and must call what it defines.
  const std::string function = "_" + program.name;
  std::string commands, cases;
  for (const CommandHelp& command : program.commands) {
    commands += "  '" + command.name + ":" + zsh_text(command.text) + "'\n";
    cases += "  " + command.name + ") " + zsh_arguments(command.options) + " ;;\n";
  }
  return "#compdef " + program.name + "\n" + function + "() {\nlocal -a names=(\n" + commands +
         ")\nif [[ $words[2] == -* ]]; then\n  " + zsh_arguments(program.options) + R"zsh(
  return
elif ((CURRENT == 2)) || [[ $words[2] == help ]]; then
  _describe command names
  return
fi
shift words
((CURRENT--))
case $words[1] in
)zsh" + cases +
         "esac\n}\nif [[ $funcstack[1] == " + function +
         " && $zsh_eval_context[-1] != file ]]; then\n  " + function +
         " \"$@\"\nelse\n  (($+functions[compdef])) || { autoload -Uz compinit && compinit -i; }\n "
         " compdef " +
         function + " " + program.name + "\nfi\n";
}

}  // namespace signet
