#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "core/base/result.hpp"

namespace signet {

/// What an agent that lies sends in place of its vote, or of the change of its parameters in a
/// method with local steps. Its loss and statistics stay true.
enum class LieKind {
  Flip,      ///< its own vote or change, reversed
  Random,    ///< random signs, different in each round; noise of the size of its change
  Constant,  ///< +1 for all coordinates; the mean absolute value of its change
  Collude,   ///< all liars send the reversed vote or change of the first one
  Bias,      ///< as many +1 as the checks of votes allow; a hundred times the change of Constant
  Reverse,   ///< like Flip, but votes with a carry keep the pattern that they are checked for
  Boast,  ///< its own vote; but it says that the model gets all of its held-out samples right, and
          ///< that they are a thousand times as many
};

/// Number of agents that lie, and how.
struct LiarSpec {
  double share = 0;  ///< of the agents, in [0, 1], rounded down; the last agents lie
  LieKind kind = LieKind::Flip;

  bool operator==(const LiarSpec&) const = default;
};

/// Reads "0.33:flip"; kinds are flip, random, constant, collude, bias, reverse and boast.
/// Fails with Malformed: what was given and what is allowed.
Result<LiarSpec> parse_liars(std::string_view text);
std::string to_text(const LiarSpec& spec);
/// How many of `agents` lie.
std::size_t count_liars(const LiarSpec& spec, std::size_t agents);

}  // namespace signet
