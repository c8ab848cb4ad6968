#include "core/model/products/kernel.inc"

namespace signet {

extern const ProductLevel kProductsAvx512;
const ProductLevel kProductsAvx512 = {kName, available, kLanes, kWidth, multiply, add_terms};

}  // namespace signet
