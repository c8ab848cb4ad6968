#pragma once

#include <map>
#include <string>
#include <vector>

#include "core/base/result.hpp"

namespace signet {

/// The topics that a recorder subscribes to.
struct RecordedTopics {
  std::vector<std::string> filters;          ///< may have wildcards
  std::map<std::string, std::string> names;  ///< by topic: the name that replaces it in the files
};

/// Each word is TOPIC or NAME=TOPIC, with a NAME as for is_name(). Fails with Malformed.
Result<RecordedTopics> parse_topics(const std::vector<std::string>& words);

}  // namespace signet
