#include "core/backbone/plan.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

namespace signet {
namespace plan_detail {

constexpr std::uint64_t kMemoryMax = std::uint64_t{1} << 26;  // floats
constexpr std::uint64_t kOperationsMax = 50'000'000'000;
constexpr std::uint64_t kLine = 16;  // floats

std::uint64_t floats_of(std::uint64_t height, std::uint64_t width, std::uint64_t channels) {
  return (height * width * channels + kLine - 1) / kLine * kLine;
}

/// 0 if the input is smaller than the window.
std::size_t positions(std::size_t size, const WindowAxis& axis, bool rounds_up) {
  const std::size_t padded = size + axis.before + axis.after;
  if (padded < axis.kernel) return 0;
  const std::size_t whole = (padded - axis.kernel) / axis.stride + 1;
  const bool rest = (padded - axis.kernel) % axis.stride != 0;
  // An incomplete window must begin inside the input.
  return whole + (rounds_up && rest && whole * axis.stride < size + axis.before ? 1 : 0);
}

void pad_same(WindowAxis& axis, std::size_t size, SamePadding same) {
  const std::size_t last_start = (std::max<std::size_t>(size, 1) - 1) / axis.stride * axis.stride;
  const std::size_t padding = std::max(last_start + axis.kernel, size) - size;
  axis.before = (padding + (same == SamePadding::Before ? 1 : 0)) / 2;
  axis.after = padding - axis.before;
}

class Planner {
 public:
  Planner(std::vector<BackboneNode> nodes, const MapShape& picture)
      : nodes_(std::move(nodes)), values_(nodes_.size() + 1), uses_(values_.size()) {
    values_[0].shape = picture;
    for (const BackboneNode& node : nodes_)
      for (const std::size_t input : node.inputs) ++uses_[input];
    ++uses_.back();
  }

  Result<BackbonePlan> plan() && {
    for (BackboneNode& node : nodes_) join_gate(node);
    for (std::size_t i = 0; i < nodes_.size(); ++i) join_convolution(i);
    place(0);
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      if (uses_[i + 1] > 0)
        if (auto added = add_step(i); !added) return added.error();
    std::vector<std::size_t> offsets;
    for (const Slot& slot : slots_) {
      offsets.push_back(plan_.scratch_offset);
      plan_.scratch_offset += static_cast<std::size_t>(slot.size);
    }
    plan_.memory = plan_.scratch_offset + static_cast<std::size_t>(scratch_);
    plan_.picture = values_[0];
    for (BackboneStep& step : plan_.steps) {
      for (PlacedMap& input : step.inputs) input.offset = offsets[input.offset];
      step.result.offset = offsets[step.result.offset];
    }
    return std::move(plan_);
  }

 private:
  using Kind = BackboneActivation::Kind;

  struct Slot {
    std::uint64_t size = 0;
    bool is_free = false;
  };

  /// The node of a value that only one node uses, if it is of this kind; else null.
  BackboneNode* sole(std::size_t value, BackboneOp op) {
    return value > 0 && uses_[value] == 1 && nodes_[value - 1].op == op ? &nodes_[value - 1]
                                                                        : nullptr;
  }

  /// x * sigmoid(x) becomes one activation.
  void join_gate(BackboneNode& node) {
    for (std::size_t side = 0; node.op == BackboneOp::Mul && side < 2; ++side) {
      const std::size_t x = node.inputs[1 - side];
      const BackboneNode* gate = sole(node.inputs[side], BackboneOp::Activation);
      if (gate == nullptr || gate->inputs[0] != x) continue;
      const Kind kind = gate->activation.kind;
      if (kind != Kind::Sigmoid && kind != Kind::HardSigmoid) continue;
      --uses_[node.inputs[side]];
      --uses_[x];
      node = *gate;
      node.activation.kind = kind == Kind::Sigmoid ? Kind::Swish : Kind::HardSwish;
    }
  }

  /// An activation takes over the convolution before it.
  void join_convolution(std::size_t i) {
    BackboneNode& node = nodes_[i];
    if (node.op != BackboneOp::Activation || uses_[i + 1] == 0) return;
    BackboneNode* convolution = sole(node.inputs[0], BackboneOp::Conv);
    if (convolution == nullptr || convolution->activation.kind != Kind::None) return;
    --uses_[node.inputs[0]];
    convolution->activation = node.activation;
    node = *convolution;
  }

  /// Until the end of plan(), the offset of a value is the number of its slot.
  void place(std::size_t value) {
    const MapShape& shape = values_[value].shape;
    const std::uint64_t size = floats_of(shape.height, shape.width, shape.channels);
    // The free slot that grows least, and then the smallest.
    auto slot = std::ranges::min_element(slots_, {}, [&](const Slot& each) {
      return std::tuple(!each.is_free, size - std::min(size, each.size), each.size);
    });
    if (slot == slots_.end() || !slot->is_free) slot = slots_.emplace(slots_.end());
    held_ += size - std::min(size, slot->size);
    *slot = {std::max(size, slot->size), false};
    values_[value].offset = static_cast<std::size_t>(slot - slots_.begin());
  }

  Error misfit(const std::string& what, const char* remedy) const {
    const MapShape& picture = values_[0].shape;
    return {ErrorKind::Mismatch, what + " for pictures of " + std::to_string(picture.height) +
                                     " x " + std::to_string(picture.width) + "; " + remedy};
  }

  Result<MapShape> shape_of(BackboneStep& step) const {
    const BackboneNode& node = step.node;
    const auto is_pixel = [](const PlacedMap& map) {
      return map.shape.height == 1 && map.shape.width == 1;
    };
    const bool broadcasts = node.op == BackboneOp::Add || node.op == BackboneOp::Mul;
    if (broadcasts && is_pixel(step.inputs[0])) std::swap(step.inputs[0], step.inputs[1]);
    const MapShape& in = step.inputs[0].shape;
    for (const PlacedMap& other : step.inputs)
      if ((other.shape.height != in.height || other.shape.width != in.width) &&
          !(broadcasts && is_pixel(other)))
        return misfit("has layers whose output sizes do not match",
                      "set model.backbone_input to the size that the network was made for");
    if (node.op == BackboneOp::Mean) return MapShape{1, 1, node.channels};
    const MapShape out{positions(in.height, node.rows, node.rounds_up),
                       positions(in.width, node.columns, node.rounds_up), node.channels};
    if (out.height > 0 && out.width > 0) return out;
    return misfit("has too many layers", "give a larger size in model.backbone_input");
  }

  void count_cost(const BackboneStep& step) {
    const BackboneNode& node = step.node;
    const MapShape &in = step.inputs[0].shape, &out = step.result.shape;
    const std::size_t depth = node.op == BackboneOp::Conv ? in.channels / node.groups : 1;
    plan_.operations += floats_of(in.height, in.width, in.channels) +
                        std::min(kMemoryMax, floats_of(out.height, out.width, out.channels)) *
                            node.rows.kernel * node.columns.kernel * depth;
    if (node.op != BackboneOp::Conv) return;
    const std::size_t height = in.height + node.rows.before + node.rows.after;
    const std::size_t width = in.width + node.columns.before + node.columns.after;
    if (node.groups > 1 || height > in.height || width > in.width)
      scratch_ = std::max(scratch_, floats_of(height, width, depth));
  }

  Status add_step(std::size_t i) {
    BackboneStep step{std::move(nodes_[i])};
    for (const std::size_t input : step.node.inputs) step.inputs.push_back(values_[input]);
    const auto shape = shape_of(step);
    if (!shape) return shape.error();
    values_[i + 1].shape = *shape;
    place(i + 1);
    step.result = values_[i + 1];
    for (const std::size_t input : step.node.inputs)
      if (--uses_[input] == 0) slots_[values_[input].offset].is_free = true;
    count_cost(step);
    plan_.steps.push_back(std::move(step));
    constexpr const char* smaller = "use a smaller network, or a smaller model.backbone_input";
    if (held_ + scratch_ > kMemoryMax) return misfit("needs more than 256 MiB", smaller);
    if (plan_.operations > kOperationsMax)
      return misfit("needs more than 50 billion multiplications", smaller);
    return {};
  }

  std::vector<BackboneNode> nodes_;
  std::vector<PlacedMap> values_;
  std::vector<std::size_t> uses_;  // by nodes that are not planned yet; 0: the value is not needed
  std::vector<Slot> slots_;
  std::uint64_t held_ = 0, scratch_ = 0;  // floats
  BackbonePlan plan_;
};

}  // namespace plan_detail

std::vector<MapShape> fix_padding(BackboneGraph& graph, std::size_t height, std::size_t width) {
  namespace detail = plan_detail;
  std::vector<MapShape> shapes{{height, width}};
  for (BackboneNode& node : graph.nodes) {
    MapShape in{0, 0};
    for (const std::size_t input : node.inputs)  // Add and Mul repeat a single pixel
      in = {std::max(in.height, shapes[input].height), std::max(in.width, shapes[input].width)};
    if (node.same != SamePadding::None) {
      detail::pad_same(node.rows, in.height, node.same);
      detail::pad_same(node.columns, in.width, node.same);
      node.same = SamePadding::None;
      node.rounds_up = false;
    }
    shapes.push_back(node.op == BackboneOp::Mean
                         ? MapShape{1, 1}
                         : MapShape{detail::positions(in.height, node.rows, node.rounds_up),
                                    detail::positions(in.width, node.columns, node.rounds_up)});
  }
  return shapes;
}

Result<BackbonePlan> plan_backbone(const BackboneGraph& graph, std::size_t height,
                                   std::size_t width) {
  BackboneGraph fixed = graph;
  fix_padding(fixed, height, width);
  return plan_detail::Planner(std::move(fixed.nodes), {height, width, graph.channels}).plan();
}

}  // namespace signet
