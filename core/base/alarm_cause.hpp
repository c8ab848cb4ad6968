#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace signet {

/// An alarm has at most so many causes.
inline constexpr std::size_t kAlarmCausesMax = 3;

/// A column's readings around an alarm, with one byte for each point.
struct AlarmCurve {
  /// The first kSidePoints are the samples before the alarm. Up to as many means of its own follow.
  static constexpr std::size_t kSidePoints = 16;
  static constexpr std::uint8_t kHighest = 254, kMissing = 255;

  float usual = 0;
  float low = 0, high = 0;  ///< the values of the points 0 and kHighest
  std::vector<std::uint8_t> points = {};

  /// `values` may have NaN for missing ones.
  static AlarmCurve of(float usual, std::span<const float> values);
  /// None for a missing value.
  std::optional<double> value_at(std::size_t point) const;
  bool is_valid() const;
  bool operator==(const AlarmCurve&) const = default;
};

/// These numbers are part of the protocol and never change.
enum class Direction : std::uint8_t {
  Unknown = 0,  ///< the column has words or times
  High = 1,
  Low = 2,
};
/// "high", "low" or "".
const char* to_string(Direction direction);

/// A column in which the rows of an alarm differ from the usual ones.
struct AlarmCause {
  std::string column;
  Direction direction = Direction::Unknown;
  std::optional<AlarmCurve> curve = {};  ///< leaves a board only if that shares its readings

  bool operator==(const AlarmCause&) const = default;
};

/// Such as "flow low, current high".
std::string causes_text(std::span<const AlarmCause> causes);

}  // namespace signet
