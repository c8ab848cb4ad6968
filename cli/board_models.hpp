// The models of the boards, for `signet models` and `signet start --wait`.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "cli/asking.hpp"
#include "coordinator/control/model_answers.hpp"

namespace signet {

/// Asks for all boards. Fails like CoordinatorLink::ask() and read_models().
Result<std::vector<BoardModelsAnswer>> ask_for_models(const CoordinatorLink& coordinator);

/// A line for each job and board, followed by the reasons for all that need attention.
std::string models_table(std::span<const BoardModelsAnswer> boards, const TextLayout& layout);

/// A line for each state that the offer of run `id` has reached, with its boards.
std::string offer_summary(std::span<const BoardModelsAnswer> boards, const std::string& id);

}  // namespace signet
