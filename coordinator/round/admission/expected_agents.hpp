#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "core/base/time.hpp"

namespace signet {

/// Agents that took part before the coordinator restarted and are not back yet. The open round does
/// not close before they are back or `until` has passed.
class ExpectedAgents {
 public:
  ExpectedAgents(const std::vector<std::string>& names, Instant until)
      : names_(names.begin(), names.end()), until_(until) {}

  std::size_t count() const { return names_.size(); }
  Instant until() const { return names_.empty() ? kNever : until_; }
  bool waits(Instant now) const { return now < until_ && !names_.empty(); }

  /// True if `name` was expected.
  bool remove(const std::string& name) { return names_.erase(name) > 0; }
  void rename(const std::string& from, const std::string& to) {
    remove(to);  // another agent, whose name has become free
    if (remove(from)) names_.insert(to);
  }
  void clear() { names_.clear(); }

 private:
  std::set<std::string> names_;
  Instant until_;
};

}  // namespace signet
