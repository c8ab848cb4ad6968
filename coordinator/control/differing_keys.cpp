#include "coordinator/control/differing_keys.hpp"

#include <algorithm>
#include <sstream>

namespace signet {

std::vector<DifferingKey> differing_keys(std::span<const RunResult> runs) {
  std::vector<DifferingKey> keys;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    std::istringstream lines(runs[i].settings);
    for (std::string line; std::getline(lines, line);) {
      const auto at = line.find(" = ");
      if (at == std::string::npos) continue;
      auto known = std::ranges::find(keys, line.substr(0, at), &DifferingKey::key);
      if (known == keys.end()) known = keys.insert(known, {line.substr(0, at), {}});
      known->values.resize(runs.size());
      known->values[i] = line.substr(at + 3);
    }
  }
  std::erase_if(keys, [](const DifferingKey& one) {
    return std::equal(one.values.begin() + 1, one.values.end(), one.values.begin());
  });
  return keys;
}

}  // namespace signet
