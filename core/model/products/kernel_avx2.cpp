#include "core/model/products/kernel.inc"

namespace signet {

extern const ProductLevel kProductsAvx2;
const ProductLevel kProductsAvx2 = {kName, available, kLanes, kWidth, multiply, sum_terms};

}  // namespace signet
