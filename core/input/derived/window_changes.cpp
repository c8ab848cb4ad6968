#include "core/input/derived/window_changes.hpp"

#include <cmath>

#include "core/base/check.hpp"

namespace signet {

WindowChanges::WindowChanges(const DataSpec& spec, const std::vector<std::string>& columns) {
  const std::vector<ChangeInput> inputs = change_inputs(spec, columns);
  for (std::size_t i = 0; i < inputs.size(); ++i) {
    const ChangeInput& input = inputs[i];
    const std::size_t last = columns.size() - input.column;
    if (i < columns.size() && has_no_level(spec, columns[input.column])) {
      without_level_.push_back(i);
    } else if (computes(input)) {
      (input.is_last() ? levels_ : changes_)
          .push_back({i, last, last + input.rows_back * columns.size()});
    }
  }
  if (changes_.empty()) return;
  first_change_ = changes_.front().place;
  SIGNET_CHECK(changes_.back().place + 1 == first_change_ + changes_.size(), "contiguous changes");
}

void WindowChanges::fill(std::span<const float> rows, std::span<float> inputs) const {
  const auto finite = [](float value) { return std::isinf(value) ? NAN : value; };
  const std::size_t end = rows.size();
  for (const std::size_t place : without_level_) inputs[place] = 0;
  for (const Input& one : levels_) inputs[one.place] = finite(rows[end - one.last]);
  const std::span changes = inputs.subspan(first_change_, changes_.size());
  for (std::size_t i = 0; i < changes.size(); ++i) {
    const Input& one = changes_[i];
    changes[i] = one.earlier <= end ? rows[end - one.earlier] - rows[end - one.last] : NAN;
  }
  // A loop of its own is vectorised.
  for (float& change : changes) change = finite(change);
}

}  // namespace signet
