#pragma once

#include <optional>
#include <string>

#include "core/base/result.hpp"

namespace signet {

/// The name of a board in its fleet, for programs that do not talk to the coordinator. It is not in
/// the configuration, because the coordinator may change it.
///
/// `join` writes it beside the key: agent.name for agent.key. The agent writes a changed name
/// there, or into its state folder if it is a service. A file has two lines: the name, and the
/// board's public key, by which the file of an earlier enrolment is recognised. Without a service,
/// a renamed board adds its first name.
class EnrolledName {
 public:
  /// `state_folder`: "" without a service.
  EnrolledName(const std::string& key_file, const std::string& state_folder);

  /// None if the board was enrolled by an earlier version, and has not been in a run since.
  std::optional<std::string> read() const;
  /// The name before any renaming, which model files keep; "" like read(). Not for a service.
  std::string first() const;
  /// Writes nothing if the name is known. Fails like write_file_atomically().
  Status save(const std::string& name, const std::string& public_key) const;

 private:
  std::string newest_text() const;

  std::string of_join_, of_agent_;  // paths
};

}  // namespace signet
