#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <iterator>
#include <string>
#include <vector>

#include "core/wire/messages.hpp"

namespace signet {

/// The texts of the last jobs, which a board names in its hellos so that it does not get them
/// again.
class JobTexts {
 public:
  void add(const std::string& text) {
    std::erase(texts_, text);
    texts_.push_front(text);
    if (texts_.size() > kJobDigestsMax) texts_.pop_back();
  }
  /// Null if there is none with this digest.
  const std::string* find(std::uint64_t digest) const {
    const auto found = std::ranges::find(texts_, digest, job_digest);
    return found == texts_.end() ? nullptr : &*found;
  }
  std::vector<std::uint64_t> digests() const {
    std::vector<std::uint64_t> all;
    std::ranges::transform(texts_, std::back_inserter(all), job_digest);
    return all;
  }

 private:
  std::deque<std::string> texts_;  // the newest first
};

}  // namespace signet
