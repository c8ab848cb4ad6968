#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <vector>

#include "simulation/pool.hpp"

namespace signet {

/// Computes vectors in parallel and processes them in order, so that a sum of floats has the same
/// bits for any number of threads. Memory: 4 d floats per thread.
class OrderedVectors {
 public:
  /// Computes `vector` ([dimension]) for `item`.
  using Make = std::function<void(std::size_t item, std::size_t worker, std::span<float> vector)>;
  /// Processes coordinates [first, first + part.size()) of the vector of `item`. Calls for the same
  /// coordinates are in the order of the items; others may run in parallel.
  using Take =
      std::function<void(std::size_t item, std::size_t first, std::span<const float> part)>;

  /// `pool` must outlive the object.
  OrderedVectors(Pool& pool, std::size_t dimension);

  void run(std::size_t items, const Make& make, const Take& take);

 private:
  Pool& pool_;
  std::size_t dimension_;
  std::vector<std::vector<float>> slots_;
};

}  // namespace signet
