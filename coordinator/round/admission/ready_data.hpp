#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "coordinator/roster/roster.hpp"

namespace signet {

/// Finds the columns and classes of the ready agents before a run begins, without visiting all of
/// them for each agent that joins.
class ReadyData {
 public:
  /// Call when a member has become ready, or has new data. The member must outlive this object.
  void add(const Member& member);
  /// The data of a few ready members other than `member`, which together have the columns and all
  /// classes of those. Empty only if there is no such member. Cost: O(classes), amortised.
  std::vector<const DataSummary*> others(const Member& member);

 private:
  using Members = std::map<std::uint32_t, const Member*>;  // by id; removed when they are visited

  Members all_, with_columns_;
  std::map<std::string, Members> by_class_;
};

}  // namespace signet
