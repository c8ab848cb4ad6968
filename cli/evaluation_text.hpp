#pragma once

#include <string>

#include "core/model/file/model_card.hpp"
#include "core/predict/evaluation/evaluation.hpp"

namespace signet {

/// The results of an evaluation for people, and as JSON (docs/formats.md lists the keys).
std::string evaluation_table(const ModelCard& card, const Evaluation& evaluation);
std::string evaluation_json(const ModelCard& card, const Evaluation& evaluation);

}  // namespace signet
