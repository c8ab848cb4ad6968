#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace signet {

/// The position in `list` of each of `names`, or -1. There may be 65,536 classes, so a search for
/// each would take many seconds.
inline std::vector<std::int32_t> places_in(const std::vector<std::string>& list,
                                           const std::vector<std::string>& names) {
  std::unordered_map<std::string_view, std::int32_t> index;
  for (std::size_t i = 0; i < list.size(); ++i)
    index.emplace(list[i], static_cast<std::int32_t>(i));
  std::vector<std::int32_t> places;
  places.reserve(names.size());
  for (const std::string& name : names) {
    const auto found = index.find(name);
    places.push_back(found == index.end() ? -1 : found->second);
  }
  return places;
}

}  // namespace signet
