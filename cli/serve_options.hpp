#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "cli/asking.hpp"
#include "core/config/exit_code.hpp"
#include "core/job/job.hpp"

namespace signet {

/// Command line of `signet start`, `stop`, `resume` and `runs`.
struct ServeCommand {
  enum class Action { Start, Stop, Resume, List };
  Action action = Action::List;
  Asked asked;
  std::string job_file;             ///< start
  std::optional<std::string> data;  ///< start; see RunRequest::data
  JobOverrides overrides;           ///< start; resume only has `rounds`
  std::uint64_t number = 0;         ///< resume; 0: the last run
  std::vector<std::string> ids;     ///< runs; empty: list all
  bool print_job = false;           ///< runs

  bool operator==(const ServeCommand&) const = default;
};

/// Adds these commands to `app` and stores their options.
class ServeOptions {
 public:
  explicit ServeOptions(CLI::App& app);
  ~ServeOptions();
  ServeOptions(const ServeOptions&) = delete;
  ServeOptions& operator=(const ServeOptions&) = delete;

  /// True after parsing if one of these commands was given.
  bool asked() const;
  /// Ends with Usage if options are invalid or incompatible.
  std::variant<ServeCommand, ExitNow> command() const;

 private:
  struct Raw;
  std::unique_ptr<Raw> raw_;
};

}  // namespace signet
