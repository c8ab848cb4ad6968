#pragma once

#include "core/base/result.hpp"
#include "core/data/spec.hpp"
#include "core/model/file/safetensors.hpp"

namespace signet {

/// Adds the keys "sound" and "backbone" where they apply. The backbone's file is a tensor.
void add_media(Metadata& metadata, const DataSpec& data);

/// Reads these keys into data.media; data.format must be set. Fails with Malformed.
Status read_media(const Metadata& metadata, DataSpec& data);

}  // namespace signet
