#include "core/model/products/kernel.inc"

namespace signet {

extern const ProductLevel kProductsBaseline;
const ProductLevel kProductsBaseline = {kName, available, kLanes, kWidth, multiply, sum_terms};

}  // namespace signet
