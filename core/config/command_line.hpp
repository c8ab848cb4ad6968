#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/config/exit_code.hpp"

namespace signet {

/// Ends a program because of an invalid command line, with the message "program: error".
ExitNow usage_error(const std::string& program, const std::string& what);

/// Ends a program after its arguments were parsed: help and version with code Done, errors with
/// Usage. `parser_code`, `out` and `err` are the parser's exit code and output.
ExitNow end_of_parsing(const std::string& program, int parser_code, std::string out,
                       const std::string& err);

/// Appends a line unless it is empty.
void append_line(std::string& message, const std::string& line);

// Parses a number that the command line parser kept as text, because the parser itself would read
// 010 as octal. Does nothing if `text` is none. If it is not a number, appends a line to `message`
// that names `option`.
void parse_integer(const char* option, const std::optional<std::string>& text,
                   std::optional<std::int64_t>& into, std::string& message);
void parse_number(const char* option, const std::optional<std::string>& text,
                  std::optional<double>& into, std::string& message);

/// "COMMAND --help" for the arguments "help COMMAND", and "--help" for "help"; none for others.
std::optional<std::vector<std::string>> help_arguments(const std::vector<std::string>& arguments);

/// Checks that the first argument is one of the commands, or an option of the program such as
/// --help. Otherwise the error shows the argument, all commands, and the most similar one.
std::optional<ExitNow> refuse_unknown_command(const std::string& program,
                                              const std::vector<std::string>& commands,
                                              const std::vector<std::string>& arguments);

}  // namespace signet
