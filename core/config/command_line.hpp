#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "core/config/exit_code.hpp"

namespace signet {

/// Ends a program because of an invalid command line, with the message "program: error".
ExitNow usage_error(const std::string& program, const std::string& what);

/// Appends a line unless it is empty.
void append_line(std::string& message, const std::string& line);

// Parses a number that the command line parser kept as text, because the parser itself would read
// 010 as octal. Does nothing if `text` is none. If it is not a number, appends a line to `message`
// that names `option`.
void parse_integer(const char* option, const std::optional<std::string>& text,
                   std::optional<std::int64_t>& into, std::string& message);
void parse_number(const char* option, const std::optional<std::string>& text,
                  std::optional<double>& into, std::string& message);

/// Appends a line to `message` unless the value of --encoding is "" or an encoding of this system.
void check_encoding_option(const std::string& name, std::string& message);

}  // namespace signet
