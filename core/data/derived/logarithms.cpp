#include "core/data/derived/logarithms.hpp"

#include <algorithm>
#include <cmath>

#include "core/data/names.hpp"

namespace signet {

float signed_log(float value) {
  return std::copysign(std::log1p(std::abs(value)), value);
}

float signed_exp(float logarithm) {
  return std::copysign(std::expm1(std::abs(logarithm)), logarithm);
}

std::vector<std::size_t> logarithm_places(const TableSpec& table,
                                          std::vector<std::string> columns) {
  spell_as(table.logarithms, columns);
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < columns.size(); ++i)
    if (std::ranges::count(table.logarithms, columns[i]) > 0) places.push_back(i);
  return places;
}

void take_logarithms(std::span<const std::size_t> places, std::size_t width,
                     std::span<float> samples) {
  for (const std::size_t place : places)
    for (std::size_t i = place; i < samples.size(); i += width) samples[i] = signed_log(samples[i]);
}

}  // namespace signet
