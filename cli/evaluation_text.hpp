#pragma once

#include <string>

#include "core/base/json.hpp"
#include "core/model/file/model_card.hpp"
#include "core/predict/evaluation/evaluation.hpp"

namespace signet {

/// The results of an evaluation for people, and as JSON (docs/formats.md lists the keys). `answers`
/// judges what `predict` gives, which for a forecast differs from the outputs of the `network`.
std::string evaluation_table(const ModelCard& card, const Evaluation& answers,
                             const Evaluation& network);
std::string evaluation_json(const ModelCard& card, const Evaluation& answers,
                            const Evaluation& network);

/// Such as "3 min".
std::string delay_text(std::int64_t ms);
Json seconds_json(std::optional<std::int64_t> ms);

}  // namespace signet
