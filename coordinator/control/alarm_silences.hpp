#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "coordinator/deployment/alarm_desk.hpp"
#include "coordinator/deployment/deployments.hpp"

namespace signet {

/// Why alarms of a board may be missing.
struct AlarmSilence {
  std::string cause;        ///< a word for programs
  std::string reason;       ///< for people; it names no board, so that boards can share a line
  std::string job = {};     ///< "": all jobs
  std::string remedy = {};  ///< "": the owner need not act

  /// The reason with its job and its remedy.
  std::string text() const;
  bool operator==(const AlarmSilence&) const = default;
};

/// None if the watcher of that job works.
std::optional<AlarmSilence> silence_of(AlarmWatch state, const std::string& job);
/// Of a board whose agent keeps no model files.
AlarmSilence silence_without_files();

/// All of a board, except that it is away. `now` is in seconds since 1970.
std::vector<AlarmSilence> silences_of_board(const Deployments& deployments, const AlarmBook& book,
                                            const std::string& board, std::int64_t now);

}  // namespace signet
