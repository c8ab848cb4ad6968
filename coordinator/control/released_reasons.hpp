#pragma once

#include <string_view>

#include "core/wire/reasons.hpp"

namespace signet {

/// Releases up to 0.10 saved only the text of a reason. These are their words; only upgrades.cpp
/// needs them.
inline Hindrance hindrance_of_released(std::string_view text) {
  const auto has = [text](std::string_view words) { return text.contains(words); };
  if (text.empty()) return Hindrance::None;
  if (text.starts_with("slowed: ")) return Hindrance::Rest;
  if (text.starts_with("too hot") || text.starts_with("throttled because of heat"))
    return Hindrance::Heat;
  if (has("a data file is missing")) return Hindrance::MissingFile;
  if (has("alarms are unanswered")) return Hindrance::UnansweredAlarms;
  if (has("of the trainer is not finite")) return Hindrance::TrainerData;
  return has("trainer") ? Hindrance::Trainer : Hindrance::Other;
}

}  // namespace signet
