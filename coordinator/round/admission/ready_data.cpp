#include "coordinator/round/admission/ready_data.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace signet {

void ReadyData::add(const Member& member) {
  all_[member.id.value] = &member;
  if (!member.data.columns.empty()) with_columns_[member.id.value] = &member;
  for (const std::string& name : member.data.classes) by_class_[name][member.id.value] = &member;
}

std::vector<const DataSummary*> ReadyData::others(const Member& member) {
  std::vector<const DataSummary*> found;
  const auto add_first = [&](Members& members, const auto& still_has) {
    for (auto at = members.begin(); at != members.end();) {
      const Member& other = *at->second;
      if (!other.live() || !other.ready() || !still_has(other.data)) {
        at = members.erase(at);
      } else if (&other == &member) {
        ++at;
      } else {
        if (std::ranges::count(found, &other.data) == 0) found.push_back(&other.data);
        return;
      }
    }
  };
  add_first(all_, [](const DataSummary&) { return true; });
  add_first(with_columns_, [](const DataSummary& data) { return !data.columns.empty(); });
  std::map<const DataSummary*, std::set<std::string_view>> classes;
  for (auto& entry : by_class_)
    add_first(entry.second, [&](const DataSummary& data) {
      const auto own = classes.try_emplace(&data, data.classes.begin(), data.classes.end()).first;
      return own->second.contains(entry.first);
    });
  std::erase_if(by_class_, [](const auto& entry) { return entry.second.empty(); });
  return found;
}

}  // namespace signet
