#pragma once

#include <cstddef>
#include <string>
#include <vector>

namespace signet::plot {

struct Range {
  double low = 0, high = 0;
  std::size_t outside = 0;  ///< the number of values that it leaves out
};

/// The range of the values that are not NaN. It leaves out those that are further from the middle
/// 98 % than five times their spread, because one wrong reading would flatten all others.
Range usual_range(std::vector<double> values);

struct Tick {
  double value = 0;
  std::string text;
  std::string below = {};  ///< a second line
};

/// `low` is less than `high`.
struct Axis {
  double low = 0, high = 1;
  std::string title;
  std::vector<Tick> ticks = {};
};

// The ranges must be finite, and may be a single value.

/// The range with a small margin, except at a lower end of 0.
Axis number_axis(Range range, std::string title);
/// For whole numbers, without a margin.
Axis count_axis(Range range, std::string title);
/// For values that are logarithms to base ten.
Axis logarithmic_axis(Range range, std::string title);
/// For milliseconds. The title gets the unit of the ticks.
Axis duration_axis(Range range, const std::string& title);
/// For milliseconds since 1970. The ticks show the clock that is `offset_ms` ahead of UTC.
Axis date_axis(Range range, double offset_ms, std::string title);

}  // namespace signet::plot
