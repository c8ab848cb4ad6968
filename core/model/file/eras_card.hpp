#pragma once

#include "core/model/file/card_reader.hpp"
#include "core/model/file/model_card.hpp"

namespace signet {

/// Adds the key `eras` if the card has any.
void add_eras(Metadata& metadata, const ModelCard& card);

/// A file without the key has one era.
void read_eras(CardReader& reader, ModelCard& card);

}  // namespace signet
