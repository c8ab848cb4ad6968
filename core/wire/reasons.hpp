// An agent's reason for a pause or a failure is one of its fixed phrases, and quotes nothing of the
// user's. Released agents send no other sign of its kind, so these words are part of the protocol.
#pragma once

#include <string_view>

namespace signet {

/// Begins the reason of a board that only rests between its gradients.
inline constexpr std::string_view kSlowedPrefix = "slowed: ";

/// The reason of a board whose disk may not be mounted yet.
inline constexpr std::string_view kMissingFile = "a data file is missing";

/// A slowed board rests this many times as long as a gradient took, and rounds wait for that.
inline constexpr int kRestsPerGradient = 3;

inline bool is_slowed(std::string_view reason) {
  return reason.starts_with(kSlowedPrefix);
}

inline bool is_about_heat(std::string_view reason) {
  return reason.starts_with("too hot") || reason.starts_with("throttled because of heat");
}

inline bool is_about_missing_file(std::string_view reason) {
  return reason.find(kMissingFile) != std::string_view::npos;
}

inline bool is_about_alarms(std::string_view reason) {
  return reason.find("alarms are unanswered") != std::string_view::npos;
}

inline bool is_about_trainer(std::string_view reason) {
  return reason.find("trainer") != std::string_view::npos;
}

}  // namespace signet
