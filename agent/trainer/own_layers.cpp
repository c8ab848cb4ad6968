#include "agent/trainer/own_layers.hpp"

#include <algorithm>

#include "core/model/network.hpp"

namespace signet {

OwnLayers::OwnLayers(const ModelSpec& model, double rate, double momentum)
    : rate_(static_cast<float>(rate)), momentum_(static_cast<float>(momentum)) {
  const FrozenPart for_fleet = frozen_part(model), for_board = frozen_part(board_model(model));
  const auto network = Network::create(model);
  SIGNET_CHECK(network, "the model is valid");
  const std::size_t dimension = network->dimension();
  // What the fleet trains is a part of what the board trains.
  std::vector<Run> shared;
  for_fleet.for_each_trained(dimension, [&](std::size_t offset, std::size_t, std::size_t size) {
    shared.push_back({offset, 0, size, false});
  });
  auto next = shared.begin();
  for_board.for_each_trained(
      dimension, [&](std::size_t offset, std::size_t place, std::size_t size) {
        std::size_t at = offset;
        const auto add = [&](std::size_t end, bool own) {
          if (end > at) runs_.push_back({at, place + at - offset, end - at, own});
          at = end;
        };
        for (; next != shared.end() && next->offset < offset + size; ++next) {
          add(next->offset, true);
          add(next->offset + next->size, false);
        }
        add(offset + size, true);
      });
}

template <typename Visit>
void OwnLayers::for_each_own(Visit visit) const {
  std::size_t first = 0;
  for (const Run& run : runs_) {
    if (!run.own) continue;
    visit(run, first);
    first += run.size;
  }
}

std::span<const float> OwnLayers::complete(std::span<const float> parameters) {
  if (values_.empty()) restore(parameters);
  whole_.assign(parameters.begin(), parameters.end());
  put(whole_);
  return whole_;
}

void OwnLayers::restore(std::span<const float> parameters) {
  values_.clear();
  for_each_own([&](const Run& run, std::size_t) {
    const auto from = parameters.subspan(run.offset, run.size);
    values_.insert(values_.end(), from.begin(), from.end());
  });
  velocity_.assign(values_.size(), 0.0F);
}

bool OwnLayers::put(std::span<float> parameters) const {
  if (values_.empty()) return false;
  for_each_own([&](const Run& run, std::size_t first) {
    std::copy_n(values_.data() + first, run.size, parameters.data() + run.offset);
  });
  return true;
}

std::span<float> OwnLayers::take_gradient(std::span<float> gradient, double loss) {
  double squares = 0;
  for_each_own([&](const Run& run, std::size_t) {
    for (const double value : gradient.subspan(run.place, run.size)) squares += value * value;
  });
  const float rate = double{rate_} * squares > loss ? static_cast<float>(loss / squares) : rate_;
  for_each_own([&](const Run& run, std::size_t first) {
    for (std::size_t i = 0; i < run.size; ++i) {
      float& velocity = velocity_[first + i];
      velocity = momentum_ * velocity + rate * gradient[run.place + i];
      values_[first + i] -= velocity;
    }
  });
  return shared_part(gradient);
}

std::span<float> OwnLayers::shared_part(std::span<float> vector) const {
  std::size_t to = 0;
  for (const Run& run : runs_) {
    if (run.own) continue;
    std::copy_n(vector.data() + run.place, run.size, vector.data() + to);
    to += run.size;
  }
  return vector.first(to);
}

}  // namespace signet
