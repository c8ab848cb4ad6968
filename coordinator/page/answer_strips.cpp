#include "coordinator/page/answer_strips.hpp"

#include <algorithm>

namespace signet {

namespace {

template <typename T>
void keep_every_second(std::vector<T>& samples) {
  // Keeps the second sample of each pair. As samples are sums, it covers both.
  for (std::size_t i = 0; 2 * i + 1 < samples.size(); ++i) samples[i] = samples[2 * i + 1];
  samples.resize(samples.size() / 2);
}

}  // namespace

void StripSampler::halve() {
  keep_every_second(strips_.rounds);
  for (auto& [name, counts] : strips_.boards) keep_every_second(counts);
  strips_.every *= 2;
}

void StripSampler::sample(Instant now, const Roster& roster, std::uint64_t rounds) {
  if (strips_.rounds.size() == kSamplesMax) halve();
  strips_.rounds.push_back(rounds);
  const std::size_t samples = strips_.rounds.size();
  for (const auto& [name, member] : roster.members()) {
    auto found = strips_.boards.find(name);
    if (found == strips_.boards.end()) {
      if (strips_.boards.size() == kBoardsMax) continue;
      found = strips_.boards.try_emplace(name).first;
    }
    // Zeros for the time before the board joined.
    found->second.resize(samples - 1, AnswerCounts{});
    found->second.push_back({static_cast<std::uint32_t>(member.statistics.votes()),
                             static_cast<std::uint32_t>(member.statistics.abstentions()),
                             static_cast<std::uint32_t>(member.statistics.late())});
  }
  // The board was renamed, or removed from the roster.
  std::erase_if(strips_.boards, [samples](const auto& one) { return one.second.size() < samples; });
  next_ = now + strips_.every;
  published_ = std::make_shared<const AnswerStrips>(strips_);
}

}  // namespace signet
