#pragma once

#include <initializer_list>
#include <string>

namespace signet {

/// Appends each command line to the help of the command that it calls. `app` is a CLI11 parser
/// that has all its commands; a template, because core/config does not include CLI11.
template <typename App>
void add_examples(App& app, std::initializer_list<std::string> examples) {
  for (App* command : app.get_subcommands([](const App*) { return true; })) {
    const std::string call = app.get_name() + " " + command->get_name() + " ";
    std::string lines;
    int count = 0;
    for (const std::string& example : examples) {
      if ((example + " ").find(call) == std::string::npos) continue;
      lines += "\n  " + example;
      ++count;
    }
    if (count > 0) command->footer((count == 1 ? "Example:" : "Examples:") + lines);
  }
  app.footer("Run `" + app.get_name() +
             " COMMAND --help` for the options of a command, with examples.");
}

}  // namespace signet
