#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "core/rules/verdict.hpp"
#include "core/signs/sign_vector.hpp"
#include "core/wire/messages.hpp"

namespace signet {

/// An agent as a voting rule sees it.
struct Voter {
  std::string name;
  AgentId id;
  DataSummary data;

  // Its last vote:
  Vote vote;  ///< without the views of signs
  SignVector signs, abstained;
  SignVector opposite;  ///< its reversed signs, if its vote counts reversed
  int weight = 1;       ///< 0: ignored, negative: reversed
  VoteVerdict verdict = VoteVerdict::Counted;

  VerdictCounts verdicts;  ///< of the whole run, since the coordinator started
};

/// Sorted by name, so that no result depends on the order of arrival.
using Voters = std::span<Voter* const>;

}  // namespace signet
