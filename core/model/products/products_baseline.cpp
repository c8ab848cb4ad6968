#include "core/model/products/products.inc"

namespace signet {

extern const ProductLevel kProductsBaseline;
const ProductLevel kProductsBaseline = {kName, available, kWidth, multiply, add_terms};

}  // namespace signet
