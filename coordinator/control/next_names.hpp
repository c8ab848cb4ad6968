#pragma once

#include <algorithm>
#include <functional>
#include <set>
#include <string>
#include <string_view>

#include "coordinator/control/answer.hpp"

namespace signet {

/// Collects the first names after a given one from several sorted lists. It reads only as many of
/// each list as an answer can have, and one more, which shows that another answer follows.
class NextNames {
 public:
  explicit NextNames(std::string_view after) : after_(after) {}

  template <typename Value, typename Less>
  void add(const std::map<std::string, Value, Less>& by_name) {
    add(by_name.upper_bound(after_), by_name.end(), [](const auto& one) { return one.first; });
  }
  template <typename Sorted, typename Name>
  void add(const Sorted& sorted, Name name) {
    add(std::ranges::upper_bound(sorted, after_, {}, name), sorted.end(), name);
  }
  /// Enrolled and revoked agents.
  void add(const Enrolment& fleet) {
    add(fleet.names());
    add(fleet.revoked_names(), std::identity());
  }
  const std::set<std::string>& names() const { return names_; }

 private:
  template <typename Iterator, typename Name>
  void add(Iterator at, Iterator end, Name name) {
    for (std::size_t read = 0; at != end && read <= kAgentsPerAnswer; ++at, ++read)
      names_.insert(std::invoke(name, *at));
  }

  std::string after_;
  std::set<std::string> names_;
};

}  // namespace signet
