#include "core/model/products/kernel.inc"

namespace signet {

extern const ProductLevel kProductsAvx512;
const ProductLevel kProductsAvx512 = {kName, available, kLanes, kWidth, multiply, sum_terms};

}  // namespace signet
