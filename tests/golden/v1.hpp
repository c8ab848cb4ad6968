#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "coordinator/store/store.hpp"
#include "tests/support/sign_patterns.hpp"

namespace signet::test::v1 {

// What the files of tests/golden/v1 say. Nothing here changes any more: a release wrote them.

inline constexpr std::size_t kDimension = 100;
inline constexpr RunId kRun{0x1122334455667788};

// The state file: two agents, seven rounds with snapshots before rounds 3 and 6, one evaluation.

inline constexpr std::uint64_t kRounds = 7;
inline constexpr std::uint64_t kSnapshots[] = {3, 6};
inline const std::vector<StoredAgent> kAgents{{"ada", AgentId{1}, 100}, {"bob", AgentId{2}, 250}};
inline constexpr Evaluated kEvaluation{RoundId{5}, {0.75, 0.5}};

inline StoredRound round(std::uint64_t number) {
  StoredRound stored;
  stored.round = RoundId{number};
  stored.rate = 0.125F * static_cast<float>(number + 1);
  stored.digest = 0x1000 + number;
  stored.signs = to_bytes(random_signs(kDimension, 10 + number).bytes());
  if (number % 2 == 0) stored.ties = to_bytes(random_signs(kDimension, 20 + number).bytes());
  stored.controller = Bytes(8, std::byte{0x11});
  stored.train_loss = 2.0 / static_cast<double>(number + 1);
  stored.elapsed_s = 0.5 * static_cast<double>(number);
  stored.voters = 2;
  stored.refused = static_cast<std::uint32_t>(number);
  stored.agents = {"ada", "bob"};
  return stored;
}

inline std::vector<float> parameters(std::uint64_t next_round) {
  std::vector<float> x(kDimension);
  Rng rng(next_round);
  for (float& value : x) value = rng.uniform();
  return x;
}

}  // namespace signet::test::v1
