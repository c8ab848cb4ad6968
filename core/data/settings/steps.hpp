#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.hpp"
#include "core/data/settings/spec.hpp"

namespace signet {

// The steps of a forecast (data.ahead): milliseconds, or rows if SeriesSpec::ahead_rows is set. A
// forecast of several steps is a curve.

/// Two days in five minutes.
inline constexpr std::size_t kCurveStepsMax = 576;

/// True if the text is meant as a range or a list.
bool names_several_steps(std::string_view text);

/// Sets the steps from a range such as "1h..24h", whose distance is its first value, from
/// "12h..36h/1h" or from a list such as "1h,6h". Numbers without a unit are rows. Fails with
/// Malformed and a message that follows the name of a key or option.
Status read_steps(std::string_view text, SeriesSpec& series);
/// The shortest text for read_steps().
std::string steps_text(const SeriesSpec& series);

/// In ascending order. Other jobs than forecasts have the one step 0.
std::vector<std::int64_t> steps_of(const SeriesSpec& series);
/// Such as "90min" or "3 rows".
std::string step_text(const SeriesSpec& series, std::int64_t step);
/// The shortest distance between two steps, or to the first one.
std::int64_t finest_step(const SeriesSpec& series);

/// The indices of the steps that get all inputs, and whose errors are followed: all of up to 48
/// steps, and about as many of a longer curve. They include the first and the last step.
std::vector<std::size_t> main_steps(std::size_t count);

/// The names of a regression's outputs for messages: its targets, or for a curve such as "kw +3h".
std::vector<std::string> output_names(const DataSpec& spec);

}  // namespace signet
