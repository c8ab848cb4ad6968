#pragma once

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace signet {

/// Agents that took part before the coordinator was away, and are not back yet. The open round does
/// not close before they are back or their time has passed. Far boards have a time of their own.
class ExpectedAgents {
 public:
  ExpectedAgents(const std::vector<std::string>& names, Instant until)
      : names_(names.begin(), names.end()), until_(until) {}

  bool has(const std::string& name) const { return names_.contains(name); }
  bool has_far() const { return !far_.empty(); }
  std::size_t count() const { return names_.size(); }
  Instant until() const {
    if (names_.empty()) return kNever;
    return far_.empty() ? until_ : std::max(until_, far_until_);
  }
  bool waits(Instant now) const { return !names_.empty() && now < until(); }

  void add_far(const std::string& name, Instant until) {
    names_.insert(name);
    far_.insert(name);
    far_until_ = until;
  }
  /// True if `name` was expected.
  bool remove(const std::string& name) {
    far_.erase(name);
    return names_.erase(name) > 0;
  }
  void rename(const std::string& from, const std::string& to) {
    remove(to);  // another agent, whose name has become free
    if (far_.contains(from)) far_.insert(to);
    if (remove(from)) names_.insert(to);
  }
  void clear() {
    names_.clear();
    far_.clear();
  }

 private:
  std::set<std::string> names_, far_;  // far_ is a part of names_
  Instant until_, far_until_{};
};

}  // namespace signet
