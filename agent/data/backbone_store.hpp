#pragma once

#include "core/data/settings/media_spec.hpp"

namespace signet {

/// Keeps a job's backbone in data_file_folder(), so that it is fetched once. If `media` has its
/// bytes, they replace earlier backbones; a failure is logged. Otherwise `media` gets the stored
/// bytes. Returns false if there are none with its digest.
bool keep_backbone(MediaSpec& media);

}  // namespace signet
