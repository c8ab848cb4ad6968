#include "core/backbone/loops.inc"

namespace signet {

extern const BackboneLoops kLoopsBaseline;
const BackboneLoops kLoopsBaseline = {activate, depthwise, max_pool, average_pool, combine};

}  // namespace signet
