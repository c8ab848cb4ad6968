// A gap is a series of rows of one group in which a column has no value. A column's usual gap is
// the longest that has ended several times in the training log, such as a nightly pause. A column
// is dead while its gap is clearly longer. A death never ends, and one repair does not recur, so
// neither becomes usual.
//
// A frozen sensor repeats its last value instead. A *repeat* is a series of equal values other than
// 0, which is the reading of a machine at rest. The usual repeat is found like the usual gap, but
// sound sensors exceed it far more often, so it has wider limits.
#pragma once

#include <cmath>
#include <cstdint>
#include <limits>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace signet {

/// The usual gap of a sensor that the machine does not have. Such a column is never dead.
inline constexpr std::uint64_t kEndlessGap = std::numeric_limits<std::uint64_t>::max();
/// The longest other gap.
inline constexpr std::uint64_t kGapRowsMax = std::numeric_limits<std::int32_t>::max();
/// No column is dead before its gap has this number of rows.
inline constexpr std::uint64_t kDeadAfterRowsMin = 10;
/// The same for its repeat.
inline constexpr std::uint64_t kFrozenAfterRowsMin = 60;

/// The usual gap of each column, in rows. Columns without one are not listed.
using ColumnGaps = std::map<std::string, std::uint64_t>;
/// By group_key(). The group "" also stands for all groups that are not listed. Empty if no log is
/// known.
using UsualGaps = std::map<std::uint64_t, ColumnGaps>;

/// The rows since a column's last value, and the number of times that it has had that value.
struct ColumnSilence {
  std::uint32_t gap = 0, repeat = 0;
  float last = 0;

  /// NaN is a missing value.
  void add(float value) {
    const auto grown = [](std::uint32_t rows) { return rows + (rows < kGapRowsMax ? 1U : 0U); };
    if (std::isnan(value)) {
      gap = grown(gap);
      return;
    }
    gap = 0;
    repeat = value == 0 ? 0 : grown(value == last ? repeat : 0);
    last = value;
  }
};

/// The lengths of gap and of repeat from which a column is dead.
struct SilenceLimits {
  std::uint64_t gap = kDeadAfterRowsMin, repeat = kFrozenAfterRowsMin;
};

/// What a log shows about the silences of its columns.
struct Silences {
  UsualGaps gaps = {};
  /// A column that is not listed has changed too rarely to have a usual repeat, and never freezes.
  UsualGaps repeats = {};

  bool operator==(const Silences&) const = default;
};

/// The one rule for dead columns.
SilenceLimits silence_limits(const Silences& usual, std::uint64_t group, const std::string& column);

/// The sorted names of the columns that are dead if they have the `open` silences.
std::vector<std::string> dead_columns(const Silences& usual, const Silences& open);

/// Lets these columns be empty for any time.
void excuse_gaps(std::span<const std::string> columns, Silences& usual);

/// Takes the `open` silences of dead columns for normal.
void accept_dead_columns(const Silences& open, Silences& usual);

/// The length of gap from which a column with this usual gap is dead.
std::uint64_t dead_after_rows(std::uint64_t usual_gap);

/// Makes `gaps` suit a further log, whose gaps are `other`. A column stays endless only if both
/// logs lack its sensor.
void add_gaps(const ColumnGaps& other, ColumnGaps& gaps);

/// The same for repeats. A column can freeze only if it can in both logs.
void add_repeats(const ColumnGaps& other, ColumnGaps& repeats);

/// Both, for each group.
void add_silences(const Silences& other, Silences& usual);

/// A log looks as if a sensor had never existed once its last sound value has been rotated away.
/// This gives such columns the limits that they have in `earlier`, those of the same board's last
/// model. Columns whose `open` silences were normal for that model stay excused.
void inherit_silences(const Silences& earlier, const Silences& open, Silences& usual);

}  // namespace signet
