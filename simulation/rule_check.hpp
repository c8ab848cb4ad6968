#pragma once

#include <algorithm>
#include <array>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/job/job.hpp"
#include "core/model/external_tensors.hpp"
#include "core/optim/rate_controller.hpp"
#include "core/rules/voter.hpp"

namespace signet {

/// A round as a coordinator has closed it.
struct CheckedRound {
  RoundId round;
  Voters voters;  ///< with the weights of RuleCheck::weight(), or all with 1 if these are all 0
  bool step = false;
  const SignVector *signs = nullptr, *ties = nullptr;
  const SignVector* previous = nullptr;  ///< signs of the round before; null if unknown
  /// Reports a fault. The text follows the name of the round.
  std::function<void(const std::string&)> complain;
  /// The majority and the carry are checked in one of so many groups of 64 coordinates, which
  /// change from round to round.
  std::size_t group_step = 1;

  /// Weighted votes for +1 minus those for -1, for each coordinate.
  std::vector<int> sums() const;
  /// The first coordinate of the checked groups for which is_right(coordinate, sum) is false.
  template <typename IsRight>
  std::optional<std::size_t> first_wrong(IsRight is_right) const {
    for (auto group = static_cast<std::size_t>(round.value % group_step);
         group < signs->words().size(); group += group_step) {
      const std::array<int, 64> of_group = sums_of(group);
      for (std::size_t i = 64 * group; i < std::min(64 * group + 64, signs->dimension()); ++i)
        if (!is_right(i, of_group[i % 64])) return i;
    }
    return std::nullopt;
  }

 private:
  std::array<int, 64> sums_of(std::size_t group) const;
};

/// The definition of a voting rule in its simplest form, without the kernels. The simulation's
/// referee and the tests compare a VoteRule with it.
class RuleCheck {
 public:
  virtual ~RuleCheck() = default;
  virtual std::unique_ptr<RuleCheck> clone() const = 0;

  /// The weight of a vote in the open round.
  virtual int weight(const Voter& /*voter*/) const { return 1; }
  /// Sets the weights of all votes of the open round.
  virtual void weigh(Voters voters) const {
    for (Voter* voter : voters) voter->weight = weight(*voter);
  }
  /// RoundStatistics::mismatches of the open round, whose `voters` are weighed.
  virtual std::optional<Mismatches> mismatches(RoundId /*round*/, Voters /*voters*/) const {
    return std::nullopt;
  }
  /// RoundStatistics::carried and switching of the open round.
  virtual bool carries() const { return false; }
  virtual bool switches() const { return false; }
  /// Checks the outcome and the VoteRule::state() after it, and goes on to the next round. Returns
  /// the part of `state` that is not the rule's.
  virtual ByteView check(const CheckedRound& closed, ByteView state) = 0;
};

/// The check of make_vote_rule() with the same arguments.
std::unique_ptr<RuleCheck> make_rule_check(const Job& job, std::size_t dimension,
                                           const SharedTensors& tensors = {});

}  // namespace signet
