#include "cli/init/networks.hpp"

#include <algorithm>
#include <string>

#include <fmt/format.h>

namespace signet {
namespace networks_detail {

std::string dense(std::size_t units) {
  return fmt::format(R"({{ type = "dense", units = {} }})", units);
}

std::string hidden(std::size_t units) {
  return dense(units) + R"(, { type = "relu" })";
}

/// A convolution that keeps the size, and a maximum over `pool` places.
std::string convolution(const char* type, std::size_t channels, std::size_t kernel,
                        const char* pool_type, std::size_t pool, const char* more = "") {
  return fmt::format(R"({{ type = "{}", channels = {}, kernel = {}, padding = {}{} }}, )"
                     R"({{ type = "relu" }}, {{ type = "{}", kernel = {} }})",
                     type, channels, kernel, kernel / 2, more, pool_type, pool);
}

constexpr const char* kFlattenAndDrop = R"({ type = "flatten" }, { type = "dropout", rate = 0.2 })";

}  // namespace networks_detail

LayerLines dense_network() {
  return {networks_detail::hidden(64), networks_detail::hidden(32)};
}

LayerLines curve_network() {
  return {networks_detail::hidden(128), networks_detail::hidden(64)};
}

LayerLines classifier_network(std::size_t inputs) {
  using networks_detail::hidden;

  if (inputs > kRampedMax) return dense_network();
  if (inputs > kFewInputs) return {R"({ type = "ramps", count = 4 })", hidden(64), hidden(32)};
  const std::string dropout = R"(, { type = "dropout", rate = 0.1 })";
  return {R"({ type = "ramps", count = 6 })", hidden(64) + dropout, hidden(32) + dropout};
}

LayerLines autoencoder(std::size_t inputs) {
  using namespace networks_detail;
  const std::size_t wide = inputs > 32 ? 64 : 32;
  return {hidden(wide), dense(std::clamp<std::size_t>(inputs / 3, 1, 8)), hidden(wide)};
}

LayerLines series_network(std::size_t length) {
  using namespace networks_detail;
  // The last maximum can span at most 1024 places.
  const std::size_t pool = length > 4096 ? 8 : 2;
  return {convolution("conv1d", 32, 5, "max_pool1d", pool),
          convolution("conv1d", 48, 5, "max_pool1d", pool),
          convolution("conv1d", 64, 3, "max_pool1d", length / pool / pool), kFlattenAndDrop};
}

LayerLines picture_network() {
  using namespace networks_detail;
  return {convolution("conv2d", 16, 3, "max_pool", 2, ", stride = 2"),
          convolution("conv2d", 32, 3, "max_pool", 2),
          convolution("conv2d", 64, 3, "average_pool", kPictureSide / 8), kFlattenAndDrop};
}

LayerLines backbone_head() {
  return {R"({ type = "dropout", rate = 0.2 })", networks_detail::hidden(100)};
}

}  // namespace signet
