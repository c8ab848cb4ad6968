#include "core/model/products/products.inc"

namespace signet {

extern const ProductLevel kProductsAvx512;
const ProductLevel kProductsAvx512 = {kName, available, kWidth, multiply, add_terms};

}  // namespace signet
