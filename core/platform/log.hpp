#pragma once

#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

#include "core/base/result.hpp"

namespace signet {

enum class LogLevel { Debug, Info, Warning, Error, Off };

/// Format of lines on stderr.
enum class LogStyle {
  Terminal,  ///< time of day, and a coloured level
  Plain,     ///< date, time with time zone, and level
  Brief,     ///< only the text, after "warning: " or "error: "
  Journal,  ///< "<6>text": the journal adds the time and parses the priority prefix of sd-daemon(3)
};

/// Sets the level: "debug", "info", "warning", "error" or "off"; initially info. Fails with
/// Malformed, naming the given text and the valid ones.
Status set_log_level(std::string_view name);
bool log_enabled(LogLevel level);

/// Journal if stderr is the stream in JOURNAL_STREAM (systemd.exec(5)), Terminal if it is a
/// terminal, else Plain. Detected at the first line unless it was set before.
LogStyle detect_log_style();
void set_log_style(LogStyle style);

/// Writes an event as one line. Control characters are escaped as \xNN, so that texts of peers
/// cannot fake lines or move the cursor.
void write_log(LogLevel level, std::string_view text);

template <typename... Args>
void log_at(LogLevel level, fmt::format_string<Args...> format, Args&&... args) {
  if (log_enabled(level)) write_log(level, fmt::format(format, std::forward<Args>(args)...));
}
template <typename... Args>
void log_debug(fmt::format_string<Args...> format, Args&&... args) {
  log_at(LogLevel::Debug, format, std::forward<Args>(args)...);
}
template <typename... Args>
void log_info(fmt::format_string<Args...> format, Args&&... args) {
  log_at(LogLevel::Info, format, std::forward<Args>(args)...);
}
template <typename... Args>
void log_warning(fmt::format_string<Args...> format, Args&&... args) {
  log_at(LogLevel::Warning, format, std::forward<Args>(args)...);
}
template <typename... Args>
void log_error(fmt::format_string<Args...> format, Args&&... args) {
  log_at(LogLevel::Error, format, std::forward<Args>(args)...);
}

/// Logs each line of `text` as a separate event, for lists of errors.
void log_error_lines(std::string_view text);

/// Writes `text` to the standard output. Returns false and logs the error if that fails.
bool print_out(const std::string& text);
/// For programs that only print a text: writes it to the standard output if `code` is 0, else to
/// stderr. Returns the exit code for main(): `code`, or 1 if the text could not be written.
int print_and_end(const std::string& text, int code);

}  // namespace signet
