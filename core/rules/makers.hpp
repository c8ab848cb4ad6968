// The two sides of each voting rule, for the rows of table.cpp. `dimension` is the number of
// trained parameters, and `matrices` are those of matrices_of().
#pragma once

#include <cstddef>
#include <memory>

#include "core/job/job.hpp"
#include "core/rules/vote_encoder.hpp"
#include "core/rules/vote_rule.hpp"
#include "core/vote/orthogonal.hpp"

namespace signet {

std::unique_ptr<VoteRule> make_majority_rule(const Job& job, std::size_t dimension,
                                             const Matrices& matrices);
std::unique_ptr<VoteRule> make_weighted_rule(const Job& job, std::size_t dimension,
                                             const Matrices& matrices);
std::unique_ptr<VoteRule> make_carry_rule(const Job& job, std::size_t dimension,
                                          const Matrices& matrices);
std::unique_ptr<VoteRule> make_rotated_rule(const Job& job, std::size_t dimension,
                                            const Matrices& matrices);

std::unique_ptr<VoteEncoder> make_gradient_encoder(const Job& job, std::size_t dimension);
/// Votes like the gradient encoder until the terms of a round ask for a carry.
std::unique_ptr<VoteEncoder> make_carry_encoder(const Job& job, std::size_t dimension);
std::unique_ptr<VoteEncoder> make_rotated_encoder(const Job& job, std::size_t dimension);

}  // namespace signet
