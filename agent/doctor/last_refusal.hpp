#pragma once

#include <optional>
#include <string>

#include "agent/doctor/finding.hpp"
#include "core/config/exit_code.hpp"

namespace signet {

/// A note of why an agent could not take part in a run, for `doctor`. Whether the data fit the job
/// only shows when an agent joins, and `doctor` must not join: it would replace a running agent.
///
/// A note belongs to the path and text of a configuration file, so that editing the file outdates
/// it. It is in the service's runtime folder, or in the user's cache folder.
class LastRefusal {
 public:
  /// Without a readable `config_file`, there is never a note. `runtime_folder`: "" if the agent is
  /// no service.
  LastRefusal(const std::optional<std::string>& config_file, const std::string& runtime_folder);

  /// Deletes the note, before the agent tries again.
  void forget() const;
  /// Writes the note if `code` is Data or Refused.
  void record(ExitCode code, const std::string& reason) const;
  /// The problem that the note describes.
  std::optional<Finding> finding() const;

 private:
  std::string path_;  // "": no note
};

}  // namespace signet
