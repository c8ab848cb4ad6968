#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

#include "core/base/check.hpp"
#include "core/base/result.hpp"
#include "core/data/batch.hpp"
#include "core/model/network.hpp"
#include "core/optim/sign_statistics.hpp"

namespace signet {

/// Memory for computing the gradient of one micro-batch: the network with its scratch, the batch,
/// and the gradient, if a caller needs all of it at once. Includes the layers that the board trains
/// for itself.
///
/// Memory: the batch, the scratch of the network (see network.hpp), and d floats for the gradient.
struct GradientSpace {
  /// The model must be valid, as checked by Network::create().
  explicit GradientSpace(const ModelSpec& checked) : GradientSpace(make(checked)) {}

  Network network;
  Batch batch;
  double loss = 0;

  /// [trained_count]
  std::span<float> gradient() {
    gradient_.resize(network.trained_count());
    return gradient_;
  }

 protected:
  explicit GradientSpace(Network made) : network(std::move(made)) {}

 private:
  std::vector<float> gradient_;  // empty until it is needed

  static Network make(const ModelSpec& checked) {
    auto made = Network::create(board_model(checked));
    SIGNET_CHECK(made, "the model was checked before");
    return std::move(*made);
  }
};

/// Memory for a vote that is not needed afterwards: one GradientSpace per thread, and the
/// statistics of micro-batches. The agents of a simulation share one per thread.
///
/// Memory: a GradientSpace for each thread, and 5 d bytes. A single thread needs no gradient,
/// unless the smoothness is measured. d floats more for votes with local steps, noise or error
/// feedback, or if a part of the model is frozen.
struct Workspace : GradientSpace {
  /// Fails like Network::create().
  static Result<Workspace> create(const ModelSpec& spec) {
    auto made = Network::create(board_model(spec));
    if (!made) return made.error();
    return Workspace(std::move(*made));
  }

  /// The space of thread `index`; see grow().
  GradientSpace& of_thread(std::size_t index) { return index == 0 ? *this : others[index - 1]; }
  /// Makes room for so many threads.
  void grow(std::size_t threads, const ModelSpec& spec) {
    while (others.size() + 1 < threads)
      others.emplace_back(spec).batch.class_offsets = batch.class_offsets;
  }
  /// For the gradients of all threads; see BatchView::class_offsets.
  void use_class_offsets(const std::vector<float>& offsets) {
    batch.class_offsets = offsets;
    for (GradientSpace& other : others) other.batch.class_offsets = offsets;
  }

  SignStatistics statistics;
  std::vector<float> change;          ///< the vector to vote on, if it needs its own memory
  std::vector<GradientSpace> others;  ///< of the threads beyond the first

 private:
  explicit Workspace(Network made)
      : GradientSpace(std::move(made)), statistics(network.trained_count()) {}
};

}  // namespace signet
