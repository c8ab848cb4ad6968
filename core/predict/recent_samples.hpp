#pragma once

#include <cstddef>
#include <deque>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "core/input/stream.hpp"

namespace signet {

/// Keeps the last samples of each group of a stream.
class RecentSamples {
 public:
  struct Sample {
    std::string file;
    std::vector<float> features;
    SamplePlace place;
  };

  explicit RecentSamples(std::size_t count) : count_(count) {}

  void add(const std::string& file, std::span<const float> features,
           std::span<const SamplePlace> places) {
    const std::size_t width = features.size() / places.size();
    for (std::size_t i = 0; i < places.size(); ++i) {
      std::deque<Sample>& samples = groups_[places[i].group];
      const auto own = features.subspan(i * width, width);
      samples.push_back({file, {own.begin(), own.end()}, places[i]});
      if (samples.size() > count_) samples.pop_front();
    }
  }

  const std::map<std::string, std::deque<Sample>>& groups() const { return groups_; }

 private:
  std::size_t count_;
  std::map<std::string, std::deque<Sample>> groups_;
};

}  // namespace signet
