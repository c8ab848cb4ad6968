#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/model/layers/window.hpp"

namespace signet {

/// Positions of a patch's elements (channel, ky, kx) in the image, relative to its first one.
std::vector<std::uint32_t> patch_offsets(const Window& window);

/// Copies the input of each window position to a column of a matrix [patch_size, rows * out_width],
/// for `rows` rows of positions from `first_row` on. A convolution is then one matrix product
/// ("im2col"; Chellapilla, Puri and Simard, "High performance convolutional neural networks for
/// document processing", 2006). The matrix is stored in panels of `width` columns, see
/// ProductLevel.
void pack_patches(const Window& window, std::span<const std::uint32_t> offsets, const float* image,
                  std::size_t first_row, std::size_t rows, std::size_t width, float* panels);

/// The adjoint: adds each value of `patches` ([patch_size, rows * out_width], row by row) to its
/// original position in `image`.
void scatter_patches(const Window& window, const float* patches, std::size_t first_row,
                     std::size_t rows, float* image);

}  // namespace signet
