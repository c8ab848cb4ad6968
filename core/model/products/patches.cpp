#include "core/model/products/patches.hpp"

#include <algorithm>
#include <cstring>

namespace signet {
namespace {

/// Copies `count` columns of a panel, of window positions in one row. Count is the same number if
/// the compiler is to know it, else 0.
template <std::size_t Count>
void copy_columns(const float* corner, std::span<const std::uint32_t> offsets, std::size_t count,
                  std::size_t width, float* panel) {
  for (const std::uint32_t offset : offsets) {
    if constexpr (Count > 0) {
      std::memcpy(panel, corner + offset, Count * sizeof(float));
    } else {
      for (std::size_t i = 0; i < count; ++i) panel[i] = corner[offset + i];
    }
    panel += width;
  }
}

void copy_columns_apart(const float* corner, std::span<const std::uint32_t> offsets,
                        std::size_t count, std::size_t stride, std::size_t width, float* panel) {
  for (const std::uint32_t offset : offsets) {
    for (std::size_t i = 0; i < count; ++i) panel[i] = corner[offset + i * stride];
    panel += width;
  }
}

void add_run(const float* __restrict from, float* __restrict to, std::size_t count) {
  std::size_t i = 0;
  for (; i + 8 <= count; i += 8) {
    for (std::size_t lane = 0; lane < 8; ++lane) to[i + lane] += from[i + lane];
  }
  for (; i < count; ++i) to[i] += from[i];
}

}  // namespace

std::vector<std::uint32_t> patch_offsets(const Window& window) {
  std::vector<std::uint32_t> offsets;
  for (std::size_t channel = 0; channel < window.channels; ++channel)
    for (std::size_t ky = 0; ky < window.kernel.height; ++ky)
      for (std::size_t kx = 0; kx < window.kernel.width; ++kx)
        offsets.push_back(
            static_cast<std::uint32_t>((channel * window.height + ky) * window.width + kx));
  return offsets;
}

void pack_patches(const Window& window, std::span<const std::uint32_t> offsets, const float* image,
                  std::size_t first_row, std::size_t rows, std::size_t width, float* panels) {
  const std::size_t stride = window.stride.width;
  std::size_t column = 0;
  for (std::size_t row = 0; row < rows; ++row) {
    const float* from = image + (first_row + row) * window.stride.height * window.width;
    for (std::size_t x = 0, count = 0; x < window.out_width; x += count, column += count) {
      const std::size_t place = column % width;
      count = std::min(window.out_width - x, width - place);
      const float* corner = from + x * stride;
      float* panel = panels + (column - place) * offsets.size() + place;
      if (stride != 1) {
        copy_columns_apart(corner, offsets, count, stride, width, panel);
      } else if (count == 16) {
        copy_columns<16>(corner, offsets, count, width, panel);
      } else if (count == 8) {
        copy_columns<8>(corner, offsets, count, width, panel);
      } else if (count == 4) {
        copy_columns<4>(corner, offsets, count, width, panel);
      } else {
        copy_columns<0>(corner, offsets, count, width, panel);
      }
    }
  }
}

void scatter_patches(const Window& window, const float* patches, std::size_t first_row,
                     std::size_t rows, float* image) {
  const std::size_t stride = window.stride.width, width = window.width, run = window.out_width;
  const std::size_t down = window.stride.height;
  for (std::size_t channel = 0; channel < window.channels; ++channel) {
    float* plane = image + channel * window.height * width;
    // ky is the inner loop: successive kx write to overlapping memory, and a load that overlaps a
    // pending store has to wait for it.
    for (std::size_t kx = 0; kx < window.kernel.width; ++kx) {
      for (std::size_t ky = 0; ky < window.kernel.height; ++ky) {
        const std::size_t patch_row =
            (channel * window.kernel.height + ky) * window.kernel.width + kx;
        const float* from = patches + patch_row * rows * run;
        float* to = plane + (first_row * down + ky) * width + kx;
        for (std::size_t row = 0; row < rows; ++row, from += run, to += down * width) {
          if (stride == 1) {
            add_run(from, to, run);
          } else {
            for (std::size_t x = 0; x < run; ++x) to[x * stride] += from[x];
          }
        }
      }
    }
  }
}

}  // namespace signet
