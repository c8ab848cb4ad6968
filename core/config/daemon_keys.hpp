#pragma once

#include <initializer_list>
#include <optional>
#include <string>

#include "core/base/result.hpp"
#include "core/config/command_line.hpp"
#include "core/config/key_table.hpp"

namespace signet::config {

// Shared by the configurations and command lines of agents and coordinators.

/// A command line option that overrides a key of the configuration file.
struct Override {
  const char* option;
  const char* path;
  const std::optional<std::string>& value;  ///< none if the option was not given
};

/// Applies the given options to `into`, with the checks of their keys. Fails with Malformed, naming
/// each invalid option.
template <typename S>
Status set_over(const KeyTable<S>& keys, std::initializer_list<Override> overrides, S& into) {
  std::string message;
  for (const auto& [option, path, value] : overrides) {
    if (!value) continue;
    const auto set = keys.set(into, path, Value{*value, 0}, option);
    if (!set) append_line(message, set.error().message);
  }
  if (!message.empty()) return Error{ErrorKind::Malformed, message};
  return {};
}

/// Adds log.level, which sets S::log_level.
template <typename S>
void add_log_level(KeyTable<S>& keys) {
  keys.template word<std::string>(
          {"log.level", "Minimum level of the messages to log."},
          {{"debug", "debug"}, {"info", "info"}, {"warning", "warning"}, {"error", "error"}},
          [](auto& c) -> auto& { return c.log_level; })
      .may_change = true;
}

}  // namespace signet::config
