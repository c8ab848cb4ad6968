#include "core/backbone/loops.inc"

namespace signet {

extern const BackboneLoops kLoopsAvx2;
const BackboneLoops kLoopsAvx2 = {activate, depthwise, max_pool, average_pool, combine};

}  // namespace signet
