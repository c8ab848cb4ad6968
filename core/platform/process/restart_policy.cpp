#include "core/platform/process/restart_policy.hpp"

#include <algorithm>
#include <utility>

namespace signet {

std::optional<Duration> RestartPolicy::ended(bool succeeded, Duration ran) {
  if (succeeded) failures_ = 0;
  if (succeeded && ran >= kSteady) wait_ = first_wait_;
  if (!succeeded && ++failures_ == kStartsMax) return std::nullopt;
  return std::exchange(wait_, std::min(2 * wait_, kLongestWait));
}

}  // namespace signet
