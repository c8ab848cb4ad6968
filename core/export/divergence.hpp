#pragma once

#include "core/model/file/trained_model.hpp"

namespace signet {

/// True if the outputs for ordinary inputs are not finite, or far beyond any target. Signs move
/// parameters by bounded steps, so that these stay finite when training diverges. Needs no data,
/// and takes as long as two predictions. Always false for an external model.
bool has_diverged(const ModelView& model);

}  // namespace signet
