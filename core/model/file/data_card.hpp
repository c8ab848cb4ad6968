#pragma once

#include <string>

#include "core/data/settings/spec.hpp"
#include "core/model/file/card_reader.hpp"
#include "core/model/file/safetensors.hpp"

namespace signet {

/// The value of "data_format", which programs refuse if they lack one of the keys, or the job
/// version `version_min`.
std::string format_in_model(const DataSpec& data, int version_min);

/// Adds the other keys of data_keys(), if they are set. The backbone's file is a tensor.
void add_data_settings(Metadata& metadata, DataSpec data);

/// Reads what both functions write.
void read_data_settings(CardReader& reader, DataSpec& data);

}  // namespace signet
