#pragma once

#include <string>

#include "core/input/known_table.hpp"
#include "core/input/stream.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// Names the known inputs that the forecast at `place` lacks, with the reason and the remedy.
/// `table` is null without a file.
std::string lacking_known_text(const ModelCard& card, const KnownTable* table,
                               const SamplePlace& place);

}  // namespace signet
