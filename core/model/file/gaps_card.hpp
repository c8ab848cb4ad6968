#pragma once

#include "core/model/file/card_reader.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// Adds the keys that say when a column is dead.
void add_usual_gaps(Metadata& metadata, const ModelCard& card);

/// Reads that key, or gives an earlier file the gaps with which it answers as it always did. The
/// rest of the card must have been read and checked.
void read_usual_gaps(CardReader& reader, ModelCard& card);

}  // namespace signet
