#include "core/config/command_parser.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include <CLI/CLI.hpp>

#include "core/base/text.hpp"
#include "core/base/version.hpp"
#include "core/config/command_line.hpp"
#include "core/config/nearest.hpp"
#include "core/config/program_help.hpp"
#include "core/config/text.hpp"

namespace signet {

namespace {

/// Prints the footer as it is. Newer versions of CLI11 would wrap the commands of its examples.
class HelpFormatter : public CLI::Formatter {
 public:
  std::string make_footer(const CLI::App* /*app*/) const override { return ""; }

  std::string make_help(const CLI::App* app, std::string name,
                        CLI::AppFormatMode mode) const override {
    std::string help = Formatter::make_help(app, std::move(name), mode);
    help.erase(help.find_last_not_of('\n') + 1);
    return help + "\n\n" + app->get_footer();
  }
};

/// "COMMAND --help" for the arguments "help COMMAND", and "--help" for "help"; none for others.
std::optional<std::vector<std::string>> help_arguments(const std::vector<std::string>& arguments) {
  if (arguments.empty() || arguments.front() != "help") return std::nullopt;
  if (arguments.size() == 1) return std::vector<std::string>{"--help"};
  return std::vector<std::string>{arguments[1], "--help"};
}

/// Checks that the first argument is one of the commands, or an option of the program such as
/// --help. Otherwise the error shows the argument, all commands, and the most similar one.
std::optional<ExitNow> refuse_unknown_command(const std::string& program,
                                              const std::vector<std::string>& commands,
                                              const std::vector<std::string>& arguments) {
  const std::string help = "\nRun with --help for more information.";
  const std::string all = config::join(commands);
  if (arguments.empty()) return usage_error(program, "a command is needed, one of: " + all + help);
  const auto& first = arguments.front();
  if (first.starts_with('-')) return std::nullopt;
  if (std::find(commands.begin(), commands.end(), first) != commands.end()) return std::nullopt;
  const auto meant = config::nearest_word(first, commands);
  return usage_error(program, "unknown command " + quoted_text(first) + "; allowed: " + all +
                                  (meant ? "; did you mean " + *meant + "?" : "") + help);
}

/// CLI11 also throws for help and version.
ExitNow end_of_parsing(const CLI::App& app, const CLI::Error& error) {
  std::ostringstream out, err;
  if (app.exit(error, out, err) != 0) return usage_error(app.get_name(), err.str());
  std::string text = out.str();
  if (!text.ends_with('\n')) text += '\n';
  return {ExitCode::Done, std::move(text)};
}

std::vector<OptionHelp> help_of_options(const CLI::App& command) {
  std::vector<OptionHelp> options;
  for (const CLI::Option* option : command.get_options()) {
    OptionHelp& help = options.emplace_back();
    if (!option->get_lnames().empty()) help.name = "--" + option->get_lnames().front();
    const std::string type = option->get_type_name();  // CLI11 appends its checks after a colon.
    if (option->get_expected_max() > 0) help.value = type.substr(0, type.find(':'));
    help.text = option->get_description();
    if (option->get_group() != CLI::OptionDefaults().get_group()) help.group = option->get_group();
    help.required = option->get_required();
    help.repeats = option->get_expected_max() > 1;
  }
  return options;
}

ExitNow generated(const CLI::App& app, const std::string& what) {
  ProgramHelp help{app.get_name(), app.get_description(), help_of_options(app), {}};
  for (const CLI::App* command : app.get_subcommands([](const CLI::App*) { return true; }))
    help.commands.push_back({command->get_name(), command->get_description(), command->get_footer(),
                             help_of_options(*command)});
  if (what == "man") return {ExitCode::Done, man_page(help)};
  if (what == "bash") return {ExitCode::Done, bash_completion(help)};
  if (what == "zsh") return {ExitCode::Done, zsh_completion(help)};
  if (what == "markdown") return {ExitCode::Done, markdown_page(help)};
  return usage_error(help.name,
                     "--generate is " + quoted_text(what) + "; allowed: man, bash, zsh, markdown");
}

}  // namespace

void CommandOptions::flag(const char* name, bool& into, const std::string& help) {
  command_.add_flag(name, into, help);
}

void CommandOptions::required(const char* name, std::string& into, const char* type,
                              const std::string& help) {
  command_.add_option(name, into, help)->type_name(type)->required();
}

void CommandOptions::option(const char* name, std::string& into, const char* type,
                            const std::string& help) {
  command_.add_option(name, into, help)->type_name(type);
}

void CommandOptions::option(const char* name, std::optional<std::string>& into, const char* type,
                            const std::string& help) {
  // Newer versions of CLI11 would leave an optional empty for "", as if the option were absent.
  const auto store = [&into](const std::string& value) { into = value; };
  command_.add_option_function<std::string>(name, store, help)->type_name(type);
}

void CommandOptions::list(const char* name, std::vector<std::string>& into, const char* type,
                          const std::string& help) {
  command_.add_option(name, into, help)->type_name(type);
}

void CommandOptions::repeated(const char* name, std::vector<std::string>& into, const char* type,
                              const std::string& help) {
  command_.add_option(name, into, help)->type_name(type)->allow_extra_args(false);
}

void CommandOptions::seconds(const char* name, double& into, const std::string& help) {
  command_.add_option(name, into, help)->type_name("S")->check(CLI::Range(0.1, 3600.0));
}

void CommandOptions::version_flag() {
  command_.set_version_flag("--version", command_.get_parent()->get_name() + " " + kVersion);
}

void CommandOptions::exclude(const char* name, const char* other) {
  command_.get_option(name)->excludes(command_.get_option(other));
}

void CommandOptions::describe(const char* name, const std::string& help) {
  command_.get_option(name)->description(help);
}

void CommandOptions::heading(const char* title) {
  command_.option_defaults()->group(title);
}

void CommandOptions::examples(std::initializer_list<std::string> lines) {
  std::string text = lines.size() == 1 ? "Example:" : "Examples:";
  for (const std::string& line : lines) text += "\n  " + line;
  command_.footer(text);
}

bool CommandOptions::is_given() const {
  return command_.parsed();
}

void CommandOptions::when_given(std::function<void()> call) {
  command_.callback(std::move(call));
}

CommandParser::CommandParser(const char* program, const char* description)
    : app_(std::make_unique<CLI::App>(description, program)) {
  app_->formatter(std::make_shared<HelpFormatter>());
  app_->set_version_flag("--version", app_->get_name() + " " + kVersion);
  app_->add_option("--generate")
      ->type_name("WHAT")
      ->description(
          "Print the manual page (man, markdown) or a completion script (bash, zsh), and exit");
  app_->require_subcommand(1);
  app_->footer("Run `" + app_->get_name() +
               " COMMAND --help` for the options of a command, with examples.\n" +
               manual_place(app_->get_name()));
}

CommandParser::~CommandParser() = default;

CommandOptions CommandParser::add(const char* name, const char* description) {
  commands_.emplace_back(name);
  return CommandOptions(*app_->add_subcommand(name, description));
}

std::optional<ExitNow> CommandParser::parse(const std::vector<std::string>& arguments) {
  if (const auto help = help_arguments(arguments)) return parse(*help);
  if (auto refused = refuse_unknown_command(app_->get_name(), commands_, arguments)) return refused;
  std::optional<ExitNow> ended;
  try {
    app_->parse(std::vector<std::string>(arguments.rbegin(), arguments.rend()));
  } catch (const CLI::Error& error) {
    ended = end_of_parsing(*app_, error);
  }
  const auto& wanted = app_->get_option("--generate")->results();
  return wanted.empty() ? ended : generated(*app_, wanted.back());
}

}  // namespace signet
