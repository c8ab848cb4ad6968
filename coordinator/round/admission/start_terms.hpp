#pragma once

#include <string>
#include <vector>

#include "core/base/machine_events.hpp"
#include "core/data/summary.hpp"

namespace signet {

/// What the layers of a starting model expect of their inputs, and what their outputs mean. A run
/// keeps it, so that its x_0 predicts what that model predicted.
struct StartTerms {
  /// Names, means and deviations are those of the file; each list may be empty.
  Normalisation of_file;
  bool keeps_order = false;   ///< the first layer is that of the file
  bool keeps_scales = false;  ///< of the inputs
  /// For each target of the run: whether it has the scale in `of_file`, which is in the run's
  /// order.
  std::vector<bool> keeps_target = {};
  /// Each board subtracts its own level, so the fleet's mean may move without harm.
  bool has_levels = false;
};

/// Changes the normalisation that follows from the data of a run. Columns with a name of the file
/// get their position and scale there. Gathered classes get their position, too; new ones take the
/// free outputs, and then those of classes that no longer occur. `outputs` is their limit. Returns
/// lines for the log.
std::vector<Note> keep_start_terms(const StartTerms& start, std::size_t outputs,
                                   Normalisation& run);

/// Says which scale of the starting model is over ten times too large or too small for the run's
/// data, or so far from their mean; "" if there is none. A column without values has a huge scale.
std::string moved_scale(const StartTerms& start, Normalisation of_data);

/// For each place, the index of the name in `names` that goes there: names of `earlier` keep their
/// place, and the others fill the rest in order. Both lists have the same length.
std::vector<std::size_t> order_like(const std::vector<std::string>& earlier,
                                    const std::vector<std::string>& names);

}  // namespace signet
