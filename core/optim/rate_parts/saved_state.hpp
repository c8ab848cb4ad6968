#pragma once

#include "core/optim/rate_controller.hpp"

namespace signet {

inline Error wrong_rate_state() {
  return {ErrorKind::Corrupt,
          "cannot resume the run: the saved learning-rate state has the wrong size"};
}

/// Rates that depend only on the number of the round have no state.
class StatelessRate : public RateController {
 public:
  Bytes state() const final { return {}; }
  Status restore(ByteView state) final {
    if (!state.empty()) return wrong_rate_state();
    return {};
  }
};

}  // namespace signet
