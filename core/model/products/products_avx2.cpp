#include "core/model/products/products.inc"

namespace signet {

extern const ProductLevel kProductsAvx2;
const ProductLevel kProductsAvx2 = {kName, available, kWidth, multiply, add_terms};

}  // namespace signet
