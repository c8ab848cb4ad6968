#include "coordinator/roster/member.hpp"

#include <utility>

#include "core/base/check.hpp"

namespace signet {

void Member::keep(const Vote& arrived, std::size_t dimension) {
  vote = arrived;
  vote.signs = vote.abstained = {};
  if (arrived.abstention != Abstention::None) {
    vote.overflows = {};
    return;
  }
  if (signs.dimension() != dimension) signs = SignVector(dimension);
  const auto kept = signs.assign(arrived.signs);
  SIGNET_CHECK(kept, "the caller has checked the size");
  abstained = SignVector();
  if (arrived.abstained.empty()) return;
  auto plane = SignVector::from_bytes(arrived.abstained, dimension);
  SIGNET_CHECK(plane, "both planes have one size, the codec checked");
  abstained = std::move(*plane);
}

}  // namespace signet
