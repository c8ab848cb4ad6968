#pragma once

#include <memory>
#include <variant>

#include "cli/init/command.hpp"
#include "core/config/exit_code.hpp"

namespace CLI {  // NOLINT: its own name
class App;
}

namespace signet {

/// Adds the command `init` to `app` and stores its options.
class InitOptions {
 public:
  explicit InitOptions(CLI::App& app);
  ~InitOptions();
  InitOptions(const InitOptions&) = delete;
  InitOptions& operator=(const InitOptions&) = delete;

  /// True after parsing if this command was given.
  bool asked() const;
  /// Ends with Usage if an option is invalid.
  std::variant<InitCommand, ExitNow> command() const;

 private:
  struct Raw;
  std::unique_ptr<Raw> raw_;
};

}  // namespace signet
