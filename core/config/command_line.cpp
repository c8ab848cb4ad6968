#include "core/config/command_line.hpp"

#include <cmath>

#include "core/base/from_text.hpp"
#include "core/base/text.hpp"
#include "core/input/bytes/file_text.hpp"

namespace signet {

ExitNow usage_error(const std::string& program, const std::string& what) {
  std::string text = program + ": " + what;
  if (!text.ends_with('\n')) text += '\n';
  return {ExitCode::Usage, text};
}

void append_line(std::string& message, const std::string& line) {
  if (line.empty()) return;
  message += (message.empty() ? "" : "\n") + line;
}

void parse_integer(const char* option, const std::optional<std::string>& text,
                   std::optional<std::int64_t>& into, std::string& message) {
  if (!text) return;
  if (const auto number = from_text<std::int64_t>(*text))
    into = number;
  else
    append_line(message, std::string(option) + ": is " + quoted_text(*text) +
                             "; expected an integer below 2^63");
}

void parse_number(const char* option, const std::optional<std::string>& text,
                  std::optional<double>& into, std::string& message) {
  if (!text) return;
  if (const auto number = from_text<double>(*text); number && std::isfinite(*number))
    into = number;
  else
    append_line(message, std::string(option) + ": is " + quoted_text(*text) +
                             "; expected a number such as 0.05");
}

void check_encoding_option(const std::string& name, std::string& message) {
  if (!name.empty() && !is_known_encoding(name))
    append_line(message, "--encoding: is " + quoted_text(name) + "; allowed: " + kKnownEncodings);
}

}  // namespace signet
