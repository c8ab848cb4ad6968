#pragma once

#include <cstddef>
#include <vector>

#include "core/sound/log_mel.hpp"

namespace signet {

/// The shape of a clip's features as a model receives them: [bands, 1, frames].
inline std::vector<std::size_t> sound_shape(const SoundSpec& spec) {
  return {spec.bands, 1, frames_of(spec).frames};
}

}  // namespace signet
