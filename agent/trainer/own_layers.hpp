#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "core/model/spec.hpp"

namespace signet {

/// The parameters of layers with `trainable = "local"`: each board trains its own, beside those
/// that the fleet votes on. Replicas keep the initial values in their place, and are thus equal.
///
/// They move by SGD with momentum, with the gradients that the board computes for its votes.
/// The rate of a step is at most loss / |gradient|^2
/// (Polyak's step size), because the curvature of a layer grows with the number and size of its
/// inputs.
///
/// Memory: d floats, and 2 floats for each own parameter.
class OwnLayers {
 public:
  /// `model` must be valid.
  OwnLayers(const ModelSpec& model, double rate, double momentum);

  /// `parameters` ([dimension]) with the board's own ones, which are initially the same. Valid
  /// until the next call.
  std::span<const float> complete(std::span<const float> parameters);

  /// Takes the gradient of all parameters that the board trains, and returns what the fleet votes
  /// on, at the front of the same memory. The rest changes the own parameters.
  std::span<float> take_gradient(std::span<float> gradient, double loss);

  /// Replaces the own parameters by those in `parameters` ([dimension]).
  void restore(std::span<const float> parameters);
  /// Copies the own parameters to their places. Returns false, without a change, before the
  /// first complete() or restore().
  bool put(std::span<float> parameters) const;

 private:
  /// A contiguous part of the parameters that the board trains.
  struct Run {
    std::size_t offset, place, size;  // among all parameters, and in a gradient
    bool own;
  };
  std::span<float> shared_part(std::span<float> vector) const;
  template <typename Visit>
  void for_each_own(Visit visit) const;

  std::vector<Run> runs_;
  float rate_, momentum_;
  std::vector<float> values_, velocity_;  // of the own parameters; empty before complete()
  std::vector<float> whole_;
};

}  // namespace signet
